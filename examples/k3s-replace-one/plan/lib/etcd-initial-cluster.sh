# shellcheck shell=bash
# The setting initial-cluster in a unit, a manifest or a configuration file of etcd.

# etcd_with_member_list FILE MEMBER_NAME LIST: prints a file of any format with LIST in place of the list that contains this member, and with the
# cluster state `existing` in place of `new`.
etcd_with_member_list() {
  awk -v name="$2=" -v port=":$PLAN_ETCD_PEER_PORT" -v list="$3" '
    function is_own(found,  entries, i) {
      for (i = split(found, entries, ","); i > 0; i--)
        if (index(entries[i], name) == 1 && substr(entries[i], length(entries[i]) - length(port) + 1) == port) return 1
      return 0
    }
    /^[ \t]*[#;]/ { print; next }
    {
      done = ""; rest = $0
      while (match(rest, /[^ \t"\047=,]+=https?:[^ \t"\047\\]+/)) {
        found = substr(rest, RSTART, RLENGTH)
        done = done substr(rest, 1, RSTART - 1) (is_own(found) ? list : found)
        rest = substr(rest, RSTART + RLENGTH)
      }
      print done rest
    }' "$1" | sed -E '/^[[:space:]]*[#;]/!s/(initial-cluster-state|INITIAL_CLUSTER_STATE)([^A-Za-z0-9]+)new/\1\2existing/g'
}
