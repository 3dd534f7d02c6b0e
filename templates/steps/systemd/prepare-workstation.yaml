# Further checks for clusters that run from binaries: the context of kubectl, the DNS, and a kubectl that is old enough for `rolling-update`.
preconditions:
  - note: {en: "kubectl has a context, which the plan will point to the new control plane", zh: "kubectl 已有上下文，计划会将其指向新的控制平面"}
    on: workstation
    shell: |
      set -euo pipefail
      context=$(kubectl config current-context || true)
      if [ -z "$context" ]; then
        echo "no context: make one, such as 'kubectl config set-cluster {{ cluster }} --server={{ api.url }}; kubectl config set-context {{ cluster }} --cluster={{ cluster }}; kubectl config use-context {{ cluster }}'" >&2
        exit 1
      fi
      server=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
      if{% for url in context_urls %} [ "${server%/}" != '{{ url }}' ]{% if not loop.last %} &&{% endif %}{% endfor %}; then
        echo "the context $context points to '$server', which is another cluster: 'kubectl config use-context' one that points to {{ context_urls[0] }}" >&2
        exit 1
      fi
      echo "the context is $context"
    expect: the context is
  - when: dns
    note: {en: "The cluster DNS matches the spec", zh: "集群 DNS 与 spec 文件一致"}
    on: workstation
    shell: |
      set -euo pipefail
      {% for part in dns.parts %}
      image=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc {{ part.old }} -o jsonpath='{.spec.template.spec.containers[*].image}')
      [ "$image" = '{{ part.image }}' ] || { echo "{{ part.old }} runs $image, and the spec says {{ part.image }}" >&2; exit 1; }
      version=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc {{ part.old }} -o jsonpath='{.spec.selector.version}')
      [ "$version" = '{{ dns.version }}' ] || { echo "{{ part.old }} selects version '$version', and the spec says {{ dns.version }}" >&2; exit 1; }
      {% endfor %}
      echo 'the DNS is the one of the spec'
    expect: the one of the spec
    timeoutSeconds: 300
    retryEverySeconds: 5
  - when: rolls_by_kubectl
    note: {en: "kubectl supports `rolling-update`", zh: "kubectl 支持 `rolling-update`"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl rolling-update --help > /dev/null 2>&1 || { echo 'this kubectl has no rolling-update: use one of {{ systemd.version }}' >&2; exit 1; }
      echo 'kubectl can do it'
    expect: kubectl can do it
