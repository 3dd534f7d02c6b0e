//! Removes what a terminal or a chat adds to a file: prompts, a code fence, colors, no-break spaces and Windows line ends. Line numbers stay.

/// Wikis and chats put these where the file had spaces.
const NO_BREAK_SPACES: [char; 3] = ['\u{a0}', '\u{2007}', '\u{202f}'];

/// The content of a file.
pub struct Cleaned {
    pub text: String,
    /// The host name in a prompt above the content.
    pub host: Option<String>,
}

pub fn clean(text: &str) -> Cleaned {
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
    let mut lines: Vec<&str> = text.split(if text.contains('\n') { '\n' } else { '\r' }).map(|line| line.trim_end_matches('\r')).collect();
    let mut host = None;
    for line in lines.iter_mut().take_while(|line| is_surrounding(line) || is_warning(line)) {
        host = prompt_host(line).map(str::to_owned).or(host);
        *line = "";
    }
    for line in lines.iter_mut().rev().take_while(|line| is_surrounding(line)) {
        *line = "";
    }
    let text = lines.join("\n");
    let text = if text.contains(NO_BREAK_SPACES) { text.replace(NO_BREAK_SPACES, " ") } else { text };
    Cleaned { text: if text.contains('\u{1b}') { without_colors(&text) } else { text }, host }
}

fn is_surrounding(line: &str) -> bool {
    line.trim().is_empty() || crate::source::is_code_fence(line) || crate::source::is_prompt(line)
}

/// What kubectl and ssh print to standard error before the output.
fn is_warning(line: &str) -> bool {
    let is_of_klog = line.strip_prefix(['W', 'E', 'I']).and_then(|rest| rest.split_once(' '));
    line.starts_with("Warning: ") || is_of_klog.is_some_and(|(day, _)| day.len() == 4 && day.bytes().all(|byte| byte.is_ascii_digit()))
}

/// `control-1` of `[root@control-1 ~]#` or `ops@control-1:~$`.
fn prompt_host(line: &str) -> Option<&str> {
    let (_, rest) = line.split_whitespace().next()?.split_once('@')?;
    rest.split([':', ']']).next().filter(|host| !host.is_empty())
}

fn without_colors(text: &str) -> String {
    let mut pieces = text.split("\u{1b}[");
    let first = pieces.next().unwrap_or_default();
    let rest =
        pieces.map(|piece| piece.trim_start_matches(|next: char| next.is_ascii_digit() || next == ';').strip_prefix('m').unwrap_or(piece));
    std::iter::once(first).chain(rest).collect()
}

/// The lines that are neither empty nor comments, without their indentation.
pub fn statements(text: &str) -> impl Iterator<Item = &str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with(['#', ';', '!']))
}
