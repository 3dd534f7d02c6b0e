//! Writes nested mappings of simple words, with the same bytes as the library and in a fraction of its time. Each operation of kubean has the whole inventory.

use serde_json::{Map, Value};

use super::is_ambiguous;

/// The library writes a longer key in another form (libyaml, `yaml_emitter_check_simple_key`).
const LONGEST_WORD: usize = 100;

/// `None` if the value has anything else.
pub(super) fn write(value: &Value) -> Option<String> {
    let mut text = String::new();
    mapping(&mut text, value.as_object().filter(|fields| !fields.is_empty())?, "")?;
    Some(text)
}

fn mapping(text: &mut String, fields: &Map<String, Value>, indentation: &str) -> Option<()> {
    let inner = format!("{indentation}  ");
    for (key, value) in fields {
        text.extend([indentation, word(key)?, ":"]);
        match value {
            Value::Null => text.push_str(" null\n"),
            Value::Bool(is_set) => text.push_str(if *is_set { " true\n" } else { " false\n" }),
            Value::Number(number) => text.extend([" ", &number.as_u64()?.to_string(), "\n"]),
            Value::String(lines) if is_block(lines) => {
                text.push_str(" |\n");
                lines.split_inclusive('\n').for_each(|line| text.extend([inner.as_str(), line]));
            }
            Value::String(own) => text.extend([" ", word(own)?, "\n"]),
            Value::Object(fields) if fields.is_empty() => text.push_str(" {}\n"),
            Value::Object(fields) => {
                text.push('\n');
                mapping(text, fields, &inner)?;
            }
            Value::Array(_) => return None,
        }
    }
    Some(())
}

/// A name or an IPv4 address that no reader takes for anything but a string.
fn word(text: &str) -> Option<&str> {
    let is_simple = text.len() <= LONGEST_WORD && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.-".contains(&byte));
    let is_address = || text.starts_with(|first: char| first.is_ascii_digit()) && text.bytes().filter(|byte| *byte == b'.').count() == 3;
    let is_name = || text.starts_with(|first: char| first.is_ascii_alphabetic()) && (text.len() > "false".len() || !is_ambiguous(text));
    (is_simple && (is_name() || is_address())).then_some(text)
}

/// Whole lines that are neither empty nor end in a blank, of which the first is not indented.
fn is_block(text: &str) -> bool {
    text.ends_with('\n')
        && !text.starts_with([' ', '\n'])
        && text.bytes().all(|byte| byte == b'\n' || (b' '..=b'~').contains(&byte))
        && text.split_terminator('\n').all(|line| !line.is_empty() && !line.ends_with(' '))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use serde_json::json;

    use super::super::by_the_library;
    use super::*;

    fn text() -> impl Strategy<Value = String> {
        let special = prop::sample::select(vec!["no", "Null", "inf", "NaN", "infinity", "e5", "y", "1.2.3.4", "1e3", "0x1.2.3.4", ""]);
        prop_oneof![6 => "[a-z][a-z0-9_.-]{0,8}", 1 => "[0-9.]{1,9}", 1 => special.prop_map(String::from), 2 => "([ -~]{0,6}\n){1,3}", 1 => "a{95,135}"]
    }

    fn mappings() -> impl Strategy<Value = Value> {
        let scalar = prop_oneof![
            Just(Value::Null),
            any::<bool>().prop_map(Value::from),
            any::<u16>().prop_map(Value::from),
            text().prop_map(Value::from)
        ];
        scalar.prop_recursive(3, 8, 3, |inner| prop::collection::vec((text(), inner), 0..3).prop_map(|fields| fields.into_iter().collect()))
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(3000))]

        #[test]
        fn the_bytes_are_those_of_the_library(value in mappings()) {
            let expected = by_the_library(&value).unwrap();
            prop_assert_eq!(write(&value).unwrap_or_else(|| expected.clone()), expected);
        }
    }

    #[test]
    fn an_inventory_in_a_config_map_is_written_here() {
        let hosts =
            json!({ "all": { "hosts": { "w-1": { "ip": "10.0.0.1", "ansible_port": 22 } }, "children": { "etcd": null, "rr": {} } } });
        let object = json!({ "data": { "hosts.yml": format!("# A comment.\n{}", write(&hosts).unwrap()) } });
        assert_eq!(write(&object), by_the_library(&object).ok());
    }
}
