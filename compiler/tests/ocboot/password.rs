//! The database's password: in no file and on no command line of a plan, and on disk for the length of one run.
//!
//! The command that runs ocboot is run here with an ocboot that is none, in a directory of its own.

use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output};

use super::spec::{SPEC, compiled, joining};
use crate::calls::script;
use crate::confined::Confined;

/// Holds what a shell and sed would take for something else, and YAML where it is not quoted with care.
const PASSWORD: &str = "0ne'C1oud#DB&$(id)";

/// How ocboot writes it into the OnecloudCluster: up to master-v3.11.10-0, and later.
const MANIFESTS: [&str; 2] = ["    password: {{ db_password }}\n", "    password: \"{{ db_password }}\"\n"];

/// What stands in for ocboot: keeps what it was given, says how the file may be read, and leaves its inventory behind.
const OCBOOT: &str = r#"[ "$1 $2" = 'run.py virt' ]
stat -c %a "$3" > mode
cp "$3" given.yaml
cp "$3" host_inventory.yml
exit "${FAILS:-0}"
"#;

/// Answers for the cluster: its pools, as `$POOLS` has them.
const KUBECTL: &str = r#"case "$*" in *'get ippools'*) echo "${POOLS:-10.40.0.0/16 Never <none>}" ;; *) exit 1 ;; esac"#;

const CLOUD: &str = "onecloud/roles/primary-master-node/setup_cloud/templates/onecloud-manifests.yaml.j2";

struct Site(tempfile::TempDir);

impl Site {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let calico = folder.path().join("onecloud/roles/primary-master-node/setup_k3s/templates");
        std::fs::create_dir_all(&calico).unwrap();
        std::fs::write(calico.join("calico.yaml.j2"), super::routes::BY_WORD).unwrap();
        std::fs::create_dir(folder.path().join("bin")).unwrap();
        std::fs::create_dir_all(folder.path().join(CLOUD).parent().unwrap()).unwrap();
        std::fs::write(folder.path().join(CLOUD), MANIFESTS[0]).unwrap();
        // Nobody is asked by ssh: what would be done there is noted.
        let ssh = r#"echo "${*: -2:1} $(sed -z q | tr -d '\0' | tail -n 1 | cut -d "'" -f 4)" >> "$(dirname "$0")/../asked""#;
        for (program, script) in [("ocboot.sh", OCBOOT), ("bin/kubectl", KUBECTL), ("bin/ssh", ssh)] {
            let program = folder.path().join(program);
            std::fs::write(&program, format!("#!/bin/bash\nset -eu\n{script}\n")).unwrap();
            std::fs::set_permissions(&program, std::fs::Permissions::from_mode(0o755)).unwrap();
        }
        std::fs::write(folder.path().join("password"), format!("{PASSWORD}\n")).unwrap();
        Self(folder)
    }

    fn path(&self) -> &Path {
        self.0.path()
    }

    /// The plan's own command, of a spec whose ocboot lies here and is run by the workstation.
    fn run(&self, environment: &[(&str, &str)]) -> Output {
        let here = self.path().display().to_string();
        let text = SPEC.replace("/opt/ocboot", &here).replace("/root/.database-password", &format!("{here}/password"));
        let plan = compiled(&text);
        let file = plan.tree.files.iter().find(|(path, _)| path.ends_with("/ocboot.yaml")).unwrap();
        std::fs::write(self.path().join("replank.yaml"), file.1).unwrap();
        let shell = script(&joining(&plan).run, "workstation", "ocboot_run");
        let search = format!("{here}/bin:{}", std::env::var("PATH").unwrap());
        Command::new("bash").arg("-c").arg(shell).env("PATH", search).envs(environment.iter().copied()).confined_output()
    }

    /// Neither here nor on the primary, where ocboot writes it into what it applies.
    fn is_clean(&self) -> bool {
        let left = ["replank-with-password.yaml", "replank.password", "host_inventory.yml"];
        let asked = std::fs::read_to_string(self.path().join("asked")).unwrap_or_default();
        let is_forgotten = asked.contains("root@192.168.0.244 rm -f /tmp/onecloud-manifests.yaml");
        is_forgotten && !left.iter().any(|file| self.path().join(file).exists())
    }
}

