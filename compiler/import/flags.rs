//! Reads the flags of a command line.

use super::evidence::Setting;
use crate::external::origin::Found;

/// `--key=value`, `--key value`, `-key value` and `--key`, which means `true`. The value of a k3s flag such as `--kubelet-arg` may begin with dashes.
pub fn flags(words: impl IntoIterator<Item = Found<String>>) -> Vec<Setting> {
    let (mut settings, mut words) = (Vec::new(), words.into_iter().peekable());
    while let Some(word) = words.next() {
        let Some(flag) = word.value.strip_prefix('-').map(|flag| flag.trim_start_matches('-')) else { continue };
        settings.push(match flag.split_once('=') {
            Some((key, value)) => Setting::new(key, value, &word.origin),
            None => {
                let value = words.next_if(|next| !next.value.starts_with('-') || flag.ends_with("-arg"));
                Setting::new(flag, value.as_ref().map_or("true", |value| &value.value), &word.origin)
            }
        });
    }
    settings
}
