# The clients on a control plane besides its kubelet, when the endpoint changes.
why:
  en: "admin.conf gets the new address as well. Controller manager and scheduler use the API server of this machine, and are restarted if they did not before."
  zh: "admin.conf 也改用新地址。controller manager 与 scheduler 使用本机的 API server；若原先不是，则会重启。"
run:
  - note: {en: "Back up the other kubeconfigs, and change the addresses in them", zh: "备份其余 kubeconfig，并修改其中的地址"}
    on: "{{ here.name }}"
    call: control_plane_repoint_kubeconfigs {{ join_url }} {{ own_url }}
    timeoutSeconds: 180
verify:
  - note: {en: "admin.conf reaches the API", zh: "通过 admin.conf 可访问 API"}
    on: "{{ here.name }}"
    call: control_plane_assert_admin_access
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the other kubeconfigs", zh: "恢复其余 kubeconfig"}
    on: "{{ here.name }}"
    call: control_plane_restore_kubeconfigs {{ own_url }}
    timeoutSeconds: 180
