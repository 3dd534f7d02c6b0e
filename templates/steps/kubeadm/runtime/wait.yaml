# Begins the preparation of a machine that gets another container runtime.
why:
  en: "You change the container runtime of {{ here.name }} yourself, while the first command of this step waits: stop and disable the old one, and start and enable the one with the socket {{ runtime.target }}. Give it the cgroup driver of the kubelet, and the registries and the pause image of the cluster."
  zh: "在本步骤第一条命令等待期间，由你自行更换 {{ here.name }} 的容器运行时：停止并禁用旧运行时，启动并启用 socket 为 {{ runtime.target }} 的运行时。其 cgroup 驱动须与 kubelet 一致，并配置集群的镜像仓库与 pause 镜像。"
preconditions:
  - note: {en: "Start the container runtime with the socket {{ runtime.target }} now; this command only waits for the result, for up to four hours", zh: "请你现在启动 socket 为 {{ runtime.target }} 的容器运行时；本命令只等待结果，最长四小时"}
    on: "{{ here.name }}"
    call: cri_assert_replaced {{ runtime.source }}
    timeoutSeconds: 14400
    retryEverySeconds: 10
