//! A directory is copied between two machines with the real rsync and tar, through the real transport.

use super::Shell;

/// Each machine has a directory of its own, which it sees at the same path.
const PATH: &str = "/proc/self/fd/20/volume";
const SSH: &str = "machine=${*: -2:1}; export HOME=$PWD/${machine#*@}; exec 20< \"$HOME\"; exec bash -c \"${!#}\"";

const FILL: &str = r#"
mkdir -p a/volume/deep/er b && cd a/volume
echo one > file; ln file deep/hard; ln -s ../nowhere deep/link; mkfifo pipe; : > empty
echo odd > $'new\nline'; echo odd > $'Icon\r'; echo odd > 'back\slash * "x"'; echo odd > ./-rf; echo odd > $'\xff'
head -c 3000000 /dev/urandom > random; truncate -s 200M sparse; echo end >> sparse
setfattr -n user.origin -v 0x000a00ff random; chmod 2750 deep; chmod 0400 empty; touch -d 2001-02-03 deep/er file
cd ../..
"#;

/// Independent of the library.
const LIST: &str = r#"
list() (cd "$1/volume"; find . -printf '%p %y %m %n %Ts %l\n' | sort; find . -type f -exec md5sum {} + | sort; getfattr -d -e hex random)
assert_copied() { diff <(list a) <(list b); [ "$(du -k b/volume/sparse | cut -f 1)" -lt 1000 ]; }
"#;

fn shell(tools: &str) -> Shell {
    let shell = Shell::new(&format!("PLAN_ACCEPTED_FINDINGS=''\nlocal_data_tools() {{ echo {tools}; }}\nP={PATH}\n{LIST}"));
    shell.program("ssh", SSH);
    shell.run(FILL).says(0, &[]);
    shell
}

#[test]
fn both_methods_keep_modes_links_holes_and_attributes() {
    for tools in ["rsync", "getfattr", ""] {
        let shell = shell(tools);
        let script = "local_copy_live a b n/c $P; rm a/volume/pipe; echo more >> a/volume/file; local_copy_final a b n/c $P; assert_copied";
        shell.run(script).says(0, &["MiB sent in"]);
        shell
            .run("echo two > b/volume/new; rm b/volume/file; local_copy_final b a n/c $P; assert_copied; test -e a/volume/new")
            .says(0, &[]);
    }
}

#[test]
fn the_first_pass_does_not_send_large_holes() {
    let ran = shell("rsync").run("local_copy_live a b n/c $P 2>&1 | tail -n 1; assert_copied");
    let sent: u32 = ran.says(0, &["MiB sent in"]).out.split(' ').next().unwrap().parse().unwrap();
    assert!(sent < 20, "{sent} MiB");
}

#[test]
fn a_change_that_keeps_size_and_time_is_found_by_its_checksum() {
    let change = "touch -r a/volume/file time; echo two > a/volume/file; touch -r time a/volume/file";
    let script = format!("local_copy_live a b n/c $P; {change}; local_copy_final a b n/c $P; assert_copied");
    shell("rsync").run(&script).says(0, &["copying the files whose checksums differ"]);
}

#[test]
fn every_difference_of_a_copy_is_reported() {
    let damages = [
        ("touch -r file ../time; echo two > file; touch -r ../time file", "file"),
        ("chmod 0600 empty", "empty"),
        ("setfattr -n user.origin -v 0x000a00fe random", "random"),
        ("touch -r deep ../time; cp -p file copy; mv copy deep/hard; touch -r ../time deep", "hard"),
        (": > surplus", "surplus"),
    ];
    for (damage, name) in damages {
        let rsync = format!(
            "local_copy_final a b n/c $P; (cd b/volume; {damage}); local_copy_open a b n/c $P 1; local_copy_rsync a b n/c $P 1 compare"
        );
        shell("rsync").run(&rsync).says(97, &["expected an equal copy", name]);
        let tar = shell("getfattr");
        tar.program("tar", &format!("/usr/bin/env -i tar \"$@\" || exit\nif [[ $* == *-xpf* ]]; then cd \"$2\"; {damage}; fi"));
        tar.run("local_copy_final a b n/c $P").says(97, &["expected an equal copy", name]);
    }
}

#[test]
fn files_of_others_are_neither_overwritten_nor_deleted() {
    for tools in ["rsync", ""] {
        let shell = shell(tools);
        shell
            .run("mkdir b/volume; echo theirs > b/volume/file; on_machine b local_data_room n/c $P")
            .says(0, &["problem volume-target/n/c"]);
        for call in ["local_copy_final a b n/c $P", "on_machine b local_data_delete n/c $P"] {
            shell.run(call).says(97, &[PATH]);
            shell.run("grep -x theirs b/volume/file").says(0, &[]);
        }
    }
}

#[test]
fn a_writer_of_an_earlier_attempt_is_ended_and_cannot_start_late() {
    let script = "local_copy_open a b n/c $P 1
        { stream_machine b local_stream_extract n/c $P 1 < <(sleep 600 2> /dev/null & echo $! > sleeper) || echo 'the writer has ended'; } & writer=$!
        until [ -n \"$(find /proc/[0-9]*/fd -lname \"$PWD/b/*/writer-1\" 2> /dev/null || true)\" ]; do sleep 0.1; done
        local_copy_final a b n/c $P; wait $writer; kill $(cat sleeper)
        if tar -cf - -C bin . | stream_machine b local_stream_extract n/c $P 1; then exit 1; fi; assert_copied";
    shell("rsync").run(script).says(0, &["the writer has ended"]);
}

#[test]
fn a_write_changes_the_fingerprint_and_a_rollback_deletes_only_an_unused_copy() {
    let shell = shell("rsync");
    let discard = "on_machine b local_data_discard n/c $P";
    shell.run(&format!("local_copy_live a b n/c $P; {discard}; test ! -e b/volume")).says(0, &["deleting"]);
    shell.run(&format!("local_copy_final a b n/c $P > before; {discard}; assert_copied")).says(0, &["is not deleted"]);
    let same = "found=$(on_machine a local_data_fingerprint $P); [ \"${found% *}\" = \"$(cat before)\" ]";
    shell.run(same).says(0, &[]);
    shell.run(&format!("echo two > a/volume/file; {same}")).says(97, &[]);
}

#[test]
fn the_source_reports_its_size_and_attributes_that_cannot_be_compared() {
    let shell = shell("");
    shell.run("on_machine a local_data_inspect n/c $P attributes").says(0, &["problem volume-attributes/n/c", "size "]);
    let plain = shell.run("rm a/volume/random; on_machine a local_data_inspect n/c $P attributes");
    assert!(plain.says(0, &[]).out.starts_with("size "), "{}", plain.out);
}

#[test]
fn the_progress_has_bytes_rate_and_time_left() {
    let reports =
        "printf '\\r1 byte copied\\r'; sleep 5.1; printf '104857600 bytes (105 MB) copied\\r\\n9+1 records in\\n209715200 bytes copied\\n'";
    Shell::new("")
        .run(&format!("{{ {reports}; }} | local_stream_progress $((300 << 20))"))
        .says(0, &["100 of 300 MiB, ", " s left", "200 MiB sent"]);
}
