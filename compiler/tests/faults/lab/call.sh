# shellcheck shell=bash
# call.sh MACHINE|workstation FUNCTION ARGUMENT...: see `call` in world.sh.
source ./settings.sh
for file in /checkout/templates/lib/*.sh; do case $file in */load.sh | */step.sh) ;; *) source "$file" ;; esac; done
PLAN_STEP=${STEP:-70-case/case} PLAN_API_SERVER=https://api.example:6443
eval "${WITH:-}"
declare -F "$2" > /dev/null || { echo "no function $2"; exit 127; }
strict_mode
if [ "$1" = workstation ]; then "${@:2}"; else on_machine "$@"; fi
