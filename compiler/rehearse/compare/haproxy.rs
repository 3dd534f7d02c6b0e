//! Where an HAProxy listens, and whom it passes connections on to.

use super::balancers::Listener;

/// Prints the files of its youngest worker, and ends with 3 where one is newer than that.
pub const DUMP: &str = r#"
worker=$(pgrep -n -x haproxy) || exit 0
files=$(tr '\0' '\n' </proc/$worker/cmdline | sed -n '/^-f$/{ n; p; }' | xargs -I PLACE find /proc/$worker/rootPLACE -name '*.cfg')
[ -n "$files" ] && cat $files || exit 1
began=$(date -d "$(ps -o lstart= -p "$worker")" +%s) || exit 0
find $files -newermt "@$((began + 2))" | grep -q . && exit 3
true
"#;

/// Each `bind`, with the servers of its own section or of the backend that it names.
pub fn listeners(dump: &str) -> Vec<(Listener, Vec<String>)> {
    let (mut section, mut binds, mut backends, mut servers) = ("", Vec::new(), Vec::new(), Vec::new());
    for line in dump.lines() {
        match line.split_whitespace().collect::<Vec<_>>().as_slice() {
            ["frontend" | "backend" | "listen", name, ..] => section = name,
            ["bind", place, ..] => binds.extend(Listener::of(place).map(|listener| (section, listener))),
            ["default_backend", name, ..] => backends.push((section, *name)),
            ["server", _, place, ..] => servers.push((section, *place)),
            _ => {}
        }
    }
    let places = |section: &str| {
        let backend = backends.iter().find(|(front, _)| *front == section).map_or(section, |(_, backend)| backend);
        servers.iter().filter(|(own, _)| *own == backend).map(|(_, place)| (*place).to_owned()).collect()
    };
    binds.into_iter().map(|(section, listener)| (listener, places(section))).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_listener_leads_to_its_own_servers_or_to_those_of_its_backend() {
        let dump = "frontend api\n bind *:8443\n default_backend all\nlisten dns\n bind :::53\n server a [fd00::9]:53\n\
                    backend all\n server a 10.0.0.1:6443 check\n # server b 10.0.0.2:6443\n";
        let seen: Vec<_> = super::listeners(dump).into_iter().map(|(listener, places)| (listener.port, places.join(" "))).collect();
        assert_eq!(seen, [(8443, "10.0.0.1:6443".to_owned()), (53, "[fd00::9]:53".to_owned())]);
    }
}
