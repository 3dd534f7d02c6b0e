//! Functions: those of the bash library, their local variables, and those that run a command in another shell.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;

use replank::format;
use replank::render::library;

use super::effects::Site;
use super::expansion::{UNKNOWN, guessed, plain};
use super::flow::End;
use super::shell::{Command, List, parse};
use super::walk::{Fact, Scope, Walk};

static BODIES: LazyLock<BTreeMap<&str, List>> = LazyLock::new(|| {
    let body = |definition| match parse(definition).pop().map(|statement| statement.command) {
        Some(Command::Function { body, .. }) => body,
        _ => panic!("expected a function definition, found {definition}"),
    };
    library::functions().iter().map(|(name, function)| (*name, body(function.definition))).collect()
});

/// The assignments of settings before the first function of a linked script.
pub fn settings_of(script: &str) -> &str {
    let lines = script.split_inclusive('\n').take_while(|line| line.starts_with("PLAN_") || library::defined_name(line).is_none());
    &script[..lines.map(str::len).sum()]
}

impl<'a> Walk<'a> {
    /// Follows a command to its end.
    pub fn of(command: &format::Command, site: &'a Site<'a>, facts: &'a [Fact], choices: &'a [bool]) -> Self {
        let scope = Scope { input: UNKNOWN.into(), ..Scope::default() };
        let (choices, status) = ((choices, 0), None);
        let (answers, calls, files, locals, printed, ended) = Default::default();
        let mut walk = Self { site, facts, answers, choices, calls, files, scope, locals, printed, status, is_reached: true, ended };
        if let Some(call) = &command.call {
            let settings = settings_of(&command.shell).split_inclusive('\n').filter(|line| !line.starts_with("declare "));
            walk.list(&parse(&settings.collect::<String>()));
            walk.on_machine(&command.on, true, |walk| walk.run(call, Vec::new()));
        } else {
            walk.on_machine(&command.on, false, |walk| walk.list(&parse(&command.shell)));
        }
        walk
    }

    /// A new shell has the settings, and the variables that `assert_host` sets. The connection may fail, unless a fact has applied there.
    pub fn on_machine(&mut self, name: &str, is_strict: bool, follow: impl FnOnce(&mut Self)) {
        let address = self.site.plan.machines.get(name).map(|machine| machine.address.as_str());
        let on = if address.is_some() || name == "workstation" { name } else { UNKNOWN };
        let answers = self.answers;
        self.printed_by(|walk| {
            Rc::make_mut(&mut walk.scope.variables).retain(|name, _| name.starts_with("PLAN_"));
            walk.set("THIS_HOST", on.to_owned());
            walk.set("THIS_ADDRESS", address.unwrap_or(UNKNOWN).to_owned());
            (walk.scope.on, walk.scope.is_strict, walk.scope.is_tested) = (on.into(), is_strict, false);
            follow(walk);
        });
        self.status = self.status.filter(|succeeds| !succeeds || self.answers > answers);
    }

