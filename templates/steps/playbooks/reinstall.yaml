# What kubespray needs on a machine that was reinstalled.
preconditions:
  - {include: playbooks/recent-backup}
verify:
  - note: {en: "The machine has what kubespray needs to install Kubernetes", zh: "具备 kubespray 安装 Kubernetes 所需的条件"}
    on: "{{ here.name }}"
    call: kubespray_assert_requirements
    timeoutSeconds: 60
  - note: {en: "No leftovers of an older cluster are on it", zh: "没有旧集群的残留"}
    on: "{{ here.name }}"
    call: kubespray_assert_no_cluster
trouble:
  - symptom: {en: "Leftovers of an older cluster are on it (`expected no files of an older cluster`)", zh: "存在旧集群的残留（`expected no files of an older cluster`）"}
    action: {en: "A disk that should have been wiped was kept. Wipe it: if etcd finds old data, it starts as a cluster of its own.", zh: "某块应当清空的磁盘被保留了。请清空它：etcd 发现旧数据时会自成一个集群。"}
