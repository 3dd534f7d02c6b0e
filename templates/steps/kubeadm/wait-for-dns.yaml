# Begins a step that uses the name of a virtual IP that has moved to another network.
preconditions:
  - note: {en: "Point {{ kubeadm.endpoint_name }} at {{ kubeadm.endpoint_address }} now, in DNS and in every /etc/hosts that has it; this command waits for the result, for up to four hours", zh: "请你现在在 DNS 及所有含该名称的 /etc/hosts 中将 {{ kubeadm.endpoint_name }} 指向 {{ kubeadm.endpoint_address }}；本命令只等待结果，最长四小时"}
    on: "{{ here.name }}"
    call: assert_resolves {{ kubeadm.endpoint_name }} {{ kubeadm.endpoint_address }}
    timeoutSeconds: 14400
    retryEverySeconds: 10
