//! What the words of a command become: variables, quotes, and the programs that only start others.

use super::expansion::{ELEMENT, braced, value};
use super::walk::{Scope, Site};

/// Stands where a value is known only when the command runs.
pub const UNKNOWN: &str = "\u{fffd}";

/// Before the name of an archive: the path of a file that it holds, whichever that is.
pub const HELD_BY: &str = "held-by:";

/// Under this end a plan makes a file before that takes its place. No role needs one.
const NEW: &str = ".replank-new";

/// Below it lie the copies and notes of runs.
const COPIES: &str = "/var/backups/replank/";

/// What is known of a path: its start, or all of it.
pub fn known_start(path: &str) -> &str {
    if path.contains(HELD_BY) && !path.ends_with(NEW) { "" } else { path.split(UNKNOWN).next().unwrap_or_default() }
}

/// Whether it is not known which file the path is.
pub fn is_open(path: &str) -> bool {
    known_start(path) != path
}

fn is_name(text: &str) -> bool {
    text.chars().next().is_some_and(|first| first.is_ascii_alphabetic() || first == '_')
        && text.chars().all(|character| character.is_ascii_alphanumeric() || character == '_')
}

/// `name=value`.
pub fn assignment(word: &str) -> Option<(&str, &str)> {
    let (name, value) = word.split_once('=')?;
    let name = name.strip_suffix('+').unwrap_or(name);
    is_name(name).then_some((name, value))
}

/// What `$(…)` prints.
pub type Substitute<'a> = &'a mut dyn FnMut(&str, &mut Scope) -> String;

/// The fields of one word; the one text that it is where nothing `splits` it, as in an assignment.
pub fn fields(word: &str, splits: bool, scope: &mut Scope, substitute: Substitute<'_>) -> Vec<String> {
    if let Some(list) = word.strip_prefix('(').and_then(|list| list.strip_suffix(')')) {
        return super::shell::elements(list).iter().flat_map(|word| fields(word, true, scope, substitute)).collect();
    }
    let (mut found, mut current, mut quoted, mut is_there) = (Vec::new(), String::new(), false, false);
    let mut at = 0;
    while let Some(next) = word[at..].chars().next() {
        let rest = &word[at..];
        at += next.len_utf8();
        match next {
            '\'' if !quoted => {
                let end = rest[1..].find('\'').unwrap_or(rest.len() - 1);
                current.push_str(&rest[1..=end]);
                (at, is_there) = (at + end + 1, true);
            }
            '"' => (quoted, is_there) = (!quoted, true),
            '\\' => {
                let escaped = rest[1..].chars().next().unwrap_or('\\');
                if quoted && !"$`\"\\\n".contains(escaped) {
                    current.push('\\');
                }
                current.push(escaped);
                at += escaped.len_utf8();
            }
            '$' => {
                let (text, length) = dollar(rest, scope, substitute);
                at += length - 1;
                let is_list = rest.starts_with("$@") || rest.starts_with("${@") || rest[..length].contains("[@]");
                if is_list && text.is_empty() && word.len() == length + 2 {
                    return Vec::new();
                }
                if !splits {
                    current.push_str(&text);
                    continue;
                }
                let parts = text.split(|character: char| ELEMENT.contains(character) || (!quoted && character.is_whitespace()));
                let mut parts = parts.filter(|part| quoted || !part.is_empty());
                current.push_str(parts.next().unwrap_or_default());
                for part in parts {
                    found.push(std::mem::replace(&mut current, part.to_owned()));
                }
            }
            _ => current.push(next),
        }
    }
    if is_there || !current.is_empty() {
        found.push(current);
    }
    found
}

