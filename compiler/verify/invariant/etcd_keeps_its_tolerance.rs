//! etcd keeps quorum at every moment, and more than quorum as the policy asks for.
//!
//! Running voters are counted against the quorum of all registered ones: a voter that is registered and not started counts as
//! down. etcd's own check before `member add` is no safety net; since 3.5.30 it lets a second unstarted voter in.

use crate::diag::{Code, Diagnostic};
use crate::ir::{Action, EtcdAction, NodeAction};
use crate::model::{EtcdApi, EtcdJoin, MachineName, Order};
use crate::source::Place;
use crate::verify::acceptance::risk_name;
use crate::verify::scene::{Moment, Report, Scene};

pub fn check(scene: &Scene<'_>, report: &mut Report) {
    let etcd = &scene.state.etcd;
    let tolerance = etcd.tolerance();
    if tolerance >= scene.baseline.etcd_floor.max(0) {
        return;
    }
    if let Some(second) = starting_second(scene) {
        return wait_for(scene, second, report);
    }
    if let Some(server) = restarting_server(scene) {
        return wait_for_restart(scene, server, report);
    }
    let (live, voters, quorum) = (etcd.live_count(), etcd.voter_count(), etcd.quorum());
    let needed = scene.migration.policy.minimum_etcd_tolerance.value;
    let text = format!("{live} of {voters} voters live, quorum {quorum}, tolerance {tolerance}; policy needs {needed}{}", scene.aside());
    let code = if tolerance < 0 { Code::V201 } else { Code::V202 };
    let why = "Quorum is more than half of all registered voters, and one that is registered and not started counts as down.";
    let chinese = format!(
        "{voters} 个投票成员中 {live} 个在线，法定人数 {quorum}，可容忍故障数 {tolerance}；policy 要求至少 {needed}{}",
        scene.aside_in_chinese()
    );
    let (place, words) = policy(scene);
    let finding = advise(scene, scene.finding(code, text).chinese(chinese).related(place.span, words).why(why));
    report.ranked(scene, "etcd", tolerance, lower(scene, code, finding));
}

/// The voter that an installer adds to a single member, while it is registered and has not started.
fn starting_second<'s>(scene: &Scene<'s>) -> Option<&'s MachineName> {
    let etcd = &scene.state.etcd;
    let has_no_choice = scene.migration.architecture().has_inventory() || scene.migration.architecture().control_planes_use_endpoint();
    let is_starting = scene.moment != Moment::Before && etcd.voter_count() == 2 && etcd.live_count() == 1;
    match &scene.step.action {
        Action::Node(NodeAction::Join { machine, join: EtcdJoin::Voter, .. }) if is_starting && has_no_choice => Some(machine),
        _ => None,
    }
}

/// The server that restarts with its member, where etcd has too few members to do without it. No other member is down.
fn restarting_server<'s>(scene: &Scene<'s>) -> Option<&'s MachineName> {
    let (etcd, Action::Node(NodeAction::RepointControlPlane { machine, .. })) = (&scene.state.etcd, &scene.step.action) else {
        return None;
    };
    let is_the_only_one_down =
        matches!(scene.moment, Moment::Inside(_)) && etcd.voters().all(|name| etcd.is_live_voter(name) != (name == machine));
    (is_the_only_one_down && scene.migration.architecture().restart_would_lose_quorum(etcd.voter_count())).then_some(machine)
}

fn wait_for_restart(scene: &Scene<'_>, server: &MachineName, report: &mut Report) {
    let text = format!("expected etcd to keep quorum while {server} restarts; with fewer than three members it has none until then");
    let chinese = format!("{server} 重启期间 etcd 停止服务：成员少于三个时，在其重新启动之前无法达到法定人数");
    let help = "Do it during a maintenance window, or first add servers until there are three, with another plan.";
    report.at(scene, "a member restarts", scene.finding(Code::V211, text).chinese(chinese).help(help));
}

/// This loss of quorum ends by itself too: it is a risk like a restart, and the step says what to do when it does not end.
fn wait_for(scene: &Scene<'_>, second: &MachineName, report: &mut Report) {
    let text = format!(
        "expected etcd to keep quorum while {second} joins; with two voters both must run, and it has no quorum until {second} has started"
    );
    let chinese = format!("{second} 加入期间 etcd 停止服务：有两个投票成员时二者都须运行，在 {second} 启动之前无法达到法定人数");
    let why = "The API does not respond during that time. If the second member never starts, the first has to be restored by hand as a \
               cluster of one member.";
    let help = "Do it during a maintenance window. It cannot be avoided while members join as voters, which the release and the way in \
                which etcd is deployed decide.";
    report.at(scene, "the second member starts", scene.finding(Code::V211, text).chinese(chinese).why(why).help(help));
}

/// Where the policy stands, and what is said of that place: who wrote none has the default.
fn policy<'s>(scene: &Scene<'s>) -> (&'s Place, String) {
    let policy = &scene.migration.policy.minimum_etcd_tolerance;
    let is_written = policy.place.pointer.ends_with("/minimumEtcdTolerance");
    let words =
        if is_written { "the policy".to_owned() } else { format!("`minimumEtcdTolerance` is not set: the default is {}", policy.value) };
    (&policy.place, words)
}

