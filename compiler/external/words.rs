//! Splits command lines into words, and URLs into host and port.

/// What a `#` outside of quotes means.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Hash {
    /// An ordinary character, as in `ExecStart`.
    Text,
    /// The end of the line, even inside of a word, as in Python's `shlex`.
    Comment,
}

/// Splits at blanks outside of quotes. None if a quote is not closed.
pub fn split(line: &str, hash: Hash) -> Option<Vec<String>> {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<String>, None);
    let mut characters = line.chars().peekable();
    while let Some(character) = characters.next() {
        match (quote, character) {
            (Some(open), _) if character == open => quote = None,
            (Some('"'), '\\') => word.get_or_insert_default().push(characters.next_if(|next| matches!(next, '"' | '\\')).unwrap_or('\\')),
            (None, '\\') => word.get_or_insert_default().extend(characters.next()),
            (None, '"' | '\'') => {
                quote = Some(character);
                word.get_or_insert_default();
            }
            (None, '#') if hash == Hash::Comment => break,
            (None, ' ' | '\t' | '\n') => words.extend(word.take()),
            (Some(_) | None, _) => word.get_or_insert_default().push(character),
        }
    }
    words.extend(word);
    quote.is_none().then_some(words)
}

/// The host and the port of a URL, or of `host:port`. An IPv6 address loses its brackets.
pub fn host_and_port(url: &str) -> (&str, Option<u16>) {
    let authority = url.split_once("://").map_or(url, |(_, rest)| rest).split('/').next().unwrap_or_default();
    let authority = authority.rsplit('@').next().unwrap_or_default().trim();
    let is_bare_ipv6 = authority.parse::<std::net::Ipv6Addr>().is_ok();
    let (host, port) = match authority.rsplit_once(':').filter(|_| !is_bare_ipv6).and_then(|(host, port)| Some((host, port.parse().ok()?)))
    {
        Some((host, port)) => (host, Some(port)),
        None => (authority, None),
    };
    (host.trim_start_matches('[').trim_end_matches(']'), port)
}

pub fn is_address(text: &str) -> bool {
    text.parse::<std::net::IpAddr>().is_ok()
}

/// Whether every machine means itself by this host.
pub fn is_local(host: &str) -> bool {
    host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback() || address.is_unspecified())
}
