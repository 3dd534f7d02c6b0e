# Included by the check of the current candidates.
run:
  - when: virtual_ip.is_certified
    each: candidates
    note: {en: "The certificate of {{ item.machine.name }} covers the virtual IP", zh: "{{ item.machine.name }} 的证书包含虚拟 IP"}
    on: "{{ item.machine.name }}"
    call: api_assert_certificate_covers {{ virtual_ip.name or virtual_ip.address }} {{ virtual_ip.api_port }}
trouble:
  - symptom: {en: "The certificate does not cover the virtual IP", zh: "证书不包含虚拟 IP"}
    action: {en: "Clients cannot use the address today either. Fix this before you begin with this plan{% if kubeadm is defined %}, on one control plane after the other: add the address under `apiServer.certSANs` in the cluster's own configuration, move apiserver.crt and apiserver.key out of its certificate directory, run `kubeadm init phase certs apiserver --config FILE`, and stop its kube-apiserver with `crictl stop`.{% else %}: add the address to `tls-san` on that server and restart it, one server at a time.{% endif %}", zh: "客户端现在也无法使用该地址。请在开始执行本计划之前解决：{% if kubeadm is defined %}逐台处理控制平面节点，在集群自身配置的 `apiServer.certSANs` 中加入该地址，将 apiserver.crt 与 apiserver.key 移出证书目录，执行 `kubeadm init phase certs apiserver --config FILE`，再用 `crictl stop` 停止其 kube-apiserver。{% else %}将该地址加入该 server 的 `tls-san` 并重启，每次只处理一台。{% endif %}"}
