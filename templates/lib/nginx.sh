# shellcheck shell=bash
# nginx, for load-balancer.sh.

# nginx_check: succeeds if the configuration is valid.
nginx_check() { nginx -t; }

# nginx_check_file FILE
nginx_check_file() { nginx -t -q -c "$1" -g 'error_log stderr;'; }

# nginx_check_selinux
nginx_check_selinux() { check_selinux_boolean nginx httpd_can_network_connect; }

# nginx_assert_usable: `proxy_socket_keepalive` came with 1.15.6 (nginx.org, ngx_stream_proxy_module).
nginx_assert_usable() {
  local version
  assert_programs nginx
  version=$(nginx -v 2>&1 | sed -n 's|^nginx version: [a-z]*/\([0-9.]*\).*|\1|p')
  is_at_least "$version" 1.15.6 || fail 'nginx 1.15.6 or later' "${version:-no version}" 'install a later release'
  [[ $(nginx -V 2>&1) == *--with-stream* ]] || fail 'nginx with the stream module' 'one without it'
  if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then return; fi
  nginx -T 2> /dev/null | awk '/^stream/ { on = 1 } on && /include/ { print } /^}/ { on = 0 }' | grep -F "${PLAN_BALANCER_FILE%/*}/" > /dev/null ||
    fail "a stream block that includes ${PLAN_BALANCER_FILE%/*}" 'none'
}

# nginx_upstreams
nginx_upstreams() {
  nginx -T 2> /dev/null | awk '$1 == "upstream" && $2 == "kube_apiserver" { on = 1 } on && $1 == "server" { print $2 } on && $1 == "}" { on = 0 }'
}

# nginx_mark_server NAME [down]: nginx has no health check, and an API server answers 403 for some seconds before it is ready.
nginx_mark_server() {
  local host entry file files
  if ! service_runs nginx; then echo 'nginx does not run here'; return; fi
  host=$(machine_host "$1" | sed 's/[].[]/\\&/g')
  entry="server[[:space:]]+($host|${1//./[.]}([.][^:[:space:]]+)?):$PLAN_API_PORT"
  files=$(nginx -T 2> /dev/null | sed -n 's/^# configuration file \(.*\):$/\1/p') || fail 'a valid configuration of nginx' 'errors' 'see nginx -t'
  files=$(xargs -r -d '\n' grep -lE "${entry}[[:space:];]" <<< "$files" || true)
  if [ -z "$files" ]; then echo "nginx lists $1 neither by address nor by name"; return; fi
  while read -r file; do sed -E -i --follow-symlinks "s/($entry)( down)?([[:space:];])/\\1${2:+ down}\\5/g" "$file"; done <<< "$files"
  nginx_check
  balancer_reload
}

# nginx_configuration: prints the configuration that the plan replaces or stops.
nginx_configuration() {
  local all
  if [ -z "$PLAN_BALANCER_IS_WHOLE" ]; then cat "$PLAN_BALANCER_FILE"; return; fi
  all=$(nginx -T 2> /dev/null) || fail 'a valid configuration of nginx' 'errors' 'see nginx -t'
  [ "${all%%$'\n'*}" = "# configuration file $PLAN_BALANCER_FILE:" ] ||
    fail "nginx to read $PLAN_BALANCER_FILE first" "${all%%$'\n'*}" 'name its file under loadBalancer in the spec'
  echo "$all"
}

# nginx_blocks PORT: filters a flattened configuration. A stream server belongs to the API if it only forwards the port, and so does its upstream.
nginx_blocks() {
  awk -F '\t' -v port="$1" '
    function first(text) { sub(/ .*/, "", text); return text }
    function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "" }
    { inside = 0; for (i = 1; i < NF; i++) if ($i == "server" || first($i) == "upstream") inside = i }
    !inside { if ($NF == "" && first($1) == "location") print $1; next }
    $NF == "" && inside == NF - 1 { count++; block[count] = $inside; next }
    $inside != "server" { next }
    { name = $NF == "" ? first($(NF - 1)) : first($NF); value = rest($NF) }
    name == "listen" {
      at[count] = at[count] " " value; place = first(value); sub(/^.*:/, "", place)
      if (place != port || value ~ / (ssl|udp|proxy_protocol)( |$)/) more[count] = 1
      if (place != 80) made[count] = 1
      next
    }
    name == "proxy_pass" { to[count] = value; made[count] = 1; next }
    name == "root" { folder[count] = folder[count] "\npage " value }
    name == "server_name" { at[count] = at[count] ", " value }
    name !~ /^(proxy_(connect_timeout|timeout|buffer_size|socket_keepalive|next_upstream.*)|tcp_nodelay|access_log|error_log|preread_.*)$/ {
      more[count] = 1; if (with[count] == "") with[count] = " with " ($NF == "" ? $(NF - 1) : $NF)
    }
    name !~ /^(server_name|root|index|include|error_page|location|try_files|internal|charset|access_log|error_log)$/ { made[count] = 1 }
    END {
      for (i = 1; i <= count; i++) if (block[i] == "server") {
        if (!more[i] && to[i] != "" && (api == "" || api == to[i])) { api = to[i]; print "api" }
        else if (!made[i] && folder[i] != "") print substr(folder[i], 2)
        else print "server at" at[i] (to[i] == "" ? "" : ", which routes to " to[i] with[i])
      }
      for (i = 1; i <= count; i++) if (block[i] != "server" && block[i] != "upstream " api) print block[i]
    }'
}

# nginx_services PORT: the default page of a package counts as a service only if its directory has a file that no package installed.
nginx_services() {
  local blocks file
  blocks=$(nginx_configuration | flatten_config ';' | nginx_blocks "$1")
  sed '/^page /d' <<< "$blocks" | uniq
  while read -r file; do
    if ! rpm -qf "$file" > /dev/null 2>&1 && ! dpkg -S "$file" > /dev/null 2>&1; then echo "page $file"; break; fi
  done < <(sed -n 's/^page //p' <<< "$blocks" | sort -u | xargs -r -I FOLDER find FOLDER ! -type d ! -name index.nginx-debian.html 2> /dev/null || true)
}
