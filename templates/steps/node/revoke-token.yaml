# Included after a join and after its rollback. The token would let any machine join for the rest of its hour.
run:
  - note: {en: "Delete the bootstrap token of the join", zh: "删除加入集群所用的 token"}
    on: workstation
    call: bootstrap_revoke_token {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
