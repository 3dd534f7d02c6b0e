//! Decides which values must not reach a draft or a message.

use crate::external::tree::HIDDEN;
use crate::external::tree::boolean;
use crate::spec::secret_form;

/// `collect_hide_named_secrets` in `templates/lib/collect.sh` has the same endings.
const ENDINGS: &[&str] = &[
    "password",
    "passwd",
    "pass",
    "pwd",
    "secret",
    "token",
    "credentials",
    "psk",
    "_key",
    "secret-key",
    "access-key",
    "_auth",
    "vpn-auth",
];

/// Whether the text is a secret by its form or by the name of its key. It may be a flag itself, such as `oidc-client-secret=…`.
pub fn is_secret(key: &str, text: &str) -> bool {
    let is_secret_flag = |word: &str| word.split_once('=').is_some_and(|(key, value)| is_named_secret(key, value));
    text.contains(HIDDEN) || secret_form(text).is_some() || is_named_secret(key, text) || text.split([' ', ',']).any(is_secret_flag)
}

fn is_named_secret(key: &str, text: &str) -> bool {
    let key = key.to_lowercase();
    // Variables have the word anywhere in their names. Flags such as `token-auth-file` do not name a secret.
    let is_variable = key.contains('_') && crate::spec::names_a_secret(&key);
    let is_named = (is_variable || ENDINGS.iter().any(|ending| key.ends_with(ending)))
        && !key.ends_with("initial-cluster-token")
        && key != "clustertoken";
    let is_template = text.starts_with("{{") && text.ends_with("}}") && !text.contains("default(");
    is_named && !text.is_empty() && boolean(text).is_none() && !is_template
}
