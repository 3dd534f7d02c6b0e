#!/usr/bin/env bash
# What every command of a step begins with here.
set -uo pipefail
export at=0
# Every statement runs in the foreground here, and those that follow may read $!.
: &
ended() {
  : "${block:?}"
  if [ "$2" != 0 ]; then printf '%s\t%s\t%s\n' "$block" "$1" "$2" >> /commands/ended; fi
  return "$2"
}
command_not_found_handle() { return 0; }
sleep() { SECONDS=$((SECONDS + 600)); }
# In place of the library's: nothing ends the script, a wait tries once, and every machine is this one.
strict_mode() { :; }
fail() { :; }
wait_until() { "${@:3}"; }
in_turn() { ("${@:3}"); }
assert_host() { export THIS_HOST=$1 THIS_ADDRESS=192.0.2.1; }
into_machine() { (assert_host "$1"; "${@:2}"); }
export -f ended command_not_found_handle sleep