    /// `on_machine` and `on_machines` are read like any other function: they end in `into_machine`.
    pub fn run(&mut self, words: &[String], writes: Vec<String>) {
        let Some((name, arguments)) = words.split_first() else { return self.redirected(":", &[], writes) };
        let own = self.scope.functions.get(name).cloned();
        let Some(body) = own.as_deref().or_else(|| BODIES.get(name.as_str())) else { return self.program(words, writes) };
        self.redirected("{}", arguments, writes);
        match name.as_str() {
            _ if self.is_answered(words) => {}
            "into_machine" => self.on_machine(&plain(&arguments[0]), true, |walk| walk.run(&arguments[1..], Vec::new())),
            // Their own files are temporary ones of run.sh. `waves::library` tests them.
            "coalesce" => self.run(arguments, Vec::new()),
            "remembered" => self.run(&arguments[2..], Vec::new()),
            "turn_is_needed" => self.status = Some(false),
            // Its command calls `kube_at` again, which the branch without a turn covers.
            "in_turn" => {}
            "link_call" if arguments[0] == "workstation" => self.printed_by(|walk| walk.printed = library::call_line(&arguments[1..])),
            // k3s has the units and the directory of its install script here. `check::own_units` tests the others.
            "k3s_unit" => self.printed_by(|walk| walk.printed = format!("{}\n", arguments.first().map_or("k3s", String::as_str))),
            "k3s_unit_file" => self.printed_by(|walk| walk.printed = format!("/etc/systemd/system/{}.service\n", arguments[0])),
            "k3s_running_setting" if arguments[1].starts_with("data-dir") => {
                self.printed_by(|walk| walk.printed = "/var/lib/rancher/k3s\n".into())
            }
            // These are taken by their effect. The cases in `faults` run them with real mounts and links.
            "delete_tree" => self.program(&[&["rm".into(), "-rf".into()], arguments].concat(), Vec::new()),
            "unpack_archive" => self.program(&["tar", "-C", "/", "-xzpf", &arguments[0]].map(String::from), Vec::new()),
            "control_plane_unpack_backup" => self.program(&["tar", "-C", "/", "-xzpf", "-"].map(String::from), Vec::new()),
            "staged_path" => self.printed_by(|walk| walk.printed = format!("{}.replank-new\n", arguments[0])),
            "add_file" => self.program(&["cp", "-n", &arguments[0], &arguments[1]].map(String::from), Vec::new()),
            "control_plane_unpack_keys" => self.list(&parse("tar -C \"$PLAN_KUBEADM_PKI\" --no-same-owner -xpf -")),
            // It appends a line.
            "replace_file" if arguments[1..].starts_with(&["awk".into(), "1".into()]) => self.status = None,
            "replace_file" => {
                let new = format!("{}.replank-new", arguments[0]);
                self.program(&["cp".into(), "-a".into(), arguments[0].clone(), new.clone()], Vec::new());
                self.subshell(|walk| walk.run(&arguments[1..], Vec::new()));
                self.program(&["mv".into(), "-f".into(), new, arguments[0].clone()], Vec::new());
            }
            "deletion_assert_safe" | "kubelet_unmount_volumes" | "cluster_assert_identity" | "machine_adopt" => self.status = None,
            // These only read, and have too many paths to follow.
            "model_select"
            | "configuration_facts"
            | "recipe_files"
            | "machine_adapt"
            | "services_survey"
            | "services_lost"
            | "node_isolation"
            | "pods_list"
            | "kubelet_further_flags"
            | "daemon_named_files"
            | "balancer_read" => {
                self.printed_by(|walk| walk.printed = UNKNOWN.into());
                self.status = None;
            }
            // No role needs this process of kube-vip, which the kubelet starts again, or an address that it has left. `check::services` tests both.
            "kube_vip_terminate" | "services_delete_addresses" => self.status = None,
            // It ends the API server whose manifest the same command has removed.
            "control_plane_end_watches" => self.status = None,
            // An agent that has joined uses its certificate, and the same command writes a new token. `check::models` tests it.
            "k3s_delete_bootstrap_token" => self.status = None,
            // Only that of a deleted node, which gets a new one at its start. `check::models` tests it.
            "k3s_delete_refused_certificate" => self.status = None,
            "k3s_kill_containers" => self.program(&["crictl".into(), "rmp".into()], Vec::new()),
            "k3s_mounts" => self.printed_by(|walk| walk.printed = guessed("/run/k3s/pod") + "\n"),
            "for_each_machine" => {
                let rows = self.file(&arguments[0]).unwrap_or_else(|| UNKNOWN.into());
                for name in rows.lines().filter(|row| !row.starts_with('#')).filter_map(|row| row.split(' ').next()) {
                    self.printed_by(|walk| walk.run(&[&[arguments[1].clone(), name.to_owned()], &arguments[2..]].concat(), Vec::new()));
                }
                self.status = None;
            }
            // A function that calls itself, as for the files that a file names, has no other commands then.
            "keepalived_with_includes" if self.scope.function.as_ref() == Some(name) => self.status = None,
            _ => {
                let outer = self.scope.function.replace(name.clone());
                self.catch(End::Return, |walk| walk.function(body, arguments));
                self.scope.function = outer;
            }
        }
    }

    fn function(&mut self, body: &List, arguments: &[String]) {
        let (outer, locals) = (std::mem::replace(&mut self.scope.arguments, arguments.into()), self.locals.len());
        self.list(body);
        for (name, hidden) in self.locals.split_off(locals).into_iter().rev() {
            match hidden {
                Some(value) => self.set(&name, value),
                None => _ = Rc::make_mut(&mut self.scope.variables).remove(&name),
            }
        }
        self.scope.arguments = outer;
    }
}
