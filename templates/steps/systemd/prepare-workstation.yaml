# Further checks for clusters that run from binaries: the context of kubectl, the DNS, and a kubectl that is old enough for `rolling-update`.
preconditions:
  - note: {en: "kubectl has a context, which the plan will point to the new control plane", zh: "kubectl 已有上下文，计划会将其指向新的控制平面"}
    on: workstation
    call: binaries_assert_context {{ context_urls | map('quoted') | join(' ') }}
  - when: dns
    note: {en: "The cluster DNS matches the spec", zh: "集群 DNS 与 spec 文件一致"}
    on: workstation
    call: skydns_assert_as_specified {{ dns.namespace }} {{ dns.version | quoted }}{% for part in dns.parts %} {{ (part.old ~ '=' ~ part.image) | quoted }}{% endfor %}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - when: rolls_by_kubectl
    note: {en: "kubectl supports `rolling-update`", zh: "kubectl 支持 `rolling-update`"}
    on: workstation
    call: skydns_assert_rolling_update {{ systemd.version | quoted }}
