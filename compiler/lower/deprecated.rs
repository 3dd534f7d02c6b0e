//! Names that `lower` had in earlier releases (`docs/reference/library.md`).

use super::artifact::ArtifactKind;
use crate::model::BalancerProgram;

#[allow(non_upper_case_globals, reason = "it was a variant")]
impl ArtifactKind {
    #[deprecated(note = "use `ArtifactKind::BalancerConf`")]
    pub const NginxConf: Self = Self::BalancerConf(BalancerProgram::NGINX.artifact_kind);
}
