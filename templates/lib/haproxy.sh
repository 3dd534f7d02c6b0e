# shellcheck shell=bash
# HAProxy, for load-balancer.sh. Sections and keywords: doc/configuration.txt.

# haproxy_check: succeeds if the configuration is valid.
haproxy_check() {
  local file options
  if [ -z "$PLAN_BALANCER_IS_WHOLE" ]; then haproxy -c -f /etc/haproxy/haproxy.cfg -f "${PLAN_BALANCER_FILE%/*}"; return; fi
  if [ -n "$PLAN_BALANCER_SERVERS" ] && [ "$PLAN_BALANCER_RUNNER" = service ] && service_runs haproxy; then
    file=$(service_pid haproxy) || exit
    mapfile -t options < <(tr '\0' '\n' < "/proc/$file/cmdline" | sed -n '/^-f$/{ p; n; p; }')
    haproxy -c "${options[@]}"
    return
  fi
  file=$("${PLAN_BALANCER_RUNNER}_configuration" haproxy "$PLAN_BALANCER_FILE") && "${PLAN_BALANCER_RUNNER}_run" haproxy haproxy -c -f "$file"
}

# haproxy_check_file FILE
haproxy_check_file() { haproxy -c -f "$1"; }

# haproxy_check_selinux
haproxy_check_selinux() { check_selinux_boolean HAProxy haproxy_connect_any; }

# haproxy_assert_version: `hard-stop-after` and the master process came with 1.8, and `log stdout`, which a pod uses, with 1.9.
haproxy_assert_version() {
  local version oldest=1.8
  if [ "$PLAN_BALANCER_RUNNER" = pod ]; then oldest=1.9; fi
  version=$("${PLAN_BALANCER_RUNNER}_run" haproxy haproxy -v | sed -n 's/.* version \([0-9.]*\).*/\1/p' | sed -n 1p || true)
  is_at_least "$version" "$oldest" || fail "HAProxy $oldest or later" "${version:-none}"
}

# haproxy_assert_usable
haproxy_assert_usable() {
  local unit
  haproxy_assert_version
  if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then return; fi
  unit=$(systemctl cat haproxy; cat /etc/default/haproxy /etc/sysconfig/haproxy 2> /dev/null || true)
  grep -qF "${PLAN_BALANCER_FILE%/*}" <<< "$unit" || fail "haproxy.service with -f ${PLAN_BALANCER_FILE%/*}" 'no such option'
}

# haproxy_upstreams
haproxy_upstreams() { awk '$1 == "server" { print $3 }' "$PLAN_BALANCER_FILE"; }

# haproxy_files: prints the configuration files whose content the plan replaces or stops.
haproxy_files() {
  local pid=0 files=$PLAN_BALANCER_FILE
  if [ "$PLAN_BALANCER_RUNNER" = service ] && [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then pid=$(service_pid haproxy); fi
  if [ "$pid" != 0 ]; then
    files=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n '/^-f$/{ n; p; }' | xargs -r -I PLACE find PLACE -maxdepth 1 -name '*.cfg')
    grep -qxF "$PLAN_BALANCER_FILE" <<< "$files" || fail "HAProxy to read $PLAN_BALANCER_FILE" "$files" 'name its file under loadBalancer in the spec'
  fi
  if [ "$pid" = 0 ]; then assert_files "$files"; fi
  echo "$files"
}

# haproxy_services PORT: a frontend belongs to the API if it only forwards connections at the port, and so does its backend. A rule in them would be lost.
haproxy_services() {
  if [ "$PLAN_BALANCER_RUNNER" = service ] && grep -qsE 'image:.*haproxy' /etc/kubernetes/manifests/* && ! service_runs haproxy; then
    fail 'haproxy.service' 'a static pod' 'set runs.staticPod under loadBalancer in the spec'
  fi
  haproxy_assert_version
  # shellcheck disable=SC2016 # xargs runs an awk program
  haproxy_files | xargs -r awk -v port="$1" '
    { sub(/#.*/, ""); gsub(/["\047\r]/, "") }
    $1 ~ /^(global|defaults|resolvers|userlist|mailers|http-errors|ring|cache)$/ { at = ""; next }
    $1 ~ /^(frontend|listen|backend|peers|program|log-forward)$/ { at = $1 " " $2; section[++count] = at; next }
    at == "" { next }
    $1 == "bind" { for (i = split($2, binds, ","); i > 0; i--) if (binds[i] ~ ":" port "$" && !/[ \t](ssl|accept-proxy)/) bound[at] = 1; else more[at] = $0 }
    $1 == "default_backend" { to[at] = "backend " $2 }
    $1 ~ /^(acl|use_backend|use-server|tcp-request|http-request|stats|source)$/ { more[at] = $0 }
    END {
      for (i = 1; i <= count; i++) if (bound[section[i]] && api == "") { api = section[i]; print "api" }
      for (i = 1; i <= count; i++) if (more[section[i]] != "" || section[i] != api && section[i] != to[api]) {
        split(more[section[i]], words, " "); print section[i], words[1], words[2]
      }
    }'
}
