# shellcheck shell=bash
# keepalived or a load balancer as a systemd unit. With query.sh, it has the same functions as static-pod.sh;
# a setting such as PLAN_BALANCER_RUNNER selects one.

# service_pid NAME
service_pid() { unit_property "$1" MainPID; }

# service_start NAME
service_start() { systemctl start "$1"; }

# service_enable NAME [restart]: starts it, also at boot.
service_enable() { systemctl enable "$1"; systemctl "${2:-start}" "$1"; }

# service_stop NAME
service_stop() { systemctl stop "$1"; }

# service_disable NAME: stops it, also for the next boot.
service_disable() { if unit_exists "$1"; then systemctl disable --now "$1"; fi; }

# service_kill NAME: sends SIGTERM, without the graceful stop of the unit.
service_kill() {
  local pid
  pid=$(service_pid "$1")
  if [ "$pid" -gt 1 ]; then kill -TERM "$pid" || true; else systemctl kill --signal=TERM "$1" 2> /dev/null || true; fi
}

# service_reload NAME
service_reload() { systemctl reload "$1"; }

# service_run NAME COMMAND...: runs a command with the programs and files that the service has.
service_run() { "${@:2}"; }

# service_configuration NAME PATH: prints the path at which the service reads its configuration file.
service_configuration() { echo "$2"; }

# service_accept PATH MODE: a file of the step is in its place already.
service_accept() { assert_files "$1"; }

# service_restore SOURCE PATH: puts the backup of a configuration file in its place.
service_restore() { place_file "$1" "$2"; }

# flatten_config END: prints one line for each statement of a configuration with braces, after the heads of the blocks around it, separated by tabs.
# END is `;` for nginx (core/ngx_conf_file.c), and empty for keepalived (lib/parser.c, decomment).
flatten_config() {
  awk -v ends="$1" '
    function flush() { if (pending != "") print path pending; pending = "" }
    function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
    {
      for (i = 1; i <= length($0); i++) {
        c = substr($0, i, 1)
        if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
        if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
        if (c == "\"" || c == "\047" && ends == ";") quote = c
        else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
        else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
        else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
        else if (c == ends) { take(); flush() }
        else text = text c
      }
      if (ends == ";") text = text " "; else { quote = ""; take() }
    }
    END { take(); flush() }'
}
