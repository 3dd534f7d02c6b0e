# Part of the first step: what `run.sh check` finds out about workloads and certificates.
checks:
  - when: changes_nodes
    note: {en: "Every drain can end, and nothing depends on a machine that leaves", zh: "每次 drain 都能完成，且没有任何对象依赖即将移除的机器"}
    on: workstation
    call: workloads_check
    timeoutSeconds: 900
  - each: certified
    note: {en: "No certificate expires within 30 days", zh: "没有证书将在 30 天内过期"}
    on: "{{ item.name }}"
    call: check_certificates
