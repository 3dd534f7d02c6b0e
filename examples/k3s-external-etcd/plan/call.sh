#!/usr/bin/env bash
# Made by replank 0.3.0. Change the spec, not this file.
# `bash call.sh FUNCTION ARGUMENT...` runs a function of the library for run.sh, in the plan directory.
# shellcheck source=/dev/null
source ./settings.sh || exit
for file in $LIBRARY; do
  # shellcheck source=/dev/null
  if [ "$file" != step.sh ]; then source "lib/$file" || exit; fi
done
strict_mode
if kubeconfig_is_chosen; then kubeconfig_select; fi
"$@"
