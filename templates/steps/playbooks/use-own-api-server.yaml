# Included before a control plane leaves, and after one has joined. Since kubernetes-sigs/kubespray#12870, which kubean has from v0.33.0 on, the
# kubeconfigs of a control plane keep the `controlPlaneEndpoint` of the day it joined: without a load balancer, another control plane. kubespray
# calls kubectl with admin.conf. The release does not show which control planes are affected, so the files are read.
run:
  - each: self_reliant
    note: {en: "Point the kubeconfigs on {{ item.machine.name }} at its own API server, if they name another machine", zh: "若 {{ item.machine.name }} 上的 kubeconfig 指向其他机器，则改为指向本机的 API server"}
    on: "{{ item.machine.name }}"
    call: kubespray_use_own_api_server {{ item.url }} {{ item.other_urls | join(' ') }}
    timeoutSeconds: 120
    retryEverySeconds: 5
trouble:
  - symptom: {en: "kubectl on a control plane does not reach the API (`expected kubectl to reach the API`)", zh: "control plane 上的 kubectl 无法访问 API（`expected kubectl to reach the API`）"}
    action: {en: "kubespray needs /etc/kubernetes/admin.conf on the remaining control planes. Check that the API server of that machine runs, and that `server:` in the file is its address or that of the load balancer. Then run this step again. The files from before this step are in /var/backups/replank/{{ migration }}.", zh: "kubespray 需要使用保留的 control plane 上的 /etc/kubernetes/admin.conf。请确认该机器的 API server 正在运行，且文件中的 `server:` 是本机地址或负载均衡器地址，然后重新执行本步骤。本步骤修改前的文件保存在 /var/backups/replank/{{ migration }}。"}
