# Included after a join and after its rollback. The token would let any machine join for the rest of its hour.
run:
  - note: {en: "Delete the token of the join", zh: "删除加入集群所用的 token"}
    on: workstation
    shell: |
      set -euo pipefail
      description=$(printf %s 'replank {{ migration }} {{ here.name }}' | base64 | tr -d '\n')
      tokens=$({{ api.kubectl }} -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token --no-headers -o custom-columns=NAME:.metadata.name,DESCRIPTION:.data.description)
      ids=$(awk -v description="$description" '$2 == description && sub(/^bootstrap-token-/, "") { print $1 }' <<< "$tokens")
      while read -r id; do
        [ -z "$id" ] || {{ api.kubectl }} -n kube-system delete secret "bootstrap-token-$id" --ignore-not-found < /dev/null
      done <<< "$ids"
    timeoutSeconds: 60
    retryEverySeconds: 5
