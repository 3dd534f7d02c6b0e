# What to do when the etcd inside the servers has lost its quorum: added to every step that changes etcd members. The action is a numbered list; its
# lines are indented, because the runbook shows it inside an entry of another list.
trouble:
  - symptom:
      en: "No API server responds, and `member list` times out: etcd has lost its quorum"
      zh: "所有 API server 均无响应，且 `member list` 超时：etcd 已失去多数"
    action:
      en: |
        Do this in order. If the unit of k3s has another name on a server, use that name with `systemctl`.

          1. On every server that still has its data, except for those that this plan has removed or had switched off, run `systemctl start k3s`. If a majority of the members runs, etcd recovers by itself and no data is lost: when the API responds again, run this step of the plan again from its preconditions.
          2. Continue with this list only if no majority can be started. Stop k3s on **all** servers.
          3. Choose the server with the newest data, and run there `sed -i 's/^server:/#&/' /etc/rancher/k3s/config.yaml`.
          4. On the same server, run `k3s server --cluster-reset`, with the flags that `systemctl cat k3s` shows, except `--server`. It ends by itself, and this server is then the only member. If no server has complete data, restore the snapshot: run `k3s server --cluster-reset --etcd-s3=false --cluster-reset-restore-path=/var/backups/replank/{{ migration }}/etcd-latest.db` instead, with the same flags. What was written after the snapshot is lost. The file is on {{ etcd.witness.name }}, and in `~/replank-backups/{{ migration }}` on the workstation; copy it to this server first, if it is not there.
          5. On the same server, run `systemctl start k3s`, and wait until the API responds.
          6. On each other server, one at a time, run `rm -rf {{ k3s.data_dir }}/server/db/etcd`, then `systemctl start k3s`. It joins again as a new member.
          7. Describe the cluster as it is now under `source` in the spec, and compile a new plan.
      zh: |
        请按顺序处理。若某台 server 上 k3s 的 unit 另有名称，执行 `systemctl` 时请使用该名称。

          1. 在每台仍保有数据的 server 上执行 `systemctl start k3s`（本计划已移除或已要求关机的除外）。只要多数成员恢复运行，etcd 会自行恢复，不丢失任何数据：API 恢复响应后，从前置检查开始重做本计划的这一步骤即可。
          2. 仅当无法恢复多数成员时，才继续以下操作。停止**所有** server 上的 k3s。
          3. 选定数据最新的一台 server，在该机器上执行 `sed -i 's/^server:/#&/' /etc/rancher/k3s/config.yaml`。
          4. 在同一台 server 上执行 `k3s server --cluster-reset`，并带上 `systemctl cat k3s` 显示的参数（`--server` 除外）。该命令会自行结束，此后该 server 是唯一的成员。若没有任何一台 server 的数据完整，则改为从快照恢复：执行 `k3s server --cluster-reset --etcd-s3=false --cluster-reset-restore-path=/var/backups/replank/{{ migration }}/etcd-latest.db`，并带上同样的参数。快照之后写入的内容会丢失。快照文件位于 {{ etcd.witness.name }}，操作机的 `~/replank-backups/{{ migration }}` 中也有一份；若这台 server 上没有，请先复制过来。
          5. 在同一台 server 上执行 `systemctl start k3s`，等待 API 恢复响应。
          6. 在其余每台 server 上逐台执行 `rm -rf {{ k3s.data_dir }}/server/db/etcd`，再执行 `systemctl start k3s`。它会作为新成员重新加入。
          7. 在 spec 的 `source` 中如实描述集群当前的状态，并重新生成计划。
