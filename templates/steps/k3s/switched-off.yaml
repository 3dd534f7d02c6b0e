# Components of k3s that `.skip` files disable on the running servers must be disabled on a server that joins: it would deploy them to the cluster.
run:
  - note: {en: "Disable the components that are disabled on {{ api.machine.name }} by `.skip` files", zh: "按 {{ api.machine.name }} 上的 `.skip` 文件，在 {{ here.name }} 上停用相同的组件"}
    on: workstation
    call: k3s_copy_skip_files {{ api.machine.name }} {{ here.name }}
    timeoutSeconds: 60