/// What stands for the expansion at the start of `text`, and how long it is.
fn dollar(text: &str, scope: &mut Scope, substitute: Substitute<'_>) -> (String, usize) {
    let rest = &text[1..];
    if rest.starts_with("((") {
        (UNKNOWN.to_owned(), super::shell::arithmetic_length(rest) + 1)
    } else if rest.starts_with('(') {
        let end = super::shell::closing(rest);
        (substitute(&rest[1..end], scope), end + 2)
    } else if rest.starts_with('{') {
        let end = super::shell::expansion_length(text) - 2;
        (braced(&rest[1..end], scope, substitute), end + 2)
    } else if let Some(quoted) = rest.strip_prefix('\'') {
        let end = quoted.find('\'').unwrap_or(quoted.len());
        (quoted[..end].replace("\\n", "\n"), end + 3)
    } else {
        let name = rest.find(|character: char| !character.is_ascii_alphanumeric() && character != '_').unwrap_or(rest.len());
        let length = name.max(usize::from(rest.starts_with(|character: char| "@*#?!$-".contains(character))));
        if length == 0 { ("$".to_owned(), 1) } else { (value(&rest[..length], scope), length + 1) }
    }
}

/// A text with the variables in it that are known, for people and for the guards. Everything else stays as it is written.
pub fn filled(text: &str, scope: &Scope) -> String {
    let mut filled = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('$') {
        filled.push_str(&rest[..at]);
        rest = &rest[at + 1..];
        let bare = rest.strip_prefix('{').unwrap_or(rest);
        let end = bare.find(|character: char| !character.is_ascii_alphanumeric() && character != '_').unwrap_or(bare.len());
        let (name, after) = bare.split_at(end);
        let after = if rest.starts_with('{') { after.strip_prefix('}') } else { Some(after) };
        let argument =
            name.parse::<usize>().ok().and_then(|number| scope.arguments.get(number.wrapping_sub(1))).filter(|_| scope.is_linked());
        let value = scope.origins.get(name).or(argument).map(String::as_str).or_else(|| scope.variable(name));
        match (value.filter(|value| !value.contains(UNKNOWN)), after) {
            (Some(value), Some(after)) => {
                filled.push_str(value);
                rest = after;
            }
            _ => filled.push('$'),
        }
    }
    filled + rest
}

/// The names that `read` fills.
pub fn read_into(words: &[String]) -> Option<Vec<String>> {
    let at = words.iter().position(|word| word == "read")?;
    Some(words[at + 1..].iter().filter(|word| !word.starts_with('-')).cloned().collect())
}

/// The last name takes what is left of the line.
pub fn read(names: &[String], line: &str, scope: &mut Scope) {
    let mut rest = line.trim();
    for (at, name) in names.iter().enumerate() {
        let (word, after) = if at + 1 == names.len() { (rest, "") } else { rest.split_once(char::is_whitespace).unwrap_or((rest, "")) };
        let is_unknown = line == UNKNOWN || (scope.is_linked() && word.is_empty());
        scope.variables.insert(name.clone(), if is_unknown { UNKNOWN } else { word }.to_owned());
        rest = after.trim_start();
    }
}

/// What a program that only starts another one starts.
pub fn past_starter(program: &str, words: &[String]) -> Option<Vec<String>> {
    let (with_value, own): (&[&str], usize) = match program {
        "command" if words.get(1).is_some_and(|option| option == "-v") => return None,
        "runuser" => (&["-u", "-g"], 0),
        "env" => (&["-u", "-C"], 0),
        "timeout" => (&["-k", "-s"], 1),
        "sudo" => (&["-u", "-g"], 0),
        "nice" => (&["-n"], 0),
        "flock" => (&["-w"], 1),
        "exec" | "command" | "nohup" | "setsid" | "builtin" => (&[], 0),
        _ => return None,
    };
    let mut at = 1;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-') || (program == "env" && assignment(word).is_some())) {
        at += if with_value.contains(&word.as_str()) { 2 } else { 1 };
    }
    words.get(at + own..).filter(|rest| !rest.is_empty()).map(<[String]>::to_vec)
}

/// The host, and what is run there.
pub fn ssh(words: &[String]) -> (&str, String) {
    let mut at = 1;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-')) {
        at += if ["-o", "-p", "-i", "-l", "-F", "-J"].contains(&word.as_str()) { 2 } else { 1 };
    }
    (words.get(at).map_or("", String::as_str), words.get(at + 1..).unwrap_or_default().join(" "))
}

/// The command, and whether it runs once for each line.
pub fn xargs(words: &[String]) -> (&[String], bool) {
    let mut at = 1;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-')) {
        at += if ["-P", "-L", "-n", "-I", "-d"].contains(&word.as_str()) { 2 } else { 1 };
    }
    (words.get(at..).unwrap_or_default(), words[..at].iter().any(|word| word == "-L"))
}

