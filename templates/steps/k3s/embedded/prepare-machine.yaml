# Prepares a machine that will be a server and an etcd member.
preconditions:
  - note: {en: "etcdctl of the same minor version as the etcd in k3s is installed; k3s does not contain it", zh: "已安装与 k3s 内置 etcd 次版本相同的 etcdctl（k3s 不自带）"}
    on: "{{ here.name }}"
    call: assert_programs {{ etcd.bin }}/etcdctl
    timeoutSeconds: 60
  - when: "!remove_leftovers"
    note: {en: "The ports of etcd and the API server are free", zh: "etcd 与 API server 的端口空闲"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ etcd.client_port }} {{ etcd.peer_port }} {{ api.port }}
verify:
  - when: remove_leftovers
    note: {en: "The ports of the older installation are free", zh: "旧安装已不再占用端口"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ etcd.client_port }} {{ etcd.peer_port }} {{ api.port }}
    timeoutSeconds: 60
