# What to do when the etcd inside the servers has lost its quorum: added to every step that changes etcd members.
trouble:
  - symptom:
      en: "No API server responds, and `member list` times out: etcd has lost its quorum"
      zh: "所有 API server 均无响应，且 `member list` 超时：etcd 已失去多数"
    action:
      en: "Start the unit of k3s on every server that still has its data, except for those that this plan has removed or had switched off. If a majority of the members runs, etcd recovers by itself: run this step again. Otherwise run `bash run.sh recover`. It starts etcd again with the data of the newest server that is left."
      zh: "在每台仍保有数据的 server 上启动 k3s 的 unit（本计划已移除或已要求关机的除外）。只要多数成员恢复运行，etcd 会自行恢复：重新执行本步骤即可。否则请执行 `bash run.sh recover`，它使用剩余 server 中最新的数据重新启动 etcd。"
