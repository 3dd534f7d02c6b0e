# shellcheck shell=bash
# Sourced by the last line of every step.sh: loads settings.sh and the library files that it lists, then runs the step.
# `bash step.sh standalone` prints all of that as one script, which run.sh and the playbook send to the machines.

plan_directory=${BASH_SOURCE[0]%/lib/load.sh}
# shellcheck source=/dev/null
source "$plan_directory/settings.sh" || exit
if [ "${1:-}" = standalone ]; then
  cat "$plan_directory/settings.sh" || exit
  for file in $LIBRARY; do cat "$plan_directory/lib/$file" || exit; done
  sed '$d' "$0" && echo 'main "$@"; exit'
  exit
fi
for file in $LIBRARY; do
  # shellcheck source=/dev/null
  source "$plan_directory/lib/$file" || exit
done
step_help=$plan_directory/steps/help main "$@"
exit
