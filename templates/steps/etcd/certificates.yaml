# Part of the preparation of a machine that becomes a member or a client of an external etcd.
preconditions:
  - when: etcd.tls
    note: {en: "{{ here.name }} has valid certificates for etcd, or a member has the CA key to issue them", zh: "{{ here.name }} 已有有效的 etcd 证书，或某个成员持有可签发证书的 CA 私钥"}
    on: workstation
    call: etcd_assert_certificates_possible {{ etcd.voters | names }} {{ here.name }} {{ certificate_kind }}
run:
  - when: etcd.tls
    note: {en: "Issue the etcd certificates that {{ here.name }} lacks; no key leaves its machine", zh: "签发 {{ here.name }} 缺少的 etcd 证书；私钥不离开所在机器"}
    on: workstation
    call: etcd_issue_certificates {{ etcd.voters | names }} {{ here.name }} {{ certificate_kind }}
leaves:
  - "{{ certificate_files | join('\\n') }}"
