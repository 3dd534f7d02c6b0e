"""Volumes that lie on one machine: where their pods can run, volumes for claims that have none yet, and when claims and volumes go.

Models a provisioner of local paths (`volumeBindingMode: WaitForFirstConsumer`): the volume is made on the node that the scheduler chose, and its
data is deleted by a pod on that node. A claim stays while a pod mounts it, and a volume while it is bound ("Storage Object in Use Protection").
"""

from api_server.storage import Object
from cluster.api import Api

HOSTNAME = "kubernetes.io/hostname"
CLAIM_IN_USE, VOLUME_IN_USE = "kubernetes.io/pvc-protection", "kubernetes.io/pv-protection"


def claims(pod: Object) -> list[str]:
    named = (volume.get("persistentVolumeClaim", {}).get("claimName") for volume in pod["spec"].get("volumes", []))
    return [name for name in named if name]


def on(volume: Object) -> list[str]:
    """The machines on which a volume lies; none for one that all reach."""
    terms = volume["spec"].get("nodeAffinity", {}).get("required", {}).get("nodeSelectorTerms", [])
    return [value for term in terms for expression in term["matchExpressions"] if expression["key"] == HOSTNAME for value in expression["values"]]


def reachable(api: Api, pod: Object, nodes: list[str]) -> list[str]:
    """Of these nodes those on which the pod reaches all its volumes; none while a claim is missing."""
    for name in claims(pod):
        claim = api.find("PersistentVolumeClaim", pod["metadata"]["namespace"], name)
        if claim is None or claim["metadata"].get("deletionTimestamp"):
            return []
        bound = claim["spec"].get("volumeName")
        volume = api.find("PersistentVolume", None, bound) if bound else None
        if bound and volume is None:
            return []
        places = on(volume) if volume else []
        nodes = [node for node in nodes if node in places] if places else nodes
    return nodes


def provide(api: Api, pod: Object, node: str) -> None:
    """A volume on this node for each claim of the pod that has none."""
    namespace = pod["metadata"]["namespace"]
    for name in claims(pod):
        claim = api.find("PersistentVolumeClaim", namespace, name)
        if claim and not claim["spec"].get("volumeName"):
            bind(api, claim, f"pvc-{claim['metadata']['uid']}", node)


def release(api: Api, pods: list[Object], nodes: list[str]) -> None:
    """Lets go of claims that no pod mounts any more, and of volumes whose claim is gone. `nodes`: those that can run a pod.

    A pod without a node does not hold its claims (kubernetes/kubernetes, `pvc_protection_controller.go`, `podUsesPVC`).
    """
    mounted = {(pod["metadata"]["namespace"], name) for pod in pods if pod["spec"].get("nodeName") for name in claims(pod)}
    # Volumes are listed first: the claim of each is older than it, so a claim that is missing afterwards is gone, and not just new.
    volumes, there = api.items("PersistentVolume"), set()
    for claim in api.items("PersistentVolumeClaim"):
        metadata = claim["metadata"]
        if metadata.get("deletionTimestamp") and (metadata["namespace"], metadata["name"]) not in mounted:
            api.patch("PersistentVolumeClaim", metadata["namespace"], metadata["name"], {"metadata": {"finalizers": None}})
        else:
            there.add(metadata["uid"])
    for volume in volumes:
        name, spec = volume["metadata"]["name"], volume["spec"]
        if spec.get("claimRef", {}).get("uid") in there:
            continue
        if volume["metadata"].get("deletionTimestamp"):
            api.patch("PersistentVolume", None, name, {"metadata": {"finalizers": None}})
        elif volume["status"]["phase"] != "Released":
            api.patch("PersistentVolume", None, name, {"status": {"phase": "Released"}})
        elif spec["persistentVolumeReclaimPolicy"] == "Delete" and set(on(volume)) <= set(nodes):
            api.delete("PersistentVolume", None, name)


def new_claim(name: str, namespace: str) -> Object:
    """One that has no volume yet."""
    return {"metadata": {"name": name, "namespace": namespace, "finalizers": [CLAIM_IN_USE]}, "spec": {}, "status": {"phase": "Pending"}}


def bind(api: Api, claim: Object, volume: str, node: str) -> None:
    """Makes the volume of a claim, on a node."""
    metadata = claim["metadata"]
    api.create("PersistentVolume", local_volume(volume, node, {key: metadata[key] for key in ("namespace", "name", "uid")}))
    api.patch("PersistentVolumeClaim", metadata["namespace"], metadata["name"], {"spec": {"volumeName": volume}, "status": {"phase": "Bound"}})


def local_volume(name: str, node: str, claim: Object) -> Object:
    expression = {"key": HOSTNAME, "operator": "In", "values": [node]}
    affinity = {"required": {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}}
    spec = {"claimRef": claim, "persistentVolumeReclaimPolicy": "Delete", "nodeAffinity": affinity}
    return {"metadata": {"name": name, "finalizers": [VOLUME_IN_USE]}, "spec": spec, "status": {"phase": "Bound"}}
