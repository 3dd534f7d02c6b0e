# Part of the first step, where machines leave an external etcd with TLS and need a new certificate to return.
preconditions:
  - each: returning
    note: {en: "A member that is not reinstalled before has the CA key for the next certificate of {{ item.name }}", zh: "某个此前不会重装的成员持有 CA 私钥，可为 {{ item.name }} 签发新证书"}
    on: workstation
    call: etcd_assert_signer {{ item.name }}{% if item.signers %} {{ item.signers | names }}{% endif %}
    inAdvance: always
    timeoutSeconds: 120
