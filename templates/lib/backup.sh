# shellcheck shell=bash
# What steps save for their rollback: in the record on the workstation, and in /var/backups/replank on the machines. Both belong to one run.

# record_directory
record_directory() { echo "${REPLANK_RECORD:-$HOME/replank-backups}/$PLAN_MIGRATION"; }

# record_file SUFFIX: prints the path of a file of this step on the workstation.
record_file() { echo "$(record_directory)/${PLAN_STEP//\//.}.$1"; }

# backup_directory
backup_directory() { echo "/var/backups/replank/$PLAN_MIGRATION"; }

# backup_file SUFFIX: prints the path of a file of this step on a machine.
backup_file() { echo "$(backup_directory)/${PLAN_STEP//\//.}.$1"; }

# save_output FILE COMMAND...: writes the output to a private file, whole or not at all.
save_output() {
  [ -d "${1%/*}" ] || install -d -m 0700 "${1%/*}"
  (umask 077; : > "$1.part")
  "${@:2}" > "$1.part"
  # shellcheck disable=SC2181 # in the condition itself, the command would run without strict mode
  [ "$?" = 0 ] || return 1
  sync "$1.part"
  mv -f "$1.part" "$1"
}

# save_once FILE COMMAND...: the same, unless the file exists. A step that is repeated keeps the state from before its first attempt.
save_once() { [ -e "$1" ] || save_output "$@"; }

# archive_paths PATH...: prints a compressed archive of those that exist.
archive_paths() { existing_paths "$@" | sed 's|^/||' | tar -C / -czf - -T -; }

# backup_paths SUFFIX PATH...: saves files of this machine before the step changes them.
backup_paths() { save_once "$(backup_file "$1")" archive_paths "${@:2}"; }

# has_backup SUFFIX: succeeds if the step got as far as its backup. Otherwise it has changed nothing, and its rollback restores nothing.
has_backup() {
  if [ ! -e "$(backup_file "$1")" ]; then echo 'nothing to restore: the step stopped before it changed the files'; return 1; fi
  tar -tzf "$(backup_file "$1")" > /dev/null || fail "a readable archive in $(backup_file "$1")" 'a damaged one'
}

# restore_paths SUFFIX: unpacks the backup.
restore_paths() { unpack_archive "$(backup_file "$1")"; }

# mark_restored FILE: renames a backup, so that the step makes a new one when it is repeated: the files may have been edited in between.
mark_restored() { if [ -e "$1" ]; then mv -f "$1" "$1.brought-back"; fi; }

# made_by_plan FILE: succeeds if any plan wrote the file.
made_by_plan() { grep -qs '^# Made by replank ' "$1"; }

# made_in_this_run FILE [STEP]: succeeds if this step wrote the file, or a step that matches the regular expression. A file of an earlier run has
# the same header, but is older than the file `run`, which the first step creates on every machine.
made_in_this_run() { grep -qs "^# Made by replank .* for step ${2:-$PLAN_STEP}\.\$" "$1" && [ ! "$(backup_directory)/run" -nt "$1" ]; }

# is_workstation NAME: succeeds if the machine is the workstation, which needs its kubeconfig and its record until the plan has ended.
is_workstation() {
  command -v ip > /dev/null && holds_address "$(machine_address "$1")" || return 1
  echo "$1 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $(record_directory), which contain keys"
}

# backup_move_to_workstation NAME: the backups on a machine contain keys of the cluster, which must not leave with it. Snapshots are not copied.
backup_move_to_workstation() {
  if is_workstation "$1"; then return; fi
  on_machine "$1" mkdir -p /var/backups/replank
  save_once "$(record_file backups.tar.gz)" on_machine "$1" tar -C /var/backups/ -czf - --exclude='*.db' --exclude='*.db.part' \
    --exclude='replank/*/shared' replank
  tar -tzf "$(record_file backups.tar.gz)" > /dev/null
  on_machine "$1" delete_tree /var/backups/replank
  echo "the backups of $1 are in $(record_file backups.tar.gz)"
}
