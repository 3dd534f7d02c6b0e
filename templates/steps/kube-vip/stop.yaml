# The first part of a step that ends a control plane, or of the rollback of one that adds it.
run:
  - when: "!gets_kube_vip"
    each: candidates
    note: {en: "kube-vip runs on {{ item.name }}", zh: "{{ item.name }} 上的 kube-vip 正在运行"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ kube_vip.runs() }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!gets_kube_vip"
    note: {en: "Stop kube-vip while its API server still runs, so that another control plane takes the address", zh: "趁其 API server 仍在运行时停止 kube-vip，由其他控制平面节点接管地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ kube_vip.stopped(kubeadm.kube_vip) }}
    expect: kube-vip is stopped
    timeoutSeconds: 180
  - when: "!gets_kube_vip"
    note: {en: "Exactly one control plane holds the address of kube-vip, and the API responds there", zh: "恰有一个控制平面节点持有 kube-vip 的地址，且可通过该地址访问 API"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.holders(candidates, kubeadm.kube_vip.address) }}
      kubectl --server=https://{{ kubeadm.kube_vip.host }}:{{ api.port }} --tls-server-name=kubernetes --request-timeout=20s get --raw=/readyz > /dev/null
      echo "held by:$holders"
    expect: "^held by: [a-z0-9.-]+$"
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - when: gets_kube_vip
    note: {en: "Stop kube-vip while its API server still runs, so that another control plane takes the address", zh: "趁其 API server 仍在运行时停止 kube-vip，由其他控制平面节点接管地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ kube_vip.stopped(kubeadm.kube_vip) }}
    expect: kube-vip is stopped
    timeoutSeconds: 180
disruptions: "{% if not gets_kube_vip %}apiInterrupted{% endif %}"
