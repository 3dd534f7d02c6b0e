//! Any bytes as files to import. A form feed separates files; the first line of each is its path.

use replank::diag::Code;
use replank::import::{self, DraftError, Edit, Evidence, NewMachine};
use replank::source::SourceFile;

pub fn run(bytes: &[u8]) {
    let mut evidence = Evidence::default();
    for file in bytes.split(|byte| *byte == 0x0c) {
        let (path, content) = file.split_at(file.iter().position(|byte| *byte == b'\n').map_or(0, |newline| newline + 1));
        let _ = import::read(&mut evidence, String::from_utf8_lossy(path).trim_end(), content.to_vec());
    }
    let replace =
        |old: &str| Edit::Replace { old: old.to_owned(), new: NewMachine { name: "new".to_owned(), address: [192, 0, 2, 1].into() } };
    for edits in [vec![], vec![replace("cp-1")], vec![replace("s-1")]] {
        match import::draft(&evidence, &edits) {
            Ok(draft) => assert_is_yaml(&draft.text),
            Err(DraftError::Cluster(_) | DraftError::Edit(_)) => {}
            Err(DraftError::Bug(error)) => panic!("{error:?}"),
        }
    }
}

/// A value may be wrong, but no text of a file may change the structure of the draft.
fn assert_is_yaml(draft: &str) {
    let findings = replank::spec::read(&SourceFile::new("draft", draft)).err().unwrap_or_default();
    let of_syntax = [Code::S101, Code::S102, Code::S103, Code::S105, Code::S110, Code::S112, Code::S113];
    assert!(findings.iter().all(|finding| !of_syntax.contains(&finding.code)), "{findings:?}\n{draft}");
}
