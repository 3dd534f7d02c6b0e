//! A command that runs: what it prints, Ctrl-C, and how it ends. Does not know on which host.

use std::io::{Read, Write};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, mpsc};
use std::time::{Duration, Instant};

use super::finding::Result;

/// What a command came to.
#[derive(Debug, Clone)]
pub struct Outcome {
    /// `None`: it did not end within its time.
    pub exit: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

impl Outcome {
    pub fn succeeded(&self) -> bool {
        self.exit == Some(0)
    }
}

/// A command that runs.
pub struct Running {
    child: Child,
    stdout: Option<Said>,
    stderr: Option<Said>,
    started: Instant,
    limit: Duration,
}

impl Running {
    pub(super) fn of(mut command: Command, limit: Duration, input: Option<&str>) -> Result<Self> {
        let started = Instant::now();
        let standard_input = if input.is_some() { Stdio::piped() } else { Stdio::null() };
        let mut child = command.stdin(standard_input).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let (stdout, stderr) = (child.stdout.take().map(Said::by), child.stderr.take().map(Said::by));
        if let (Some(text), Some(mut pipe)) = (input, child.stdin.take()) {
            // A program that does not read to the end says so by its exit code.
            let _ = pipe.write_all(text.as_bytes());
        }
        Ok(Self { child, stdout, stderr, started, limit })
    }

    pub fn has_ended(&mut self) -> Result<bool> {
        Ok(self.child.try_wait()?.is_some())
    }

    /// What the terminal does then: every process of the group gets SIGINT. `timeout`, below `nsenter`, hands it on to them.
    pub fn press_control_c(&self) -> Result<()> {
        let children = format!("/proc/{pid}/task/{pid}/children", pid = self.child.id());
        let children = std::fs::read_to_string(children).unwrap_or_default();
        // Whoever has ended in the meantime hears nothing.
        Command::new("kill").arg("-INT").args(children.split_whitespace()).stderr(Stdio::null()).status()?;
        Ok(())
    }

    pub fn end(mut self) -> Result<Outcome> {
        let exit = self.child.wait()?.code();
        let late = self.started.elapsed() >= self.limit && matches!(exit, Some(124 | 137) | None);
        let text = |said: Option<Said>| said.map(Said::text).unwrap_or_default();
        Ok(Outcome { exit: if late { None } else { exit }, stdout: text(self.stdout), stderr: text(self.stderr) })
    }
}

/// What a program says, read while it runs. A child that it leaves behind may keep the pipe open for ever, and is not waited for.
struct Said {
    bytes: Arc<Mutex<Vec<u8>>>,
    ended: mpsc::Receiver<()>,
}

impl Said {
    fn by(mut pipe: impl Read + Send + 'static) -> Self {
        let bytes = Arc::new(Mutex::new(Vec::new()));
        let (end, ended) = mpsc::channel();
        let shared = Arc::clone(&bytes);
        std::thread::spawn(move || {
            let mut piece = [0; 8192];
            while let Ok(count @ 1..) = pipe.read(&mut piece) {
                if let Ok(mut bytes) = shared.lock() {
                    bytes.extend(piece.iter().take(count));
                }
            }
            // Nobody listens when the wait below was over.
            let _ = end.send(());
        });
        Self { bytes, ended }
    }

    fn text(self) -> String {
        let _ = self.ended.recv_timeout(Duration::from_secs(2));
        self.bytes.lock().map_or_else(|_| String::new(), |bytes| String::from_utf8_lossy(&bytes).into_owned())
    }
}
