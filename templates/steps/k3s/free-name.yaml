# k3s keeps a hash of each node's password for some time after the node is deleted, and refuses another machine of the same name, or the same
# machine with a new disk.
run:
  - note: {en: "Delete the node-password Secret of an earlier node with this name", zh: "删除同名旧节点遗留的 node-password Secret"}
    on: workstation
    call: k3s_free_node_name {{ here.name }}
    timeoutSeconds: 60
