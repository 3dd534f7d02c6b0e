# Part of the removal of a machine that is installed again from its own disk.
preconditions:
  - note: {en: "The files for the new installation are present", zh: "重新安装所需的文件齐全"}
    on: "{{ here.name }}"
    call: k3s_assert_media {{ k3s.binary }} {{ k3s.images | join(' ') }}
    inAdvance: always
  - when: needs_etcdctl
    note: {en: "etcdctl is installed, which it needs as a server", zh: "已安装其作为 server 所需的 etcdctl"}
    on: "{{ here.name }}"
    call: assert_programs {{ etcd.bin }}/etcdctl
    inAdvance: always
