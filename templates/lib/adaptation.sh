# shellcheck shell=bash
# Adapts a file of one machine to another: its addresses, the names of its interfaces, and its own name.

# machine_networks: prints `machine NAME`, and interface and address of this machine as `address`, and as `network` in each further network.
# Virtual IPs are left out.
machine_networks() {
  echo "machine $THIS_HOST"
  ip -o addr show | awk -v own="$THIS_ADDRESS" '
    index($4 "/", own "/") == 1 { print "address", $2, $4; next }
    / scope global / && !/ (secondary|temporary|deprecated|nodad) / && $4 ~ /\// && $4 !~ /[.].*\/32$|\/128$/ { print "network", $2, $4 }' ||
    fail 'the addresses of this machine' 'an error of ip'
}

# machine_counterpart KIND NETWORK: prints interface and address of this machine that correspond to those of another.
machine_counterpart() {
  local own inside
  own=$(machine_networks) || exit
  if [ "$1" = address ]; then awk '$1 == "address" { print $2, $3; exit }' <<< "$own"; return; fi
  inside=$(ip -o addr show to "$2") || fail "the addresses of this machine in $2" 'an error of ip'
  awk 'list == "own" { own[$3] = 1; next } $4 in own { print $2, $4; exit }' list=own <(echo "$own") list=inside - <<< "$inside"
}

# machine_replacements NETWORKS: takes the lines of machine_networks of another machine. Prints kind, its value, and that of this machine or `-`.
machine_replacements() {
  local kind name network found address
  while read -r kind name network; do
    if [ "$kind" = machine ]; then echo "name $name $THIS_HOST"; fi
    if [ "$kind" != address ] && [ "$kind" != network ]; then continue; fi
    found=$(machine_counterpart "$kind" "$network") || exit
    address=${found#* } address=${address%/*}
    echo "address ${network%/*} ${address:--}"
    if [ -n "$found" ]; then echo "interface $name ${found% *}"; fi
  done <<< "$1"
}

# machine_adapt NETWORKS [keep-servers]: filters a file of the other machine. A name is replaced only after a key for it. With keep-servers, the
# servers of a load balancer and the peers of keepalived stay.
machine_adapt() {
  local replacements
  replacements=$(machine_replacements "$1") || exit
  list=$replacements awk -v keeps_servers="${2:-}" '
    function applies(i, before, after) {
      if (old[i] == new[i] || before ~ /[A-Za-z0-9._]$|[A-Za-z0-9]-$/) return 0
      if (after ~ (old[i] ~ /:/ ? "^[0-9A-Fa-f:]" : "^([A-Za-z0-9_-]|[.][0-9])")) return 0
      return kind[i] != "name" || tolower(previous " " before) ~ /node.?name|hostname|router_id/
    }
    function adapted(text,   done, i) {
      while (text != "") {
        for (i = 1; i <= count; i++) if (index(text, old[i]) == 1 && applies(i, done, substr(text, length(old[i]) + 1))) break
        if (i <= count && new[i] == "-") lacking = old[i]
        done = done (i <= count ? new[i] : substr(text, 1, 1)); text = substr(text, i <= count ? length(old[i]) + 1 : 2)
      }
      return done
    }
    BEGIN {
      count = split(ENVIRON["list"], lines, "\n")
      for (i = 1; i <= count; i++) { split(lines[i], word, " "); kind[i] = word[1]; old[i] = word[2]; new[i] = word[3] }
    }
    {
      for (i = 1; i <= count && !index($0, old[i]);) i++
      is_server = /(^|[ \t{;])(real_)?server[ \t]+[^ \t{]|^[ \t]*(unicast_peer|[0-9A-Fa-f]*[.:][0-9A-Fa-f.:]*[ \t\r]*([#!].*)?$)/
      print (i > count || keeps_servers && is_server ? $0 : adapted($0)); previous = $0
    }
    END { if (lacking != "") { print "a file has the address " lacking > "/dev/stderr"; exit 1 } }' ||
    fail "an address of $THIS_HOST in the same network" 'none' 'connect the machine to that network'
}

# machine_adapt_file NETWORKS FILE [keep-servers]: prints the adapted file.
machine_adapt_file() { machine_adapt "$1" "${3:-}" < "$2"; }
