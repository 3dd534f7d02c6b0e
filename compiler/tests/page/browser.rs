//! Headless Chromium, driven by its DevTools protocol: with `--remote-debugging-pipe` it reads descriptor 3 and writes descriptor 4, JSON
//! that ends with a zero byte. Every test fails on an error in the console, and on a request that it did not make itself.

use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::MetadataExt;
use std::path::PathBuf;
use std::process::{Child, ChildStdout, Command, Stdio};

use serde_json::{Value, json};

const OPTIONS: &str = "--headless --remote-debugging-pipe --disable-gpu --disable-quic --no-first-run --disable-background-networking \
    --disable-component-update --disable-sync --disable-dev-shm-usage --window-size=1400,1100";

pub struct Browser {
    child: Child,
    answers: BufReader<ChildStdout>,
    session: Option<Value>,
    calls: u64,
    loads: usize,
    url: String,
    folder: tempfile::TempDir,
}

impl Browser {
    pub fn start() -> Self {
        // A browser that is installed as a snap has a /tmp of its own.
        let folder = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
        let mut command = Command::new("sh");
        command.args(["-c", r#"exec timeout 600 "${REPLANK_BROWSER:-chromium}" "$@" 3<&0 4>&1 < /dev/null > browser.log 2>&1"#, "sh"]);
        command.args(OPTIONS.split_whitespace()).arg(format!("--user-data-dir={}/profile", folder.path().display()));
        // Chromium does not start as root with its sandbox.
        command.args((folder.path().metadata().unwrap().uid() == 0).then_some("--no-sandbox")).arg("about:blank");
        let mut child = command.current_dir(&folder).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let answers = BufReader::new(child.stdout.take().unwrap());
        let mut browser = Self { child, answers, session: None, calls: 0, loads: 0, url: String::new(), folder };
        let target = browser.call("Target.createTarget", json!({ "url": "about:blank" }))["targetId"].take();
        browser.session = Some(browser.call("Target.attachToTarget", json!({ "targetId": target, "flatten": true }))["sessionId"].take());
        for domain in ["Page", "Runtime", "Log", "Network"] {
            browser.call(&format!("{domain}.enable"), json!({}));
        }
        browser
    }

    pub fn showing(html: &str) -> Self {
        let mut browser = Self::start();
        browser.open("plan.html", html);
        browser
    }

    pub fn file(&self, name: &str, content: impl AsRef<[u8]>) -> PathBuf {
        let path = self.folder.path().join(name);
        std::fs::write(&path, content).unwrap();
        path
    }

    pub fn open(&mut self, name: &str, text: &str) {
        self.url = format!("{}-{name}", self.calls);
        let (path, loads) = (self.file(&self.url, text), self.loads);
        self.call("Page.navigate", json!({ "url": format!("file://{}", path.display()) }));
        while self.loads == loads {
            self.receive();
        }
        self.wait_for("location.protocol == 'file:' && document.readyState == 'complete'");
    }

    fn receive(&mut self) -> Value {
        let mut bytes = Vec::new();
        self.answers.read_until(0, &mut bytes).unwrap();
        let log = || std::fs::read_to_string(self.folder.path().join("browser.log")).unwrap();
        assert!(bytes.pop().is_some(), "the browser has ended; install chromium, or name one in REPLANK_BROWSER:\n{}", log());
        let message: Value = serde_json::from_slice(&bytes).unwrap();
        match message["method"].as_str() {
            Some("Page.loadEventFired") => self.loads += 1,
            Some("Network.requestWillBeSent") => {
                assert!(message["params"]["request"]["url"].as_str().unwrap().ends_with(&self.url), "{message}")
            }
            Some("Log.entryAdded") => assert_eq!(message["params"]["entry"]["level"], "verbose", "{message}"),
            Some("Runtime.exceptionThrown" | "Runtime.consoleAPICalled" | "Page.javascriptDialogOpening") => panic!("{message}"),
            _ => {}
        }
        message
    }

    pub fn call(&mut self, method: &str, params: Value) -> Value {
        self.calls += 1;
        let mut message = json!({ "id": self.calls, "method": method, "params": params });
        self.session.iter().for_each(|session| message["sessionId"] = session.clone());
        // If it has ended, `receive` says why.
        let _ = self.child.stdin.as_mut().unwrap().write_all(format!("{message}\0").as_bytes());
        let mut answer = std::iter::repeat_with(|| self.receive()).find(|answer| answer["id"] == message["id"]).unwrap();
        assert!(answer["error"].is_null() && answer["result"]["exceptionDetails"].is_null(), "{message}\n{answer}");
        answer["result"].take()
    }

    /// The value of an expression, in which `$` and `$$` select as in the console.
    pub fn value(&mut self, expression: &str) -> Value {
        let params = json!({ "expression": expression, "returnByValue": true, "includeCommandLineAPI": true });
        self.call("Runtime.evaluate", params)["result"]["value"].take()
    }

    pub fn wait_for(&mut self, expression: &str) {
        for _ in 0..3000 {
            if self.value(expression) == true {
                return;
            }
            std::thread::sleep(std::time::Duration::from_millis(20));
        }
        panic!("never true: {expression}");
    }

    /// What a person reads there, on one line.
    pub fn text(&mut self, selector: &str) -> String {
        let text = self.value(&format!("$({selector:?}).checkVisibility() ? $({selector:?}).innerText : ''"));
        text.as_str().unwrap().split_whitespace().collect::<Vec<_>>().join(" ")
    }

    #[track_caller]
    pub fn says(&mut self, selector: &str, parts: &[&str]) {
        let text = self.text(selector);
        assert!(parts.iter().all(|part| text.contains(part)), "expected {parts:?} in {selector}: {text}");
    }

    /// With the mouse, which is then moved away.
    pub fn click(&mut self, selector: &str) {
        self.value(&format!("$({selector:?}).scrollIntoView({{ block: 'center' }})"));
        let at = self.value(&format!("(box => [box.x + box.width / 2, box.y + box.height / 2])($({selector:?}).getBoundingClientRect())"));
        for kind in ["mousePressed", "mouseReleased"] {
            self.call("Input.dispatchMouseEvent", json!({ "type": kind, "x": at[0], "y": at[1], "button": "left", "clickCount": 1 }));
        }
        self.call("Input.dispatchMouseEvent", json!({ "type": "mouseMoved", "x": 1, "y": 1 }));
    }

    pub fn press(&mut self, keys: &[&str]) {
        let codes = [("Tab", 9), ("Enter", 13), ("Escape", 27), ("ArrowLeft", 37), ("ArrowRight", 39)];
        for (key, code) in keys.iter().map(|key| codes.iter().find(|(known, _)| known == key).unwrap()) {
            for kind in ["keyDown", "keyUp"] {
                self.call("Input.dispatchKeyEvent", json!({ "type": kind, "key": key, "windowsVirtualKeyCode": code }));
            }
        }
    }

    pub fn drop_file(&mut self, name: &str, content: impl AsRef<[u8]>) {
        self.value("$('#progress').replaceChildren()");
        let data = json!({ "items": [], "files": [self.file(name, content)], "dragOperationsMask": 1 });
        for kind in ["dragEnter", "dragOver", "drop"] {
            self.call("Input.dispatchDragEvent", json!({ "type": kind, "x": 5, "y": 5, "data": data }));
        }
        self.wait_for("$('#progress').hasChildNodes()");
    }

    /// How many sheets of this size, in inches, the page takes. All must be landscape.
    pub fn sheets(&mut self, [width, height]: [f64; 2]) -> usize {
        let pdf = self.call("Page.printToPDF", json!({ "paperWidth": width, "paperHeight": height, "preferCSSPageSize": true }));
        let boxes =
            self.value(&format!(r"[...atob({}).matchAll(/MediaBox \[0 0 (\S+) (\S+)\]/g)].map(box => box[1] - box[2] > 0)", pdf["data"]));
        assert!(boxes.as_array().unwrap().iter().all(|is_landscape| *is_landscape == true));
        boxes.as_array().unwrap().len()
    }
}

impl Drop for Browser {
    /// It ends when its input does.
    fn drop(&mut self) {
        drop(self.child.stdin.take());
        let _ = std::io::copy(&mut self.answers, &mut std::io::sink());
        let _ = self.child.wait();
    }
}
