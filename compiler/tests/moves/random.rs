//! Random mixes of all changes: each gets a plan that reaches its target, and can be continued or says why not.

use proptest::prelude::*;
use proptest::sample::select;
use serde_json::json;

use super::{BALANCER, Spec};

#[derive(Debug, Clone, Copy, PartialEq)]
enum Fate {
    Stays,
    Moves,
    IsReinstalledAndMoves,
    ChangesRole,
    ChangesRoleAndMoves,
    IsReplaced,
    HandsOver,
}

const FATES: [Fate; 10] = {
    use Fate::{ChangesRole, ChangesRoleAndMoves, HandsOver, IsReinstalledAndMoves, IsReplaced, Moves, Stays};
    [Stays, Stays, Stays, Moves, Moves, IsReinstalledAndMoves, ChangesRole, ChangesRoleAndMoves, IsReplaced, HandsOver]
};

/// The machine that replaces each of `abcvw`.
fn next(letter: char) -> char {
    "abcvw".find(letter).and_then(|at| "defxy".chars().nth(at)).unwrap()
}

/// The worker `u` always stays, so that pods have room. So does the role of `a`.
fn spec(kind: usize, servers: &str, fates: [Fate; 5]) -> Spec {
    let machines = "abcvw".chars().zip(fates).filter(|(letter, _)| servers.contains(*letter) || *letter > 'c');
    let changes_role = |fate| matches!(fate, Fate::ChangesRole | Fate::ChangesRoleAndMoves);
    let machines: Vec<_> =
        machines.map(|(letter, fate)| (letter, if letter == 'a' && changes_role(fate) { Fate::Stays } else { fate })).collect();
    let role = |is_server: bool| -> String {
        let own = machines.iter().filter(|(letter, fate)| (servers.contains(*letter) != changes_role(*fate)) == is_server);
        own.map(|(letter, fate)| if matches!(fate, Fate::IsReplaced | Fate::HandsOver) { next(*letter) } else { *letter }).collect()
    };
    let (source, target) = (format!("{servers}/uvw"), format!("{}/u{}", role(true), role(false)));
    let spec = match kind {
        0 => Spec::kubeadm(BALANCER, &source, &target),
        1 => Spec::kubeadm(Some("10.40.0.11:6443"), &source, &target),
        2 if servers.len() == 1 => Spec::k3s("sqlite", &source, &target),
        // kubespray needs an odd number of etcd members.
        3 | 4 if servers.len() == 3 && role(true).len() % 2 == 1 => Spec::kubean(["kubeadm", "host"][kind - 3], &source, &target),
        _ => Spec::k3s("embedded", &source, &target),
    };
    let spec = if servers.len() == 1 && !matches!(machines[0].1, Fate::Stays | Fate::IsReplaced) { spec.with_spare() } else { spec };
    machines.into_iter().fold(spec, |spec, (letter, fate)| match fate {
        Fate::Stays | Fate::ChangesRole | Fate::IsReplaced => spec,
        Fate::Moves | Fate::ChangesRoleAndMoves => spec.moving(&letter.to_string()),
        Fate::IsReinstalledAndMoves => {
            spec.moving(&letter.to_string()).with(&format!("machines/m-{letter}/os"), json!({"source": "debian-12", "target": "debian-13"}))
        }
        Fate::HandsOver => spec.succeeding(next(letter), letter),
    })
}

fn random() -> impl Strategy<Value = Spec> {
    let fates = proptest::array::uniform5(select(&FATES[..]));
    (0..6_usize, select(&["a", "abc"][..]), fates).prop_map(|(kind, servers, fates)| spec(kind, servers, fates))
}

proptest! {
    #![proptest_config(crate::properties::cases(200))]

    #[test]
    fn every_mix_has_a_plan(mut spec in random()) {
        prop_assert!(crate::removals::judged(&mut spec.0).is_some(), "{}\n{}", spec.codes(), spec.text());
    }
}

proptest! {
    #![proptest_config(crate::properties::cases(8))]

    #[test]
    fn every_mix_compiles_and_can_be_continued(spec in random()) {
        super::assert_can_be_continued(&spec.accepting().text());
    }
}
