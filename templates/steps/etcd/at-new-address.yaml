# Part of the step in which a former member of an external etcd gets another address, and keeps its disk.
run:
  - when: etcd.tls
    note: {en: "Move its etcd certificate to the backups, unless it covers the new address", zh: "若其 etcd 证书不包含新地址，则将证书移入备份目录"}
    on: "{{ here.name }}"
    call: etcd_retire_certificate
