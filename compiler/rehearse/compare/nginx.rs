//! Where an nginx listens, and whom it passes connections on to.

use super::balancers::Listener;

/// Prints nginx's configuration. It ends with 3 when the files are newer than the youngest worker, which has not read
/// them then; a second more, since the kernel's start times are that exact.
pub const DUMP: &str = r#"
worker=$(pgrep -n -x nginx) || exit 0
[ -e /etc/nginx/nginx.conf ] || exit 0
nginx -T 2>&1 || exit 1
began=$(date -d "$(ps -o lstart= -p "$worker")" +%s) || exit 0
find /etc/nginx -name '*.conf' -newermt "@$((began + 2))" | grep -q . && exit 3
true
"#;

#[derive(Debug, Default)]
struct Server {
    listeners: Vec<Listener>,
    target: Option<String>,
}

/// Each listener of a `server` block that passes on to an `upstream` block, with that block's servers, from `nginx -T`.
pub fn listeners(dump: &str) -> Vec<(Listener, Vec<String>)> {
    let mut upstreams: Vec<(String, Vec<String>)> = Vec::new();
    let mut servers: Vec<Server> = Vec::new();
    let mut blocks: Vec<Vec<String>> = Vec::new();
    for statement in statements(dump) {
        match statement {
            Statement::Open(words) => {
                match (words.first().map(String::as_str), words.get(1)) {
                    (Some("upstream"), Some(name)) => upstreams.push((name.clone(), Vec::new())),
                    (Some("server"), None) => servers.push(Server::default()),
                    _ => {}
                }
                blocks.push(words);
            }
            Statement::Close => drop(blocks.pop()),
            Statement::Directive(words) => {
                let inside = |name: &str| blocks.iter().any(|block| block.first().is_some_and(|first| first == name));
                let (Some(name), Some(value)) = (words.first(), words.get(1)) else { continue };
                match (name.as_str(), upstreams.last_mut(), servers.last_mut()) {
                    // One that is marked `down` gets no connection.
                    ("server", Some((_, places)), _) if inside("upstream") && !words.iter().any(|word| word == "down") => {
                        places.push(value.clone());
                    }
                    ("listen", _, Some(server)) if inside("server") => server.listeners.extend(Listener::of(value)),
                    ("proxy_pass", _, Some(server)) if inside("server") => {
                        server.target = Some(value.rsplit("//").next().unwrap_or(value).trim_end_matches('/').to_owned());
                    }
                    _ => {}
                }
            }
        }
    }
    let places =
        |target: &String| upstreams.iter().find(|(name, _)| name == target).map_or(vec![target.clone()], |(_, places)| places.clone());
    let of = |server: Server| {
        let places = server.target.as_ref().map(places).unwrap_or_default();
        server.listeners.into_iter().map(move |listener| (listener, places.clone()))
    };
    servers.into_iter().flat_map(of).filter(|(_, places)| !places.is_empty()).collect()
}

#[derive(Debug, PartialEq, Eq)]
enum Statement {
    Open(Vec<String>),
    Directive(Vec<String>),
    Close,
}

/// nginx's syntax: words, `;`, braces; quotes group, a backslash escapes, and a comment begins where a word could.
fn statements(dump: &str) -> Vec<Statement> {
    let (mut found, mut words, mut word) = (Vec::new(), Vec::new(), None::<String>);
    let mut letters = dump.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => word.get_or_insert_default().extend(letters.next()),
            '"' | '\'' if word.is_none() => word = Some(letters.by_ref().take_while(|each| *each != letter).collect()),
            '#' if word.is_none() => drop(letters.by_ref().find(|each| *each == '\n')),
            // `${name}` is part of a word.
            '{' if word.as_ref().is_some_and(|word| word.ends_with('$')) => {
                word.get_or_insert_default().extend(letters.by_ref().take_while(|each| *each != '}'));
            }
            '{' | '}' | ';' => {
                words.extend(word.take());
                match letter {
                    '{' => found.push(Statement::Open(std::mem::take(&mut words))),
                    ';' => found.push(Statement::Directive(std::mem::take(&mut words))),
                    _ => found.push(Statement::Close),
                }
            }
            _ if letter.is_whitespace() => words.extend(word.take()),
            _ => word.get_or_insert_default().push(letter),
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::{Listener, listeners};

    fn seen(dump: &str) -> Vec<(Listener, String)> {
        listeners(dump).into_iter().map(|(listener, places)| (listener, places.join(" "))).collect()
    }

    fn at(address: &str, port: u16, places: &str) -> (Listener, String) {
        (Listener { address: address.parse().ok(), port }, places.to_owned())
    }

    #[test]
    fn a_listener_leads_to_the_servers_of_its_upstream() {
        let dump = "# configuration file /etc/nginx/nginx.conf:\nworker_processes 1; # server 9.9.9.9:1;\nhttp { server { listen 80; root /x; } }\n\
                    stream {\n  upstream api { server 10.0.0.1:6443 max_fails=2; server [fd00::2]:6443; }\n  upstream other { server 10.0.0.9:53; }\n\
                    server { listen [::]:8443; proxy_pass api; }\n server { listen 53; proxy_pass 10.0.0.9:53; } }";
        let expected = [at("::", 8443, "10.0.0.1:6443 [fd00::2]:6443"), at("all", 53, "10.0.0.9:53")];
        assert_eq!(seen(dump), expected);
    }

    #[test]
    fn every_listener_of_a_server_counts_and_a_server_that_is_down_does_not() {
        let dump = "stream { upstream api { server 10.0.0.1:6443; server 10.0.0.2:6443 down; }\n\
                    server { listen 127.0.0.1:8443; listen 8444; listen unix:/run/api.sock; proxy_pass api; } }";
        assert_eq!(seen(dump), [at("127.0.0.1", 8443, "10.0.0.1:6443"), at("all", 8444, "10.0.0.1:6443")]);
    }

    #[test]
    fn braces_and_semicolons_inside_quotes_and_variables_are_no_syntax() {
        let dump = "http { log_format main '{\"time\": \"$time\"; } # $status'; set $x ${host}y;\n\
                    upstream api { server 10.0.0.1:6443; } server { listen 8443 ssl; location / { proxy_pass https://api/; } } }";
        assert_eq!(seen(dump), [at("all", 8443, "10.0.0.1:6443")]);
    }
}
