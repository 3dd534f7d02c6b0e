//! The words of programs: paths that are known in part, programs that only start others, and what a few programs print.

use super::expansion::{UNKNOWN, guessed, is_certain, plain};
use super::walk::Walk;

/// Before the name of an archive: the path of a file that it holds, whichever that is.
pub const HELD_BY: &str = "held-by:";

/// Under this end a plan makes a file before that takes its place. No role needs one.
const NEW: &str = ".replank-new";

/// Below it lie the copies and notes of runs.
const COPIES: &str = "/var/backups/replank/";

/// What is known of a path: its start, or all of it.
pub fn known_start(path: &str) -> &str {
    if path.is_ascii() && !path.as_bytes().contains(&b':') && !path.as_bytes().contains(&b'\n') {
        return path;
    }
    if path.contains(HELD_BY) && !path.ends_with(NEW) { "" } else { path.split(['\u{fffd}', '\n']).next().unwrap_or_default() }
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

/// What a program that only starts another one starts.
pub fn past_starter<'a>(program: &str, words: &'a [String]) -> Option<&'a [String]> {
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
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-') || (program == "env" && assignment(&plain(word)).is_some())) {
        at += if with_value.contains(&word.as_str()) { 2 } else { 1 };
    }
    words.get(at + own..).filter(|rest| !rest.is_empty())
}

/// The host, and what is run there.
pub fn ssh(words: &[String]) -> (&str, String) {
    let mut at = 1;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-')) {
        at += if ["-o", "-p", "-i", "-l", "-F", "-J"].contains(&word.as_str()) { 2 } else { 1 };
    }
    (words.get(at).map_or("", String::as_str), words.get(at + 1..).unwrap_or_default().join(" "))
}

/// The command that xargs runs.
pub fn xargs(words: &[String]) -> &[String] {
    let mut at = 1;
    while let Some(word) = words.get(at).filter(|word| word.starts_with('-')) {
        at += if ["-P", "-L", "-n", "-I", "-d"].contains(&word.as_str()) { 2 } else { 1 };
    }
    words.get(at..).unwrap_or_default()
}

/// What a program prints, and whether it succeeds, as far as that is known.
pub fn output(program: &str, words: &[String], walk: &mut Walk<'_>) -> (String, Option<bool>) {
    let (last, input) = (words[words.len() - 1].as_str(), walk.scope.input.clone());
    let option = words.get(1).map_or("", String::as_str);
    if words[..words.len() - 1] == ["grep", "-qxF", "-e"] && is_certain(last) && is_certain(&input) {
        return (String::new(), Some(input.lines().any(|line| line == last)));
    }
    let exact = match program {
        "printf" if option != "-v" => Some(printed(option, &words[2..])),
        "cat" => walk.file(last).or_else(|| (words.len() == 1).then(|| input.to_string())),
        "sed" if last == "s/.*:.*/[&]/" => Some(if input.contains(':') { format!("[{}]\n", input.trim_end()) } else { input.to_string() }),
        "sed" if last == "s|^/||" => Some(input.split_inclusive('\n').map(|path| path.trim_start_matches('/')).collect()),
        // Converts the member list of the v2 API, which facts have in the format of v3 already.
        "awk" if is_certain(&input) && words.iter().any(|word| word == "OFS=, ") => Some(input.to_string()),
        "awk" if is_certain(&input) => member_columns(words, &input),
        _ => None,
    };
    if let Some(text) = exact {
        let status = (!text.contains(UNKNOWN)).then_some(true);
        return (text, status);
    }
    let is_silent = ["rm", "mv", "mkdir", "install", "sleep"].contains(&program)
        || option.starts_with("-q")
        || words.iter().any(|word| word == "--quiet");
    let words: Vec<String> = words.iter().map(|word| plain(word)).collect();
    let text = estimate(program, &words, &plain(&input)).map(|text| guessed(text.trim_end()) + "\n");
    (text.unwrap_or_else(|| if is_silent { String::new() } else { format!("{UNKNOWN}\n") }), None)
}

/// The peer URL by which awk looks a member up.
fn peer_url(words: &[String]) -> Option<&str> {
    words.iter().find_map(|word| word.strip_prefix("url="))
}

/// The columns of one member in a known member list.
fn member_columns(words: &[String], list: &str) -> Option<String> {
    let (condition, columns) = words.last()?.strip_suffix(" }")?.split_once(" { print ")?;
    let url = peer_url(words).filter(|url| is_certain(url) && condition == "$4 == url")?;
    let mut rows = list.lines().map(|line| line.split(", ").collect::<Vec<_>>());
    let Some(row) = rows.find(|row| row.get(3) == Some(&url)) else { return Some(String::new()) };
    let column = |name: &str| row.get(name.strip_prefix('$')?.parse::<usize>().ok()? - 1).copied();
    Some(columns.split(", ").map(column).collect::<Option<Vec<_>>>()?.join(" ") + "\n")
}

/// What a program may print, for the few whose output names a file, a unit or a member.
fn estimate(program: &str, words: &[String], input: &str) -> Option<String> {
    let last = words.last().map(String::as_str).unwrap_or_default();
    match program {
        "date" => Some("timestamp".into()),
        "mktemp" => Some("/tmp/replank.mktemp".into()),
        "sed" if words.get(1).is_some_and(|option| option == "-n") && words.len() == 3 => Some(input.to_owned()),
        // A step of the backend systemd has recorded the path of a unit there.
        "cat" if last.starts_with(COPIES) && last.ends_with(".path") => {
            let unit = last.trim_end_matches(".path").rsplit('.').next()?;
            Some(format!("/etc/systemd/system/{unit}.service"))
        }
        "systemctl" if words.iter().any(|word| word == "show") => {
            let unit = last.trim_end_matches(".service");
            words.iter().find_map(|word| match word.as_str() {
                "MainPID" => Some(format!("MainPID=process:{unit}")),
                "FragmentPath" => Some(format!("FragmentPath=/etc/systemd/system/{unit}.service")),
                _ => None,
            })
        }
        "pgrep" if words.iter().any(|word| word == "--oldest") => Some(format!("process:{last}")),
        // They all have this end.
        "find" if last == "*/manifests/*.skip" => Some(format!("{}/manifests/any.yaml.skip", words.get(1)?)),
        "tar" if words.iter().any(|word| word.starts_with("-t")) => Some(format!("{HELD_BY}{last}")),
        "crictl" if words.iter().any(|word| word == "--name") => Some(format!("container:{}", last.trim_matches(['^', '$']))),
        "cut" => input.split_once('=').map(|(_, value)| value.to_owned()),
        // The mount points of disks with the data of k3s.
        "awk" if last == "/etc/fstab" => {
            words.get(1)?.starts_with(r"$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ ").then(|| "/var/lib/rancher/k3s".to_owned())
        }
        "awk" => {
            let state = if last.contains("print $1, $2") { " state" } else { "" };
            Some(format!("member:{}{state}", peer_url(words)?))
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
