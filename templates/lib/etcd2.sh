# shellcheck shell=bash
# etcd with the v2 API.

# etcd2_ctl NAMES ARGUMENT...: every release from 2.0 to 3.5 knows --peers. The options for time limits differ between them.
etcd2_ctl() { timeout 30 env -i ETCDCTL_API=2 "$PLAN_ETCD_BIN/etcdctl" --peers="$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")" "${@:2}"; }
