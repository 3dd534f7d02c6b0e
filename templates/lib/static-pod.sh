# shellcheck shell=bash
# keepalived or HAProxy as a static pod, with the functions of service.sh. While the pod is stopped, its manifest is in the backups.

# pod_manifest NAME
pod_manifest() { if [ "$1" = keepalived ]; then echo "$PLAN_KEEPALIVED_MANIFEST"; else echo "$PLAN_BALANCER_MANIFEST"; fi; }

# pod_pid NAME: finds the main process by its name in the host network. pod_assert_expected has shown that there is no other.
pod_pid() { pgrep --oldest --exact --ns 1 --nslist net "$1"; }

# pod_runs NAME
pod_runs() { process_exists --exact --ns 1 --nslist net "$1"; }

# pod_is_enabled NAME
pod_is_enabled() { [ -e "$(pod_manifest "$1")" ]; }

# pod_annotated FILE: prints the manifest with a new annotation. For an unchanged one, kubelet v1.34.3 waits up to 27 s (CrashLoopBackOff).
pod_annotated() { kubectl annotate --local --overwrite -f "$1" -o yaml replank/started="$(date +%s%N)"; }

# pod_start NAME
pod_start() {
  local saved next
  saved=$(backup_directory)/$1.yaml next=$(staged_path "$(pod_manifest "$1")")
  if ! pod_is_enabled "$1"; then
    install -m 0600 "$saved" "$next"
    if [ -e "$saved.ran" ]; then pod_annotated "$saved" > "$next"; fi
    commit_file "$(pod_manifest "$1")"
  fi
  wait_until 90 0.5 pod_runs "$1" || fail "the pod of $1 to start within 90 s" 'no process' 'see crictl ps -a, crictl logs and journalctl -u kubelet'
}

# pod_enable NAME
pod_enable() { pod_start "$1"; }

# pod_stop NAME: sends the signal itself. The kubelet is slow, and the STOPSIGNAL of HAProxy's image waits for all connections.
pod_stop() {
  local pid
  if pod_is_enabled "$1"; then
    save_output "$(backup_directory)/$1.yaml" cat "$(pod_manifest "$1")"
    touch "$(backup_directory)/$1.yaml.ran"
  fi
  rm -f "$(pod_manifest "$1")"
  if pid=$(pod_pid "$1"); then kill -TERM "$pid" || true; fi
  wait_until 30 0.05 negate pod_runs "$1" || fail "$1 to stop within 30 s" 'its process'
}

# pod_disable NAME
pod_disable() { pod_stop "$1"; }

# pod_kill NAME
pod_kill() { pod_stop "$1"; }

# pod_reload NAME: keepalived(8), SIGNALS; HAProxy's management guide, "Stopping and restarting HAProxy".
pod_reload() { if [ "$1" = keepalived ]; then kill -HUP "$(pod_pid "$1")"; else kill -USR2 "$(pod_pid "$1")"; fi; }

# pod_run NAME COMMAND...
pod_run() {
  local pid
  pid=$(pod_pid "$1") || fail "the pod of $1 to run" 'no process'
  env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin nsenter --target "$pid" --mount --pid --root --wd "${@:2}"
}

# pod_assert_mounts NAME PATH PATH_IN_POD
pod_assert_mounts() { [ "/proc/$(pod_pid "$1")/root$3" -ef "$2" ] || fail "the pod of $1 to mount $2 as $3" 'another file there, or none'; }

# pod_configuration NAME PATH
pod_configuration() {
  local pid file
  pid=$(pod_pid "$1") || fail "the pod of $1 to run" 'no process'
  file=$(tr '\0' '\n' < "/proc/$pid/cmdline" | sed -nE '/^(-f|--use-file)$/{ n; p; }; s/^--use-file=//p')
  pod_assert_mounts "$1" "$2" "${file:-$2}"
  echo "${file:-$2}"
}

# pod_accept PATH MODE: writes PATH.replank into the file.
pod_accept() {
  assert_files "$1.replank"
  touch "$1"
  chmod "$2" "$1"
  overwrite_file "$1.replank" "$1"
  rm -f "$1.replank"
}

# pod_restore SOURCE PATH
pod_restore() { overwrite_file "$@"; }

# pod_images FILE
pod_images() { sed 's/#.*//' "$1" | tr -d "\"'\r" | { grep -oE '(^|[ {,])image: *[^ ,}]+' || true; } | sed 's/.*image: *//'; }

# pod_assert_expected NAME PATH: the pod has one container, runs alone, and its manifest fits another machine.
pod_assert_expected() {
  local manifest file pid pids
  manifest=$(pod_manifest "$1")
  [ -s "$manifest" ] || fail "the pod of $1 in $manifest" 'no such file'
  if service_runs "$1"; then fail "the pod of $1 alone" "$1.service too"; fi
  [ "$(pod_images "$manifest" | wc -l)" = 1 ] || fail "the pod of $1 to have one container" "the images $(pod_images "$manifest")"
  if grep -qwF "$THIS_ADDRESS" "$manifest"; then fail "the pod of $1 to fit any machine" "$THIS_ADDRESS in its manifest"; fi
  pod_annotated "$manifest" > /dev/null || fail "kubectl to read the manifest of the pod of $1" 'the error above'
  file=$(pod_configuration "$1" "$2")
  pids=$(process_ids --exact --ns 1 --nslist net "$1")
  for pid in $pids; do
    [ "/proc/$pid/root$file" -ef "$2" ] || [ ! -e "/proc/$pid/root" ] || fail "the pod of $1 alone" "another $1 as process $pid"
  done
}

# pod_assert_absent NAME
pod_assert_absent() {
  if pod_runs "$1" || pod_is_enabled "$1" || service_is_enabled "$1"; then
    fail "no $1 on this machine" 'one that runs, or starts at boot' "disable it, and remove $(pod_manifest "$1")"
  fi
}

# pod_pull_image NAME
pod_pull_image() {
  local image
  image=$(pod_images "$(backup_directory)/$1.yaml")
  cri_detect
  cri_pull "$image" || fail "the image $image" 'the error above'
}

# pod_copy NAME FROM TO: on the workstation. The machine gets the manifest for later, and the image.
pod_copy() {
  copy_file "$2" "$3" "$(pod_manifest "$1")" 0600 "$(backup_directory)/$1.yaml"
  on_machine "$3" pod_pull_image "$1"
}

# pod_assert_keepalived: the pod can also run the health check of the plan.
pod_assert_keepalived() {
  pod_assert_expected keepalived /etc/keepalived/keepalived.conf
  pod_assert_mounts keepalived /etc/keepalived/check_apiserver.sh /etc/keepalived/check_apiserver.sh
  pod_run keepalived sh -c 'command -v curl' > /dev/null || fail 'the pod of keepalived to have curl' 'none in its image'
}

# pod_assert_balancer_possible
pod_assert_balancer_possible() {
  pod_assert_absent "$PLAN_BALANCER"
  made_in_this_run "$PLAN_BALANCER_FILE" '.*' || assert_ports_free "$PLAN_BALANCER_PORT"
}
