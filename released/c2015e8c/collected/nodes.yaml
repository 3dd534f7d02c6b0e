kind: NodeList
items:
- metadata:
    name: "control-1"
    labels: {"beta.kubernetes.io/arch":"amd64","beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64","kubernetes.io/hostname":"control-1","kubernetes.io/os":"linux","node-role.kubernetes.io/control-plane":"","node.kubernetes.io/exclude-from-external-load-balancers":""}
  spec:
    taints: [{"effect":"NoSchedule","key":"node-role.kubernetes.io/control-plane"}]
  status:
    addresses: [{"address":"10.40.0.11","type":"InternalIP"},{"address":"control-1","type":"Hostname"}]
    conditions:
    - type: Ready
      status: "True"
    nodeInfo:
      kubeletVersion: v1.34.3
      containerRuntimeVersion: containerd://1.7.24
- metadata:
    name: "control-2"
    labels: {"beta.kubernetes.io/arch":"amd64","beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64","kubernetes.io/hostname":"control-2","kubernetes.io/os":"linux","node-role.kubernetes.io/control-plane":"","node.kubernetes.io/exclude-from-external-load-balancers":""}
  spec:
    taints: [{"effect":"NoSchedule","key":"node-role.kubernetes.io/control-plane"}]
  status:
    addresses: [{"address":"10.40.0.12","type":"InternalIP"},{"address":"control-2","type":"Hostname"}]
    conditions:
    - type: Ready
      status: "True"
    nodeInfo:
      kubeletVersion: v1.34.3
      containerRuntimeVersion: containerd://1.7.24
- metadata:
    name: "control-3"
    labels: {"beta.kubernetes.io/arch":"amd64","beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64","kubernetes.io/hostname":"control-3","kubernetes.io/os":"linux","node-role.kubernetes.io/control-plane":"","node.kubernetes.io/exclude-from-external-load-balancers":""}
  spec:
    taints: [{"effect":"NoSchedule","key":"node-role.kubernetes.io/control-plane"}]
  status:
    addresses: [{"address":"10.40.0.13","type":"InternalIP"},{"address":"control-3","type":"Hostname"}]
    conditions:
    - type: Ready
      status: "True"
    nodeInfo:
      kubeletVersion: v1.34.3
      containerRuntimeVersion: containerd://1.7.24
- metadata:
    name: "worker-1"
    labels: {"beta.kubernetes.io/arch":"amd64","beta.kubernetes.io/os":"linux","kubernetes.io/arch":"amd64","kubernetes.io/hostname":"worker-1","kubernetes.io/os":"linux"}
  spec:
    taints: 
  status:
    addresses: [{"address":"10.40.0.21","type":"InternalIP"},{"address":"worker-1","type":"Hostname"}]
    conditions:
    - type: Ready
      status: "True"
    nodeInfo:
      kubeletVersion: v1.34.3
      containerRuntimeVersion: containerd://1.7.24
