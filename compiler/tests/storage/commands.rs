//! What a step that makes a volume anew tells people to do, compiled.

use replank::pipeline::compile;
use replank::render::Language;
use replank::source::SourceFile;
use serde_json::Value;

use super::{DEAD_SERVER, K3S, REPLACED, application, edited, store, with};

pub const MINIO: &str = "61-recover-volumes/minio/export-minio-1";
pub const METRICS: &str = "61-recover-volumes/victoria-metrics/default-victoria-metrics";

fn files(text: &str) -> std::collections::BTreeMap<String, String> {
    let compiled = compile(&SourceFile::new("migration.yaml", text), &[Language::English, Language::Chinese]);
    compiled.unwrap_or_else(|refusal| panic!("{refusal:?}")).tree.files
}

pub fn document(text: &str) -> Value {
    serde_json::to_value(replank::render::Tree { files: files(text) }.document().unwrap()).unwrap()
}

pub fn step<'d>(document: &'d Value, id: &str) -> &'d Value {
    document["steps"].as_array().unwrap().iter().find(|step| step["id"] == id).unwrap_or_else(|| panic!("no step {id}"))
}

/// The commands of a part of a step, in order.
pub fn commands(step: &Value, part: &str) -> Vec<String> {
    step[part].as_array().unwrap().iter().map(|command| command["shell"].as_str().unwrap().to_owned()).collect()
}

/// The calls of a part of a step, one on each line.
fn calls(step: &Value, part: &str) -> String {
    crate::calls::lines(&crate::calls::commands(&step[part])).replace("workstation: ", "")
}

#[test]
fn the_claim_of_a_stateful_set_is_recreated_with_its_pod_and_nodes_are_uncordoned() {
    let document = document(DEAD_SERVER);
    let (step, claim) = (step(&document, MINIO), "onecloud-minio export-minio-1");
    assert_eq!(
        calls(step, "run"),
        format!(
            "volume_back_up {claim}
volume_recreate {claim} cloud-replacement
volume_delete_old
"
        )
    );
    assert!(calls(step, "verify").ends_with(
        "
volume_assert_uncordoned
"
    ));
    assert_eq!(
        calls(step, "rollback"),
        format!(
            "node_uncordon
volume_reset {claim}
"
        )
    );
}

#[test]
fn an_operators_deployment_goes_after_the_claim_while_the_operator_runs() {
    let document = document(DEAD_SERVER);
    let step = step(&document, METRICS);
    assert!(calls(step, "preconditions").contains(
        "volume_assert_operator onecloud onecloud-operator
"
    ));
    assert!(calls(step, "run").contains(
        "volume_recreate onecloud default-victoria-metrics cloud-replacement default-victoria-metrics
"
    ));
}

#[test]
fn the_others_are_in_use_before_and_the_application_is_whole_after() {
    let document = document(DEAD_SERVER);
    let step = step(&document, MINIO);
    assert!(calls(step, "preconditions").contains("volume_assert_in_use onecloud-minio export-minio-0 export-minio-2 export-minio-3\n"));
    let healed = step["verify"].as_array().unwrap().iter().find(|command| command["expect"] == "Healing disk .* complete").unwrap();
    assert_eq!((healed["timeoutSeconds"].as_u64(), healed["retryEverySeconds"].as_u64()), (Some(3600), Some(30)));
}

/// What lies on a machine that answers is asked about before it goes as well.
#[test]
fn an_application_is_whole_before_it_spares_a_volume() {
    let document = document(&with(K3S, &[store(2, &["vm-1", "vm-2", "vm-3"])]));
    let step = step(&document, "70-remove-nodes/vm-1.volumes/store/disk-store-0");
    assert!(commands(step, "preconditions").iter().any(|shell| shell.contains("store-is-whole")));
}

/// Declared volumes of a machine that failed are made anew after it was taken out; nobody else's are overlooked.
#[test]
fn a_machine_that_failed_leaves_although_declared_volumes_lie_on_it() {
    let document = document(&with(REPLACED, &[store(2, &["worker-1", "worker-2", "worker-3"])]));
    let asks = |id: &str| {
        commands(step(&document, id), "preconditions")
            .into_iter()
            .filter_map(|shell| Some(shell.lines().last()?.to_owned()))
            .find(|call| call.starts_with("node_assert_no_volumes "))
            .unwrap()
    };
    assert!(asks("25-recover-failed/worker-2").contains("data/disk-store-1"));
    assert!(!asks("70-remove-nodes/worker-1").contains("disk-store"));
}

#[test]
fn a_reviewer_sees_applications_volumes_and_who_must_not_fail() {
    let files = files(DEAD_SERVER);
    let review = &files["REVIEW.md"];
    assert!(review.contains("| onecloud-minio/minio | StatefulSet minio | replicated | 3 of 4 |"), "{review}");
    assert!(
        review
            .contains("| ⚠ minio 4 of 4, needs 3, single point of failure: cloud-node-3; monitor-minio 4 of 4; victoria-metrics 1 of 1 |"),
        "{review}"
    );
    assert!(files["RUNBOOK.md"].contains("minio 3/4 volumes, needs 3"));
    assert!(files["RUNBOOK.zh.md"].contains("minio 3/4 个卷可用，至少需要 3"));
}

#[test]
fn a_spec_without_storage_has_no_word_of_it() {
    let files = files(K3S);
    assert!(!files["plan.json"].contains("\"storage\"") && !files["REVIEW.md"].contains("volumes |"));
}

#[test]
fn the_plan_with_volumes_satisfies_the_schema_of_plans() {
    let validator = jsonschema::validator_for(&replank::format::schema()).unwrap();
    let document = document(DEAD_SERVER);
    let errors: Vec<String> = validator.iter_errors(&document).map(|error| error.to_string()).collect();
    assert_eq!(errors, Vec::<String>::new());
}

/// A command that speaks of every volume cannot succeed while another is still gone.
#[test]
fn the_last_of_several_lost_volumes_is_asked_whether_all_are_whole() {
    let document = document(&with(REPLACED, &[store(2, &["worker-2", "worker-2", "worker-1", "worker-3"])]));
    let asks = ["disk-store-0", "disk-store-1"].map(|claim| {
        let step = step(&document, &format!("61-recover-volumes/store/{claim}"));
        let why = step["words"]["why"].to_string().contains("recreates the last missing volume");
        (commands(step, "verify").iter().any(|shell| shell.contains("store-is-whole")), why)
    });
    assert_eq!(asks, [(false, true), (true, false)]);
}

/// The commands name the claim as it is; what is kept on the workstation is a file's name.
#[test]
fn a_long_claim_stands_in_the_commands_and_not_in_the_names_of_files() {
    let set = "prometheus-kube-prometheus-stack-prometheus";
    let claim = format!("{set}-db-{set}-0");
    let spec = with(K3S, &[application("store", "data: disposable", &["vm-1"])]);
    let document = document(&edited(&spec, &[("statefulSet: store", &format!("statefulSet: {set}")), ("disk-store-0", &claim)]));
    let run = &commands(step(&document, "70-remove-nodes/vm-1.volumes/store/pod-0"), "run")[1];
    assert!(
        run.contains(&format!(
            "
volume_recreate data {claim} "
        )),
        "{run}"
    );
    assert!(
        run.contains(
            "PLAN_STEP=70-remove-nodes/vm-1.volumes/store/pod-0
"
        ),
        "{run}"
    );
}
