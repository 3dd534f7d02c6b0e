//! Reads the output of `etcdctl member list`: JSON, the table, and the lines of the v3 and v2 APIs (etcd, etcdctl/ctlv3/command/printer.go).

use crate::external::origin::{Found, Malformed, Origin};
use crate::external::tree::Tree;
use crate::import::evidence::{Evidence, Member};

/// The peer port of a member returns the list alone.
fn items(tree: &Tree) -> &[Tree] {
    tree.get("members").unwrap_or(tree).items()
}

pub fn is_document(tree: &Tree) -> bool {
    items(tree).first().is_some_and(|member| member.get("peerURLs").is_some())
}

pub fn read_document(evidence: &mut Evidence, tree: &Tree, file: &Origin) -> Result<(), Malformed> {
    let member = |item: &Tree| {
        let urls = |key: &str| item.items_at(key).iter().filter_map(Tree::text).map(str::to_owned).collect::<Vec<_>>();
        Ok(Member {
            origin: file.at(item.line),
            name: item.text_at("name").unwrap_or_default().to_owned(),
            peer_url: urls("peerURLs").into_iter().next().ok_or_else(|| not_a_member(item.line))?,
            client_urls: urls("clientURLs"),
            is_learner: item.text_at("isLearner") == Some("true"),
        })
    };
    let members = items(tree).iter().map(member).collect::<Result<_, _>>()?;
    evidence.member_lists.push(Found { value: members, origin: file.clone() });
    Ok(())
}

fn not_a_member(line: usize) -> Malformed {
    Malformed::new(line, "expected an etcd member with a peer URL, found none; save the output of `etcdctl member list -w json`")
}

pub fn matches(first_line: &str) -> bool {
    let id = first_line.split([',', ':', '[']).next().unwrap_or_default();
    let is_id = (8..=16).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_id && first_line.contains("://") || first_line.starts_with("+--")
}

pub fn read_text(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Malformed> {
    if text.contains("+--") && !text.contains("PEER ADDRS") {
        return Err(not_a_member(0));
    }
    let is_row = |line: &str| !line.is_empty() && !line.starts_with(['+', '#']) && !line.contains("PEER ADDRS");
    let member = |row: Found<&str>| {
        let line = row.value.trim();
        if line.contains("peerURLs=") { of_v2(line, &row.origin) } else { of_v3(line, &row.origin) }
            .ok_or_else(|| not_a_member(row.origin.line))
    };
    let members = file.lines(text).filter(|row| is_row(row.value.trim())).map(member).collect::<Result<_, _>>()?;
    evidence.member_lists.push(Found { value: members, origin: file.clone() });
    Ok(())
}

/// Fields are separated by a comma and a blank, and the URLs of one field by a comma alone.
fn of_v3(line: &str, origin: &Origin) -> Option<Member> {
    let fields: Vec<&str> = match line.strip_prefix('|') {
        Some(cells) => cells.split('|').map(str::trim).collect(),
        None => line.split(", ").map(str::trim).collect(),
    };
    let [_, _, name, peers, rest @ ..] = fields.as_slice() else { return None };
    member(name, peers, rest.first().unwrap_or(&""), origin).map(|member| Member { is_learner: rest.get(1) == Some(&"true"), ..member })
}

fn of_v2(line: &str, origin: &Origin) -> Option<Member> {
    let field = |name: &str| line.split_whitespace().find_map(|word| word.strip_prefix(name)).unwrap_or_default();
    member(field("name="), field("peerURLs="), field("clientURLs="), origin)
}

fn member(name: &str, peers: &str, clients: &str, origin: &Origin) -> Option<Member> {
    let urls = |list: &str| list.split(',').filter(|url| url.contains("://")).map(str::to_owned).collect::<Vec<_>>();
    let peer_url = urls(peers).into_iter().next()?;
    Some(Member { origin: origin.clone(), name: name.to_owned(), peer_url, client_urls: urls(clients), is_learner: false })
}
