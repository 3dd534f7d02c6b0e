//! Files as people save them give the same draft, and specs the same plan; or the message names the cause.

use replank::import::{self, Evidence};

use super::{Files, refusal, spec_of};
use crate::cli::{replank_in, run};

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

type Variant = (&'static str, fn(&str) -> Vec<u8>);

const ENCODINGS: [Variant; 6] = [
    ("CRLF", |text| text.replace('\n', "\r\n").into()),
    ("byte order mark", |text| format!("\u{feff}{text}").into()),
    ("PowerShell", |text| utf16(&format!("\u{feff}{}", text.replace('\n', "\r\n")), u16::to_le_bytes)),
    ("UTF-16 BE without a mark", |text| utf16(text, u16::to_be_bytes)),
    ("UTF-32", |text| format!("\u{feff}{text}").chars().flat_map(|character| u32::from(character).to_le_bytes()).collect()),
    ("no last line end", |text| text.trim_end().into()),
];

const PASTED: [Variant; 7] = [
    ("no-break spaces", |text| text.replace(' ', "\u{a0}").into()),
    ("code fence", |text| format!("```yaml\n{text}```\n").into()),
    ("prompt", |text| format!("$ cat file\n{text}$ \n").into()),
    ("prompt of root", |text| format!("[root@laptop ~]# cat file\n{text}[root@laptop ~]# ").into()),
    ("prompt of PowerShell", |text| format!("PS C:\\Users\\ops> type file\n{text}").into()),
    ("warning of kubectl", |text| format!("Warning: v1 Endpoints is deprecated\n{text}").into()),
    ("comment in Latin-1", |text| [b"# caf\xe9\n", text.as_bytes()].concat()),
];

#[test]
fn every_fixture_gives_the_same_draft_however_it_was_saved() {
    let clusters = ["kubeadm/", "k3s/", "external/", "kubespray/", "kubean/", "other/o", "other/e", "other/k3s"];
    for files in clusters.map(|beginning| Files::of(&[beginning])) {
        // Lines before the content change the lines that questions name.
        let without_lines = |spec: serde_json::Value| {
            spec.to_string().split(".yaml:").map(|rest| rest.trim_start_matches(char::is_numeric)).collect::<String>()
        };
        for (name, variant) in ENCODINGS.iter().chain(&PASTED) {
            let mut evidence = Evidence::default();
            for (path, text) in &files.0 {
                import::read(&mut evidence, path, variant(text)).unwrap_or_else(|error| panic!("{name}: {error:?}"));
            }
            assert_eq!(without_lines(spec_of(&import::draft(&evidence, &[]).unwrap())), without_lines(files.spec()), "{name}");
        }
    }
}

#[test]
fn tabs_are_blanks_except_in_the_indentation_of_yaml() {
    for path in ["k3s/nodes.txt", "kubespray/hosts.ini", "kubeadm/cp-1/keepalived.conf", "kubeadm/nodes.json"] {
        let files = Files::of(&[path]);
        let with_tabs = files.0[0].1.split('\n').map(|line| line.replace("  ", "\t")).collect::<Vec<_>>().join("\n");
        assert_eq!(files.clone().with(path, &with_tabs).spec(), files.spec(), "{path}");
    }
    assert!(refusal("all:\n\thosts:\n\t\ta:\n").contains("a tab as indentation"));
}

#[test]
fn a_prompt_names_the_machine_of_a_file() {
    let text = format!("ops@cp-3:~$ cat keepalived.conf\n{}", Files::of(&["kubeadm/cp-3"]).0[0].1);
    let files = Files::of(&["kubeadm/n", "kubeadm/k", "kubeadm/h", "kubeadm/cp-1", "kubeadm/cp-2"]).with("pasted.txt", &text);
    assert_eq!(files.spec(), Files::of(&["kubeadm/"]).spec());
}

#[test]
fn the_name_of_a_file_stays_inside_of_its_comment() {
    let text = &Files::of(&["k3s/nodes.txt"]).0[0].1;
    assert_eq!(Files::default().with("a\nhooks: [x]\u{2028}\"#", text).spec(), Files::default().with("a", text).spec());
}

#[test]
fn a_spec_is_read_in_any_encoding_and_a_pasted_line_is_named() {
    let spec = replank_in(crate::house::root(), &["init", "k3s", "-o", "-"]).out;
    let check = |bytes: &[u8]| run(std::process::Command::new(env!("CARGO_BIN_EXE_replank")).args(["check", "-"]), bytes);
    let clean = check(spec.as_bytes());
    assert_eq!(clean.exit, 0, "{clean:?}");
    for (name, variant) in ENCODINGS {
        assert_eq!(check(&variant(&spec)), clean, "{name}");
    }
    for (at, cause) in
        [(0, "no-break space"), (1, "a code fence"), (2, "the prompt"), (3, "the prompt"), (4, "the prompt"), (6, "save it as UTF-8")]
    {
        let refused = check(&PASTED[at].1(&spec));
        assert!(refused.exit == 3 && refused.err.contains(cause), "{refused:?}");
    }
}
