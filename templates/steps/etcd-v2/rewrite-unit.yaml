# A further check for etcd/rewrite-unit with the v2 API.
preconditions:
  - note: {en: "The member is registered with the client address that the new unit has", zh: "成员注册的客户端地址与新的 unit 一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd2_assert_client_url {{ here.name }} {{ etcd.voters | names }}
    retryEverySeconds: 5
