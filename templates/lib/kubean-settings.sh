# shellcheck shell=bash
# Finds settings that kubespray would overwrite in the ConfigMaps of the operator. The workstation calls these.

# kubean_flatten KEY: filters YAML into sorted lines of `path = value`. Two files with the same meaning give the same lines, whatever their quotes,
# comments and order of keys; only the order of the machines in the groups kube_control_plane and etcd counts. A text keeps its quotes if it would
# have another type without them. Unsupported syntax is refused with its line number, and is not printed.
# The hosts and variables in the file `replaced` of the step are left out.
kubean_flatten() {
  awk -v key_name="$1" -v list="steps/$PLAN_STEP/replaced" '
    BEGIN {
      is_hosts = key_name == "hosts.yml"
      while ((getline line < list) > 0) if (split(line, words, " ") == 2 && words[1] == (is_hosts ? "host" : "variable")) replaced[words[2]] = 1
    }
    function is_replaced(path) {
      if (is_hosts && !sub(/^all\.(children\.[^.]*\.)?hosts\./, "", path)) return 0
      sub(/\..*/, "", path)
      return path in replaced
    }
    function refuse(what) { print "line " NR ": " what > "/dev/stderr"; failed = 1; exit 2 }
    function emit(path, value,   name) {
      if (is_replaced(path)) return
      gsub(/\n/, "\\n", value)
      if (is_hosts && match(path, /^all\.children\.[^.]*\.hosts\./) && value == "null") {
        name = substr(path, RLENGTH + 1); path = substr(path, 1, RLENGTH - 1)
        path = path (path ~ /\.(kube_control_plane|etcd)\.hosts$/ ? sprintf("[%04d]", ++members[path]) : "[]"); value = name
      } else if (is_hosts && path ~ /^all\.children\./ && value == "null") return
      print path " = " value
    }
    function word(text, quoted) {
      if (quoted && is_hosts) return text
      if (quoted && tolower(text) !~ /^(true|false|yes|no|on|off|null|~|[-+]?[0-9][0-9_]*(\.[0-9]*)?(e[-+]?[0-9]+)?)?$/) return text
      if (quoted) return "\"" text "\""
      if (text == "" || text == "~" || tolower(text) == "null") return "null"
      if (tolower(text) ~ /^(true|yes|on)$/) return "true"
      if (tolower(text) ~ /^(false|no|off)$/) return "false"
      return text
    }
    function blanks() { while (substr(text, at, 1) == " ") at++ }
    function in_quotes(   mark, result, c, d) {
      mark = substr(text, at++, 1)
      while ((c = substr(text, at++, 1)) != "") {
        if (c == mark && mark == "\047" && substr(text, at, 1) == mark) { result = result mark; at++ }
        else if (c == mark) return result
        else if (c == "\\" && mark == "\"") {
          d = substr(text, at++, 1)
          if (d == "n") result = result "\n"; else if (d == "t") result = result "\t"
          else if (d == "\"" || d == "\\" || d == "/" || d == " ") result = result d; else refuse("an escape that is not compared here")
        } else result = result c
      }
      refuse("quotes that do not end on their line")
    }
    function plain(ends,   rest, length_of) {
      rest = substr(text, at)
      if (rest ~ /^[&*!|>%@`?]/) refuse("an anchor, a tag or another unsupported indicator")
      length_of = match(rest, ends) ? RSTART - 1 : length(rest)
      at += length_of; rest = substr(rest, 1, length_of); sub(/ +$/, "", rest)
      return rest
    }
    function in_flow(path,   c, n, key) {
      blanks(); c = substr(text, at, 1)
      if (c == "\"" || c == "\047") { emit(path, word(in_quotes(), 1)); return }
      if (c != "{" && c != "[") { emit(path, word(plain("[],[{}]|: |:$| #"), 0)); return }
      at++; blanks()
      while (substr(text, at, 1) != (c == "{" ? "}" : "]")) {
        if (at > length(text)) refuse("a bracket that does not end on its line")
        if (c == "{") {
          key = substr(text, at, 1) ~ /["\047]/ ? in_quotes() : plain("[],[{}]|: |:$| #")
          blanks(); if (substr(text, at++, 1) != ":") refuse("a key without a value")
          in_flow(path (path == "" ? "" : ".") key)
        } else in_flow(path "[" (n + 0) "]")
        n++; blanks()
        if (substr(text, at, 1) == ",") { at++; blanks() }
        else if (substr(text, at, 1) !~ /[]}]/) refuse("a bracket that is not understood")
      }
      at++
      if (!n) emit(path, c == "{" ? "null" : "[]")
    }
    function ended() { if (substr(text, at) !~ /^ *( #.*)?$/) refuse("something after a value that is not understood") }
    function close_down_to(column, keep_key) {
      while (depth && (column_of[depth] > column || (column_of[depth] == column && !(keep_key && !is_item[depth])))) {
        if (is_open[depth]) emit(path_of[depth], "null")
        depth--
      }
    }
    function enter(column, path, item) { depth++; column_of[depth] = column; path_of[depth] = path; is_item[depth] = item; is_open[depth] = 1 }
    function here() { if (depth) is_open[depth] = 0; return depth ? path_of[depth] : "" }
    function end_of_block() {
      sub(/\n+$/, "", block); if (clipped && block != "") block = block "\n"
      emit(path_of[depth], word(block, 1)); is_open[depth] = 0; block_of = 0
    }
    { sub(/\r$/, "") }
    block_of {
      match($0, /^ */)
      if ($0 ~ /^ *$/) { block = block "\n"; next }
      if (RLENGTH >= block_of) {
        if (!block_column) block_column = RLENGTH
        if (folded && RLENGTH > block_column) refuse("a folded text with lines that are indented further")
        line = substr($0, block_column + 1)
        if (!folded) block = block line "\n"
        else { gap = block ~ /\n$/ ? "" : " "; block = (block == "" ? "" : block gap) line }
        next
      }
      end_of_block()
    }
    /^ *(#|$)/ || /^---( |$)/ { next }
    /^ *\t/ { refuse("a tab") }
    {
      match($0, /^ */); column = RLENGTH; text = substr($0, column + 1)
      while (text ~ /^-( |$)/) {
        close_down_to(column, 1); parent = here()
        enter(column, parent "[" (items[parent]++ + 0) "]", 1)
        match(text, /^- */); column += RLENGTH; text = substr(text, RLENGTH + 1)
        if (text ~ /^(#.*)?$/) next
      }
      at = 1; first = substr(text, 1, 1)
      if (first == "{" || first == "[") { in_flow(here()); ended(); next }
      key = first == "\"" || first == "\047" ? in_quotes() : plain(": |:$| #")
      blanks()
      if (substr(text, at, 1) != ":") {
        if (!depth || !is_item[depth] || !is_open[depth]) refuse("a line that is neither a key nor an item")
        ended(); emit(here(), word(key, first == "\"" || first == "\047")); next
      }
      at++
      close_down_to(column, 0); parent = here()
      enter(column, parent (parent == "" ? "" : ".") key, 0)
      blanks(); rest = substr(text, at)
      if (rest ~ /^(#.*)?$/) next
      if (rest ~ /^[|>][-+]?( +#.*)?$/) {
        if (rest ~ /^.\+/) refuse("a block of text with a plus sign")
        folded = rest ~ /^>/; clipped = rest !~ /^.-/; block_of = column + 1; block = ""; block_column = 0; next
      }
      if (rest ~ /^["\047{[]/) { in_flow(here()); ended(); next }
      if (rest ~ /^[&*!%@`|>]/) refuse("an anchor, a tag or another unsupported indicator")
      sub(/ +#.*$/, "", rest); sub(/ +$/, "", rest)
      emit(here(), word(rest, 0))
    }
    END { if (failed) exit 2; if (block_of) end_of_block(); close_down_to(-1, 0) }' | LC_ALL=C sort
}

# kubean_hide_secrets: filters lines of `path = value`.
kubean_hide_secrets() { sed -E 's/^([^=]*(pass|secret|token|key|auth)[^=]*= ).*/\1(not shown)/I'; }

# kubean_assert_settings_kept: the plan has every setting of the operator, and the same groups. Member names are left to kubespray, which numbers
# them by their place in the list: fixed ones collide when the order changes (roles/etcd/tasks/join_etcd_member.yml, v2.23.0 to v2.31.0).
kubean_assert_settings_kept() {
  local key theirs ours lost added different=''
  local -x LC_ALL=C
  for key in hosts.yml group_vars.yml; do
    theirs=$(kubean_live "$key")
    ours=$(kubean_planned "$key")
    theirs=$(kubean_flatten "$key" <<< "$theirs") || fail "YAML that can be compared in the $key of the operator" 'the line above' 'write it in block style'
    ours=$(kubean_flatten "$key" <<< "$ours") || fail "YAML that can be compared in the $key of the plan" 'the line above'
    lost=$(lines_without "$theirs" "$ours" | grep -vE '^kube_version = |^all\.hosts\..*\.etcd_member_name = ' || true)
    added=$(lines_without "$ours" "$theirs")
    echo "$key, new with this plan:"
    kubean_hide_secrets <<< "${added:-nothing}"
    added=$(grep '^all\.children\.' <<< "$added" || true)
    if [ -n "$lost$added" ]; then different+=" $key"; echo "$key (< only in the operator, > only in the plan):" >&2; fi
    if [ -n "$lost" ]; then kubean_hide_secrets <<< "$lost" | sed 's/^/< /' >&2; fi
    if [ -n "$added" ]; then kubean_hide_secrets <<< "$added" | sed 's/^/> /' >&2; fi
  done
  [ -z "$different" ] || fail 'the settings of the operator in the plan' "the differences above in$different"
}
