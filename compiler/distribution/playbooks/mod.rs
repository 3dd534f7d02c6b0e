//! What kubespray's playbooks need and do, for the distributions that run them: `kubean` and `kubespray`.

pub mod installation;
pub mod resolve;
pub mod steps;
