//! The library also runs with the coreutils of uutils (Ubuntu 25.10 and later) and with the awk of busybox.

use replank::render::library::functions;

use crate::library::Shell;

/// `comm` loses piped input and compares bytes; `install -D` replaces a link by a directory (uutils/coreutils#12253, #11469).
#[test]
fn no_function_calls_comm_or_install_with_parents() {
    let is_unsafe = |words: &Vec<String>| words[0] == "comm" || words[0] == "install" && words.iter().any(|word| word.starts_with("-D"));
    let found: Vec<_> = functions().values().flat_map(|function| function.simple_commands()).filter(|words| is_unsafe(words)).collect();
    assert!(found.is_empty(), "{found:?}");
}

#[test]
fn lists_are_compared_whatever_their_order_and_length() {
    let shell = Shell::new("");
    shell.run("assert_same_lines nodes \"$(seq -f 'worker-%g Ready' 2000)\" \"$(seq -f 'worker-%g Ready' 2000 | tac)\"").says(0, &[]);
    shell.run("assert_same_lines keys $'disable=a\\ndisable-b=1' $'disable-b=1\\nc'").says(97, &["Missing: disable=a.", "plan: c."]);
}

/// busybox is built without the power operator in Debian.
#[test]
fn no_awk_program_has_a_power() {
    for file in std::fs::read_dir(crate::house::root().join("templates/lib")).unwrap() {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        assert_eq!(text.lines().find(|line| line.contains(" ^ ")), None);
    }
}
