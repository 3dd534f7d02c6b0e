//! Runs commands of plans so that they can change nothing outside of the directory for temporary files.
//!
//! Tests move the paths of a command into a temporary directory by replacing text. A path that they miss must not reach the developer's
//! machine, so the kernel enforces the limit (Landlock, Linux 5.13).

use std::process::{Command, Output};
use std::sync::{LazyLock, mpsc};

use landlock::{ABI, AccessFs, Ruleset, RulesetAttr, RulesetCreatedAttr, RulesetStatus, path_beneath_rules};

type Job = Box<dyn FnOnce() + Send>;

/// A restriction holds for one thread and for all that it starts. There is one for all tests, because a process cannot read /proc/PID of a
/// process under another restriction.
static RESTRICTED_THREAD: LazyLock<mpsc::Sender<Job>> = LazyLock::new(|| {
    let (sender, jobs) = mpsc::channel::<Job>();
    std::thread::spawn(move || {
        restrict_this_thread();
        jobs.into_iter().for_each(|job| drop(std::thread::spawn(job)));
    });
    sender
});

pub trait Confined {
    /// Calls `start` with write access to the temporary directory and /dev/null alone.
    fn confined<T: Send + 'static>(&mut self, start: fn(&mut Command) -> std::io::Result<T>) -> T;

    fn confined_output(&mut self) -> Output {
        self.confined(Command::output)
    }
}

impl Confined for Command {
    fn confined<T: Send + 'static>(&mut self, start: fn(&mut Command) -> std::io::Result<T>) -> T {
        // The lock of a machine is in /run.
        self.env("REPLANK_ATTEMPT", "read-only");
        let (mut command, (sender, result)) = (std::mem::replace(self, Command::new("false")), mpsc::channel());
        RESTRICTED_THREAD.send(Box::new(move || drop(sender.send(start(&mut command))))).unwrap();
        result.recv().expect("this kernel has no Landlock: run ./test as an ordinary user").unwrap()
    }
}

fn restrict_this_thread() {
    let write = AccessFs::from_write(ABI::V3);
    let rules = path_beneath_rules([std::env::temp_dir(), "/dev/null".into()], write);
    let status = Ruleset::default().handle_access(write).unwrap().create().unwrap().add_rules(rules).unwrap().restrict_self().unwrap();
    // Without Landlock, permissions keep an ordinary user from the paths that plans change.
    let is_root = std::os::unix::fs::MetadataExt::uid(&std::fs::metadata("/proc/self").unwrap()) == 0;
    assert!(status.ruleset != RulesetStatus::NotEnforced || !is_root, "this kernel has no Landlock: run ./test as an ordinary user");
}

#[test]
fn a_confined_command_removes_temporary_files_and_no_others() {
    let (inside, outside) = (tempfile::tempdir().unwrap(), tempfile::tempdir_in("/dev/shm").unwrap());
    let files = [&inside, &outside].map(|directory| directory.path().join("file"));
    files.iter().for_each(|file| std::fs::write(file, "text").unwrap());
    let ran = Command::new("rm").args(&files).confined_output();
    assert_eq!(files.map(|file| file.exists()), [false, true], "{ran:?}");
}
