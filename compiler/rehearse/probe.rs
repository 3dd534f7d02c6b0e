//! Asks from beside the hosts, with curl, who answers at this moment. Does not know who should.

use std::time::{Duration, Instant};

use super::finding::Result;
use super::gaps::rounded;
use super::stage::Stage;
use super::together;

/// An address that does not answer must not use up a wait.
const ONE_TRY_SECONDS: &str = "2";

/// The key `replank-rehearsal-probe`, in base64 (etcd, "gRPC gateway").
const WRITE: &str = r#"{"key": "cmVwbGFuay1yZWhlYXJzYWwtcHJvYmU="}"#;

/// With the option that lets it pass where anonymous requests are refused (`stand_ins/api_server/routes.py`).
pub const READYZ: &str = "/readyz?of-the-rehearsal";

#[derive(Debug, Clone, Copy)]
pub enum Question {
    /// To an API server, whose certificate is verified.
    IsReady,
    /// To a member of etcd.
    TakesAWrite,
}

/// Those of the servers that answer well. All are asked at once.
pub fn answering(stage: &Stage<'_>, question: Question, urls: &[String]) -> Result<Vec<String>> {
    let authority = stage.api_authority();
    let (path, mut words) = match (question, &authority) {
        (Question::IsReady, Some(authority)) => (READYZ, vec!["--cacert", authority]),
        // An API server without TLS may be of an age without /readyz.
        (Question::IsReady, None) => ("/healthz", Vec::new()),
        (Question::TakesAWrite, _) => {
            ("/v3/kv/put", vec!["--cacert", "ca.crt", "--cert", "observer.crt", "--key", "observer.key", "--data", WRITE])
        }
    };
    let asked: Vec<String> = urls.iter().map(|url| format!("{url}{path}")).collect();
    words.extend(["--silent", "--globoff", "--noproxy", "*", "--parallel", "--parallel-immediate", "--max-time", ONE_TRY_SECONDS]);
    words.extend(["--write-out", "%{http_code} %{url_effective}\n"]);
    words.extend(asked.iter().flat_map(|url| ["--output", "/dev/null", url]));
    let said = stage.world.observe("curl", &words)?.stdout;
    Ok(urls.iter().filter(|url| said.contains(&format!("200 {url}{path}\n"))).cloned().collect())
}

/// Seconds until any of the servers answers well; none where nobody does in time. None of them waits for another.
pub fn first_answer(stage: &Stage<'_>, question: Question, urls: &[String], patience: Duration) -> Result<Option<f64>> {
    let (began, answered) = (Instant::now(), std::sync::OnceLock::new());
    together::each(urls.chunks(1), |url| {
        while answered.get().is_none() && began.elapsed() < patience {
            if answering(stage, question, url)?.is_empty() {
                std::thread::sleep(Duration::from_millis(300));
            } else {
                answered.get_or_init(|| rounded(began.elapsed().as_secs_f64()));
            }
        }
        Ok(())
    })?;
    Ok(answered.into_inner())
}
