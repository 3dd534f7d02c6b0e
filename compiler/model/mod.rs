//! What the user meant: valid by construction.
//!
//! Responsible for: types that cannot hold nonsense, and resolving the spec into them (`resolve`).
//! Does not know: steps, tools, or files. `resolve/` alone imports `spec`.

mod access;
mod address;
mod architecture;
mod balancer;
mod cluster;
mod deprecated;
mod endpoint;
mod etcd_process;
mod expression;
mod host_name;
mod image;
mod inheritance;
mod local_volume;
mod machine;
mod migration;
mod name;
mod operating_system;
mod policy;
mod release;
pub mod resolve;
mod schedule;
mod storage;
mod topology;

pub use access::Access;
pub use address::{Cidr, Host, Port};
pub use architecture::{
    ApiAccess, Architecture, Datastore, EndpointProvider, EtcdClients, EtcdRestarts, GivenPriorities, Installer, Membership,
    PodsOnControlPlanes, UnknownRelease, WorkerAccess,
};
pub use balancer::{Balancer, BalancerConfiguration, BalancerProgram};
pub use cluster::{Cluster, EtcdApi, EtcdSettings, EtcdTls, TlsFiles, VirtualIp};
pub use deprecated::*;
pub use endpoint::{Endpoint, EndpointChange};
pub use etcd_process::{EtcdProcess, StaticPod};
pub use expression::Expression;
pub use host_name::HostName;
pub use image::Image;
pub(crate) use local_volume::LocalVolume;
pub use machine::{CriSocket, Leftovers, Machine, MachineState, NodeMetadata, OperatingSystems, Pods, Ssh, SshAddress};
pub use migration::{Acceptance, AcceptanceScope, Hook, HookAnchor, HookCommand, HookMoment, HookPlace, Migration, SpecVersion, Temporary};
pub use name::{
    AbsolutePath, ClusterName, EnvironmentName, FlagName, FlagValue, HookId, InterfaceName, Label, MachineName, MachinePath, MemberName,
    MigrationName, NameError, ObjectName, PlainWord, RouterId, SecretReference, Token, UserName,
};
pub use operating_system::{Family, OperatingSystem};
pub use policy::{EtcdJoin, Order, Policy};
pub use release::Release;
pub use resolve::is_free_etcd_flag;
pub use schedule::{ChangeWindow, Schedule, Seconds};
pub use storage::{Application, Data, Operator, Owner, Volume};
pub(crate) use topology::InPlace;
pub use topology::{JoinAddress, Topology};
