//! Reads the listeners of nginx and HAProxy, with the servers behind each.

use indexmap::IndexMap;

use super::braces::{self, Statement, Syntax};
use crate::external::origin::{Found, Malformed, Origin};
use crate::external::text::statements;
use crate::import::evidence::{Evidence, Extent, Frontend};

fn has_statement(text: &str, names: &[&str]) -> bool {
    statements(text).any(|line| line.split([' ', '\t', '{']).next().is_some_and(|name| names.contains(&name)))
}

pub fn is_nginx(text: &str) -> bool {
    has_statement(text, &["stream", "upstream", "events"]) && text.contains('{') && text.contains(';')
}

/// The port of `8443`, `*:8443` or `[::]:8443`.
fn port(listener: &str) -> Option<u16> {
    listener.rsplit(':').next()?.parse().ok()
}

/// A file that a `stream` block includes has its servers at the top. In `http`, `proxy_pass` is inside of a `location`.
pub fn read_nginx(evidence: &mut Evidence, text: &str, file: &Origin, path: Option<&str>) -> Result<(), Malformed> {
    let top = braces::read(text, file, Syntax::Nginx)?;
    let of_stream = if top.children("events").next().is_some() { Extent::Whole } else { Extent::StreamBlock };
    for (block, extent) in top.children("stream").map(|stream| (stream, of_stream)).chain([(&top, Extent::Included)]) {
        let upstreams: IndexMap<&String, &Statement> =
            block.children("upstream").filter_map(|one| Some((one.words.get(1)?, one))).collect();
        for server in block.children("server") {
            let Some(upstream) = server.children("proxy_pass").find_map(|pass| upstreams.get(pass.words.get(1)?)) else { continue };
            evidence.frontends.push(server.origin.with(Frontend {
                program: "nginx",
                ports: server.children("listen").filter_map(|listen| listen.argument()?.filter_map(|listener| port(listener))).collect(),
                servers: upstream.children("server").filter_map(Statement::argument).collect(),
                extent,
                path: path.map(str::to_owned),
            }));
        }
    }
    Ok(())
}

pub fn is_haproxy(text: &str) -> bool {
    has_statement(text, &["frontend", "backend", "listen"]) && has_statement(text, &["bind", "server"])
}

/// A `frontend`, a `backend`, or both: `listen` (HAProxy, doc/configuration.txt, section 4).
struct Proxy {
    origin: Origin,
    name: String,
    ports: Vec<Found<u16>>,
    backends: Vec<String>,
    servers: Vec<Found<String>>,
}

pub fn read_haproxy(evidence: &mut Evidence, text: &str, file: &Origin, path: Option<&str>) {
    let mut proxies: Vec<Proxy> = Vec::new();
    for Found { value, origin } in file.lines(text) {
        let words: Vec<&str> = value.split('#').next().unwrap_or_default().split_whitespace().collect();
        if let ["frontend" | "backend" | "listen" | "peers", name, rest @ ..] = words.as_slice() {
            let ports = rest.first().and_then(|listener| port(listener)).map(|port| origin.with(port)).into_iter().collect();
            proxies.push(Proxy { origin, name: (*name).to_owned(), ports, backends: Vec::new(), servers: Vec::new() });
            continue;
        }
        match (proxies.last_mut(), words.as_slice()) {
            (Some(proxy), ["bind", listeners, ..]) => {
                proxy.ports.extend(listeners.split(',').filter_map(port).map(|port| origin.with(port)))
            }
            (Some(proxy), ["default_backend" | "use_backend", name, ..]) => proxy.backends.push((*name).to_owned()),
            (Some(proxy), ["server", _, address, ..]) => proxy.servers.push(origin.with((*address).to_owned())),
            (Some(_) | None, _) => {}
        }
    }
    let extent = if has_statement(text, &["global", "defaults"]) { Extent::Whole } else { Extent::Included };
    let backends: IndexMap<&String, &Proxy> = proxies.iter().filter(|one| !one.servers.is_empty()).map(|one| (&one.name, one)).collect();
    for proxy in proxies.iter().filter(|proxy| !proxy.ports.is_empty()) {
        for backend in proxy.backends.iter().chain([&proxy.name]).filter_map(|name| backends.get(name)) {
            let (ports, servers) = (proxy.ports.clone(), backend.servers.clone());
            evidence.frontends.push(proxy.origin.with(Frontend {
                program: "haproxy",
                ports,
                servers,
                extent,
                path: path.map(str::to_owned),
            }));
        }
    }
}