#[test]
fn ocboot_is_given_the_password_as_it_is_and_nobody_else_is() {
    let site = Site::new();
    let done = site.run(&[]);
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    let given: serde_yaml::Value = serde_yaml::from_str(&std::fs::read_to_string(site.path().join("given.yaml")).unwrap()).unwrap();
    assert_eq!(given["primary_master_node"]["db_password"].as_str(), Some(PASSWORD));
    assert_eq!(given["primary_master_node"]["db_port"].as_str(), Some("3306"));
    assert_eq!(given["primary_master_node"]["enable_ipip"].as_bool(), Some(true));
    assert_eq!(std::fs::read_to_string(site.path().join("mode")).unwrap(), "600\n");
    let said = [done.stdout, done.stderr].concat();
    assert!(!String::from_utf8_lossy(&said).contains("C1oud"));
    assert!(site.is_clean());
}

#[test]
fn the_copy_goes_also_where_ocboot_fails() {
    let site = Site::new();
    let done = site.run(&[("FAILS", "3")]);
    assert!(!done.status.success() && String::from_utf8_lossy(&done.stderr).contains("found exit status 3"), "{done:?}");
    assert!(site.path().join("given.yaml").exists() && site.is_clean());
}

/// It would be an outage: every service of Cloudpods asks the database with what stands there.
#[test]
fn a_password_that_ocboot_would_write_as_another_stops_the_run() {
    let site = Site::new();
    for (password, unquoted, quoted) in [
        ("Pa55:word-1_#x'\"", true, false),
        ("back\\slash", true, false),
        ("a #b", false, true),
        ("a: b", false, true),
        ("#ab", false, true),
        ("'ab'", false, true),
        ("123456", false, true),
        ("1e5", false, true),
        ("Yes", false, true),
        ("0neC1oudDB", true, true),
    ] {
        for (manifest, survives) in MANIFESTS.into_iter().zip([unquoted, quoted]) {
            std::fs::write(site.path().join(CLOUD), manifest).unwrap();
            std::fs::write(site.path().join("password"), password).unwrap();
            let _ = std::fs::remove_file(site.path().join("given.yaml"));
            let done = site.run(&[]);
            assert_eq!((done.status.success(), site.path().join("given.yaml").exists()), (survives, survives), "{password} {manifest}");
            assert!(!String::from_utf8_lossy(&done.stderr).contains(password), "{password} is shown");
        }
    }
}

/// Told `enable_ipip: false`, ocboot would end BGP under a cluster whose routes it spreads; told `true`, VXLAN under one that uses it.
#[test]
fn ocboot_is_told_how_pods_reach_each_other() {
    for (pools, ipip) in [("10.40.0.0/16 Always <none>", false), ("10.40.0.0/16 Never false\nfd00::/48 Always <none>", true)] {
        let site = Site::new();
        let done = site.run(&[("POOLS", pools)]);
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
        let given = std::fs::read_to_string(site.path().join("given.yaml")).unwrap();
        assert!(given.contains(&format!("\n  enable_ipip: {ipip}\n")), "{pools}: {given}");
    }
    let site = Site::new();
    let done = site.run(&[("POOLS", "10.40.0.0/16 Always <none>\n10.41.0.0/16 Never <none>")]);
    assert!(!done.status.success() && !site.path().join("given.yaml").exists() && site.is_clean());
}

#[test]
fn no_file_and_no_command_of_a_plan_holds_a_password() {
    let plan = compiled(SPEC);
    for (path, text) in &plan.tree.files {
        for line in text.lines().filter(|line| line.contains("db_password")) {
            assert!(line.contains("REPLANK_DATABASE_PASSWORD"), "{path}: {line}");
        }
        assert!(!text.contains("get oc ") && !text.contains("| grep mysql"), "{path}: prints what nobody should see");
    }
}
