//! Steps in another order: what counts as a refusal, and which steps may change places.

use replank::diag::{Code, Severity};
use replank::ir::{Action, ConfigAction, EndpointAction, EtcdAction, HostAction, NodeAction, Phase, Plan, Step};
use replank::model::{JoinAddress, Migration};
use replank::verify::judge;

/// Whether an invariant about the cluster refuses the plan. Needs, phases and standings change with any exchange, and prove nothing.
pub fn is_unsafe(migration: &Migration, plan: &Plan) -> bool {
    let is_formal = |code| matches!(code, Code::V206 | Code::V502 | Code::V503);
    judge(migration, plan).1.iter().any(|finding| finding.severity() == Severity::Error && !is_formal(finding.code))
}

/// What a step changes, with external etcd.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    Preparation,
    EtcdBackup,
    ControlPlaneBackup,
    Members,
    Servers,
    Endpoint,
    Clients,
    Nodes,
    /// Lists of the final servers and members, in the cluster.
    Publication,
    /// The units of the final members, and the comparison of their data.
    FinalMembers,
    CleanUp,
    Hook,
}

fn subject(action: &Action) -> Option<Subject> {
    Some(match action {
        Action::Host(HostAction::PrepareMachine { .. }) | Action::Endpoint(EndpointAction::VerifyVirtualIp { .. }) => Subject::Preparation,
        Action::Host(HostAction::BackUpEtcd { .. }) => Subject::EtcdBackup,
        Action::Host(HostAction::BackUpControlPlane { .. }) => Subject::ControlPlaneBackup,
        Action::Etcd(EtcdAction::AddMember { .. } | EtcdAction::RemoveMember { .. }) => Subject::Members,
        Action::Etcd(EtcdAction::RewriteUnit { .. } | EtcdAction::Verify { .. }) => Subject::FinalMembers,
        Action::Node(NodeAction::AddControlPlane { .. } | NodeAction::RepointControlPlane { .. }) => Subject::Servers,
        Action::Endpoint(_) => Subject::Endpoint,
        Action::Host(HostAction::RepointWorkstation { .. })
        | Action::Node(NodeAction::RepointWorker { .. })
        | Action::Config(ConfigAction::RepointKubeProxy { .. } | ConfigAction::RepointNetwork { .. }) => Subject::Clients,
        Action::Node(NodeAction::AddWorker { .. } | NodeAction::Remove { .. } | NodeAction::DemoteControlPlane { .. }) => Subject::Nodes,
        Action::Config(ConfigAction::PublishControlPlane { .. }) => Subject::Publication,
        Action::Host(HostAction::CleanUp { .. }) => Subject::CleanUp,
        Action::RunHook { .. } => Subject::Hook,
        _ => return None,
    })
}

/// Whether the verifier may accept the second step in the place of the first. It must refuse every pair that is not listed here.
pub fn may_commute(migration: &Migration, first: &Step, second: &Step) -> bool {
    use Subject::*;
    let Some((earlier, later)) = subject(&first.action).zip(subject(&second.action)) else { return false };
    let independent: &[Subject] = match earlier {
        Preparation => &[EtcdBackup],
        EtcdBackup => &[ControlPlaneBackup],
        ControlPlaneBackup => &[Members, Endpoint, Clients, Nodes],
        // The final members are there before the last old one has left.
        Members if second.phase == Phase::SettleControlPlane => &[Servers, Clients, Publication],
        Servers => &[Endpoint, Clients, Nodes, Publication, FinalMembers, CleanUp],
        Endpoint | Clients | Nodes => &[Clients, Nodes, Members, Publication, FinalMembers, CleanUp],
        Publication | FinalMembers => &[FinalMembers, CleanUp],
        Members | CleanUp | Hook => &[],
    };
    (earlier == later || independent.contains(&later)) && !prepares(migration, &first.action, &second.action)
}

/// The exceptions: the second action is safe only because of the first.
fn prepares(migration: &Migration, first: &Action, second: &Action) -> bool {
    let same_machine = first.machine() == second.machine();
    match (first, second) {
        (
            Action::Node(NodeAction::AddControlPlane { .. }) | Action::Endpoint(EndpointAction::StartLoadBalancer { .. }),
            Action::Endpoint(EndpointAction::StartVirtualIp { .. }),
        )
        | (Action::Node(NodeAction::Remove { .. }), Action::Host(HostAction::CleanUp { .. })) => same_machine,
        (Action::Endpoint(EndpointAction::HandOverVirtualIp { leaving }), Action::Node(NodeAction::Remove { machine, .. })) => {
            leaving.contains(machine)
        }
        (Action::Host(HostAction::RepointWorkstation { .. }), Action::Node(NodeAction::Remove { machine, .. })) => {
            migration.source.join_address.value == JoinAddress::Machine(machine.clone())
        }
        (Action::Config(ConfigAction::RepointNetwork { .. }), Action::Etcd(EtcdAction::RemoveMember { .. })) => true,
        _ => false,
    }
}
