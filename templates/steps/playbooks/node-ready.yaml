# Included in the verification of a node that kubespray has added.
run:
  - note: {en: "The node is Ready and schedulable, and runs the cluster's Kubernetes release", zh: "节点就绪、可调度，且 Kubernetes 版本与集群一致"}
    on: workstation
    call: kubespray_assert_node {{ here.name }} {{ installation.kube_release }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - when: comes_back
    note: {en: "The machine has all the labels and taints that it had before", zh: "原有的标签与污点齐全"}
    on: workstation
    call: kubespray_assert_labels {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
