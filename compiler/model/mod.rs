//! What the user meant: valid by construction.
//!
//! Responsible for: types that cannot hold nonsense, and resolving the spec into them (`resolve`).
//! Does not know: steps, tools, or files. `resolve/` alone imports `spec`.

mod access;
mod address;
mod balancer;
mod cluster;
mod endpoint;
mod etcd_process;
mod expression;
mod facts;
mod k3s;
pub mod k3s_releases;
pub mod keepalived_pod;
mod kubeadm;
mod kubean;
mod machine;
mod migration;
mod name;
mod ocboot;
mod operating_system;
mod playbook;
mod policy;
mod resolve;
mod schedule;
mod storage;
mod systemd;
mod topology;

pub use access::Access;
pub use address::{Cidr, Host, Port};
pub use balancer::{Balancer, BalancerConfiguration, BalancerProgram};
pub use cluster::{Cluster, Distribution, EtcdApi, EtcdSettings, EtcdTls, TlsFiles, VirtualIp};
pub use endpoint::{Endpoint, EndpointChange};
pub use etcd_process::{EtcdProcess, StaticPod};
pub use expression::Expression;
pub use facts::{EtcdRestarts, Facts, PodsOnControlPlanes, RoleTravel, WorkerAccess};
pub use k3s::{ConfigKeys, DataDirs, Datastore, K3s, K3sLoadBalancer, K3sVersion, Runtime};
pub use kubeadm::{Calico, Front, JoinSettings, KubeVip, Kubeadm, Monitoring};
pub use kubean::{
    Around, CountsMembers, EtcdDeployment, HookScope, Image, Import, ImportTool, KubeVersion, KubeVersionForm, Kubean, LoadBalancer,
    Offline, PlaybookHook, PlaybookMoment, Release,
};
pub use machine::{Leftovers, Machine, MachineState, NodeMetadata, OperatingSystems, Pods, Ssh, SshAddress};
pub use migration::{Acceptance, AcceptanceScope, Hook, HookAnchor, HookCommand, HookMoment, HookPlace, Migration, SpecVersion, Temporary};
pub use name::{
    AbsolutePath, ClusterName, EnvironmentName, FlagName, FlagValue, HookId, InterfaceName, Label, MachineName, MachinePath, MemberName,
    MigrationName, NameError, ObjectName, PlainWord, RouterId, SecretReference, Token, UserName,
};
pub use ocboot::{Database, HostName, ImageRepository, Ocboot, OcbootRelease, Runner, Stack};
pub use operating_system::{Family, OperatingSystem};
pub use playbook::PLAYBOOKS;
pub use policy::{EtcdJoin, Order, Policy};
pub use resolve::{is_free_etcd_flag, k3s_keys, resolve};
pub use schedule::{ChangeWindow, Schedule, Seconds};
pub use storage::{Application, Data, Operator, Owner, Volume};
pub use systemd::{Component, Dns, Flannel, Setting, SettingForm, Systemd};
pub use topology::{JoinAddress, Topology};
