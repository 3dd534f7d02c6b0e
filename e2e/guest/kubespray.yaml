# The variables that kubespray needs on the machines of the tests. No role is changed.

# Programs and images come from the workstation. The kubelet pulls the images.
container_manager: containerd
containerd_version: 1.7.24
coredns_version: 1.8.4
nginx_image_tag: lab
pod_infra_image_tag: lab
local_release_dir: /var/tmp/releases
download_container: false
skip_kubeadm_images: true
image_command_tool: crictl
containerd_registries_mirrors:
  - prefix: _default
    server: http://registry.test:5000
    mirrors: [{host: "http://registry.test:5000", capabilities: [pull, resolve]}]
# The template for containerd 1.7 reads `engine` and `root`, which the default lacks.
containerd_runc_runtime:
  name: runc
  type: io.containerd.runc.v2
  engine: ""
  root: ""
  base_runtime_spec: cri-base.json
  options: {SystemdCgroup: "true", BinaryName: /usr/local/bin/runc}

# Without CAP_SYS_RESOURCE no process may raise a limit or lower its OOM score. No variable sets restrict_oom_score_adj.
containerd_base_runtime_spec_rlimit_nofile: 16384
containerd_limit_open_file_num: 16384
containerd_disable_apparmor: "true\n    restrict_oom_score_adj = true"

# The machines share the kernel, its settings and the disk.
kubelet_protect_kernel_defaults: false
kubelet_fail_swap_on: false
kubelet_swap_behavior: NoSwap
kubelet_image_gc_high_threshold: 100
eviction_hard: {nodefs.available: 0%, imagefs.available: 0%}
eviction_hard_control_plane: {nodefs.available: 0%, imagefs.available: 0%}
kubeadm_ignore_preflight_errors: [SystemVerification]
kube_proxy_mode: iptables
kube_proxy_conntrack_max_per_core: 0

# The pod network is network.yaml, and there is no name server.
kube_network_plugin: cni
enable_nodelocaldns: false
enable_dns_autoscaler: false
resolvconf_mode: none
disable_host_nameservers: true
upstream_dns_servers: [192.0.2.1]

unsafe_show_logs: true