/// The smallest change that would help, by what the step does.
fn advise(scene: &Scene<'_>, finding: Diagnostic) -> Diagnostic {
    let action = &scene.step.action;
    if scene.index == 0 && scene.moment != Moment::Before && scene.state.etcd.tolerance() < 0 {
        return finding.help("etcd has no quorum before the first step. If a plan has begun, run `bash run.sh recover` there. If quorum is restored already, \
             list the members that remain as `source.etcd`.");
    }
    let joins_as_voter = matches!(action, Action::Node(NodeAction::Join { join: EtcdJoin::Voter, .. }));
    if joins_as_voter && scene.state.etcd.tolerance() < 0 {
        return finding.help(
            "With this release members join as voters, and a new one that has not started costs etcd its quorum. Make sure that every \
             registered member is running before the next one joins.",
        );
    }
    if let Some(few) = ends_with_too_few(scene) {
        return finding.help(format!(
            "The target has {few}: etcd of that size does not tolerate more failures, even with temporary machines. Add members to the \
             target if it must tolerate a failure."
        ));
    }
    if is_rebuilt_in_place(scene) && scene.migration.source.etcd.len() > 1 {
        return finding.help_copy(HELPERS, helpers(scene));
    }
    if joins_as_voter {
        return finding.help("It lasts until the new member has started. No order of steps avoids it while members join as voters.");
    }
    if matches!(action, Action::Etcd(EtcdAction::RewriteUnit { .. })) {
        return finding.help(
            "It lasts a few seconds for each restart. Members restart one at a time, and each is checked before the \
                             next one.",
        );
    }
    let adds_a_voter = matches!(action, Action::Etcd(EtcdAction::AddMember { join: EtcdJoin::Voter, .. }));
    if adds_a_voter && scene.migration.cluster.etcd.api == EtcdApi::V2 {
        finding.help("It lasts until the new member has started: the v2 API has no learners, and no order of steps avoids it.")
    } else if adds_a_voter {
        finding.help_copy("Let members join as learners, which do not count for quorum", "etcd: {join: learner}")
    } else if matches!(action, Action::Etcd(EtcdAction::RemoveMember { .. })) && scene.migration.policy.order.value == Order::RemoveThenAdd
    {
        finding.help_copy("Add each member before the one that it replaces is removed", "order: addThenRemove")
    } else if scene.migration.architecture().has_stacked_etcd() {
        finding.help_copy(HELPERS, helpers(scene))
    } else {
        finding.help("Add one more etcd member before this step, at least for the duration of the migration.")
    }
}

/// The number of members at the end, where the policy asks for more than so many can bear.
fn ends_with_too_few(scene: &Scene<'_>) -> Option<String> {
    let members = scene.migration.target.etcd.len();
    let bears = u32::try_from(members.saturating_sub(1) / 2).unwrap_or(u32::MAX);
    let is_more = scene.migration.policy.minimum_etcd_tolerance.value > bears;
    is_more.then(|| if members == 1 { "one member".to_owned() } else { format!("{members} members") })
}

/// A member that is rebuilt leaves before it comes back: only further members help.
fn is_rebuilt_in_place(scene: &Scene<'_>) -> bool {
    let migration = scene.migration;
    let is_away = |machine: &MachineName| migration.is_rebuilt(machine) || migration.successor(machine).is_some();
    let rebuilt = |machine: &MachineName| is_away(machine) && migration.source.is_etcd_member(machine);
    scene.step.action.machine().is_some_and(rebuilt) && scene.migration.temporary.etcd.is_empty()
}

const HELPERS: &str = "Add two temporary machines for the duration of the migration, so that one member can leave and come back";

/// The lines of the spec for two machines that help out. Where control planes carry the members, they are control planes.
fn helpers(scene: &Scene<'_>) -> String {
    let migration = scene.migration;
    let names = ["helper-1", "helper-2"];
    let machines = names.map(|name| format!("  {name}: {{address: ...}}")).join("\n");
    let listed = names.join(", ");
    let carried = migration.architecture().has_stacked_etcd();
    let control_plane = if carried { format!("\n  controlPlane: [{listed}]") } else { String::new() };
    // The first of them is a fourth voter, which has to start before it is of use.
    let phase = if carried { "40-add-control-plane" } else { "30-grow-etcd" };
    let first = match migration.policy.etcd_join.value {
        EtcdJoin::Learner => String::new(),
        EtcdJoin::Voter => format!("\naccept:\n  - {{risk: etcd-no-tolerance, at: {phase}/helper-1, reason: \"...\"}}"),
    };
    format!("machines:\n{machines}\ntemporary:{control_plane}\n  etcd: [{listed}]{first}")
}

/// A lost quorum can be neither accepted nor allowed.
fn lower(scene: &Scene<'_>, code: Code, finding: Diagnostic) -> Diagnostic {
    if risk_name(code).is_none() {
        return finding;
    }
    let tolerance = scene.state.etcd.tolerance();
    finding.help_copy("Or require less", format!("minimumEtcdTolerance: {tolerance}"))
}