/// What a program prints, for the few whose output names a file, a unit, a member, or what another shell runs.
pub fn output(program: &str, words: &[String], site: &Site<'_>, input: Option<&str>) -> Option<String> {
    let last = words.last().map(String::as_str).unwrap_or_default();
    match program {
        "echo" => Some(words[1..].join(" ")),
        "printf" => Some(printed(words.get(1)?, words.get(2..)?)),
        // They may all be there.
        "ls" => Some(words[1..].iter().filter(|word| !word.starts_with('-')).cloned().collect::<Vec<_>>().join("\n")),
        "date" => Some("timestamp".into()),
        "mktemp" => Some("/tmp/replank.mktemp".into()),
        "cat" if words.len() == 1 => input.map(str::to_owned),
        "sed" if last == "s/.*:.*/[&]/" => input.map(|host| if host.contains(':') { format!("[{host}]") } else { host.to_owned() }),
        "sed" if last == "s|^/||" => input.map(|paths| paths.lines().map(|path| format!("{}\n", path.trim_start_matches('/'))).collect()),
        "sed" if words.get(1).is_some_and(|option| option == "-n") => input.map(str::to_owned),
        // A step of the backend systemd has noted there where the file of a unit lies.
        "cat" if last.starts_with(COPIES) && last.ends_with(".path") => {
            let unit = last.trim_end_matches(".path").rsplit('.').next()?;
            Some(format!("/etc/systemd/system/{unit}.service"))
        }
        "cat" | "sed" => site.files.get(last).map(|text| (*text).to_owned()),
        "grep" if words.get(1).is_some_and(|option| option == "-v") => {
            let text = site.files.get(last).copied().or(input)?;
            Some(text.lines().filter(|line| !line.starts_with('#')).map(|line| format!("{line}\n")).collect())
        }
        "systemctl" if words.iter().any(|word| word == "show") => {
            let unit = last.trim_end_matches(".service");
            let what = words.iter().find(|word| ["FragmentPath", "MainPID"].contains(&word.as_str()))?;
            Some(if what == "MainPID" {
                format!("MainPID=process:{unit}")
            } else {
                format!("FragmentPath=/etc/systemd/system/{unit}.service")
            })
        }
        "pgrep" if words.iter().any(|word| word == "--oldest") => Some(format!("process:{last}")),
        // They all have this end.
        "find" if last == "*/manifests/*.skip" => Some(format!("{}/manifests/any.yaml.skip", words.get(1)?)),
        "tar" if words.iter().any(|word| word.starts_with("-t")) => Some(format!("{HELD_BY}{last}")),
        "crictl" if words.iter().any(|word| word == "--name") => Some(format!("container:{}", last.trim_matches(['^', '$']))),
        "etcdctl" if words.ends_with(&["member".into(), "list".into()]) => Some("the list of members".into()),
        "cut" => input?.split_once('=').map(|(_, value)| value.to_owned()),
        // The places of disks that k3s keeps its data on.
        "awk" if last == "/etc/fstab" => {
            words.get(1)?.starts_with(r"$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ ").then(|| "/var/lib/rancher/k3s".to_owned())
        }
        // Looks a member up in the list by one of its URLs.
        "awk" => {
            let own = words.iter().find_map(|word| word.strip_prefix("own=").or_else(|| word.strip_prefix("url=")))?;
            let url = own.trim_start_matches("peerURLs=");
            let state = if last.contains("print $1, $2") { format!(" state:{url}") } else { String::new() };
            Some(format!("member:{url}{state}"))
        }
        _ => None,
    }
}

/// `printf`: the format again and again, while words are left.
fn printed(format: &str, words: &[String]) -> String {
    let format = format.replace("\\n", "\n");
    let mut words = words.iter();
    let mut text = String::new();
    loop {
        let mut parts = format.split('%');
        text.push_str(parts.next().unwrap_or_default());
        for part in parts {
            text.push_str(words.next().map_or("", String::as_str));
            text.push_str(part.get(1..).unwrap_or_default());
        }
        if words.len() == 0 || !format.contains('%') {
            return text;
        }
    }
}
