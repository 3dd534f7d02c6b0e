"""The kinds of objects that the API server has: their names in requests, and where they are kept."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Optional


@dataclass(frozen=True)
class Kind:
    name: str
    plural: str
    group: str = ""
    version: str = "v1"
    short: tuple[str, ...] = ()
    is_namespaced: bool = True
    # Below /registry, where it is not the plural (kubernetes/kubernetes, pkg/registry/core/node/strategy.go and its neighbours).
    kept_as: str = ""

    @property
    def api_version(self) -> str:
        return f"{self.group}/{self.version}" if self.group else self.version

    def prefix(self, namespace: Optional[str] = None) -> str:
        """Of the keys of all objects, or of those in one namespace."""
        # Objects of a CustomResourceDefinition lie below their group.
        own = self.kept_as or (f"{self.group}/{self.plural}" if "." in self.group and not self.group.endswith(".k8s.io") else self.plural)
        return f"/registry/{own}/" + (f"{namespace}/" if namespace and self.is_namespaced else "")

    def key(self, namespace: Optional[str], name: str) -> str:
        return self.prefix(namespace) + name


KINDS = (
    Kind("Node", "nodes", short=("no",), is_namespaced=False, kept_as="minions"),
    Kind("Namespace", "namespaces", short=("ns",), is_namespaced=False),
    Kind("PersistentVolume", "persistentvolumes", short=("pv",), is_namespaced=False),
    Kind("Pod", "pods", short=("po",)),
    Kind("ConfigMap", "configmaps", short=("cm",)),
    Kind("Secret", "secrets"),
    Kind("Event", "events", short=("ev",)),
    Kind("Service", "services", short=("svc",), kept_as="services/specs"),
    Kind("Endpoints", "endpoints", short=("ep",), kept_as="services/endpoints"),
    Kind("PersistentVolumeClaim", "persistentvolumeclaims", short=("pvc",)),
    Kind("ReplicationController", "replicationcontrollers", short=("rc",), kept_as="controllers"),
    Kind("Deployment", "deployments", "apps", short=("deploy",)),
    Kind("DaemonSet", "daemonsets", "apps", short=("ds",)),
    Kind("StatefulSet", "statefulsets", "apps", short=("sts",)),
    Kind("ReplicaSet", "replicasets", "apps", short=("rs",)),
    Kind("Job", "jobs", "batch"),
    Kind("CronJob", "cronjobs", "batch", short=("cj",)),
    Kind("CertificateSigningRequest", "certificatesigningrequests", "certificates.k8s.io", short=("csr",), is_namespaced=False),
    Kind("CustomResourceDefinition", "customresourcedefinitions", "apiextensions.k8s.io", short=("crd", "crds"), is_namespaced=False),
    Kind("Lease", "leases", "coordination.k8s.io"),
    Kind("PodDisruptionBudget", "poddisruptionbudgets", "policy", short=("pdb",)),
    Kind("ValidatingWebhookConfiguration", "validatingwebhookconfigurations", "admissionregistration.k8s.io", is_namespaced=False),
    Kind("MutatingWebhookConfiguration", "mutatingwebhookconfigurations", "admissionregistration.k8s.io", is_namespaced=False),
    Kind("Volume", "volumes", "longhorn.io", "v1beta2"),
    Kind("Node", "nodes", "longhorn.io", "v1beta2"),
    Kind("Replica", "replicas", "longhorn.io", "v1beta2"),
    Kind("CephCluster", "cephclusters", "ceph.rook.io"),
    Kind("Cluster", "clusters", "kubean.io", "v1alpha1", is_namespaced=False),
    Kind("ClusterOperation", "clusteroperations", "kubean.io", "v1alpha1", is_namespaced=False),
    Kind("LocalArtifactSet", "localartifactsets", "kubean.io", "v1alpha1", is_namespaced=False),
    Kind("Manifest", "manifests", "kubean.io", "v1alpha1", is_namespaced=False),
    Kind("IPPool", "ippools", "crd.projectcalico.org", is_namespaced=False),
    Kind("OnecloudCluster", "onecloudclusters", "onecloud.yunion.io", "v1alpha1"),
)

# Groups that a cluster has only when somebody installed them.
EXTENSIONS = ("kubean.io", "crd.projectcalico.org", "onecloud.yunion.io", "longhorn.io", "ceph.rook.io")
# What `scale` may be asked of.
SCALED = ("deployments", "statefulsets", "replicasets", "replicationcontrollers")


def served(extensions: Iterable[str]) -> tuple[Kind, ...]:
    """Those of Kubernetes itself, and of these groups."""
    return tuple(kind for kind in KINDS if kind.group not in EXTENSIONS or kind.group in extensions)


def of(name: str) -> Kind:
    """A kind by the name that objects have; with its group, as in `Node.longhorn.io`, if an earlier kind has that name."""
    return next(kind for kind in KINDS if name in (kind.name, f"{kind.name}.{kind.group}"))
