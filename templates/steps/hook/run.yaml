# A hook: a step of the team's own. Its commands are those of the spec; like all others, they stop at the first error.
title: {en: "{{ title_en }}", zh: "{{ title_zh }}"}
why:
  en: "This step is a hook: its commands come from the spec."
  zh: "该步骤由负责该集群的团队在 spec 中加入。"
preconditions:
  - {each: before, on: "{{ item.on }}", shell: "{% if item.shell is not startingwith('set -euo pipefail') %}set -euo pipefail\n{% endif %}{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
run:
  - {each: commands, on: "{{ item.on }}", shell: "{% if item.shell is not startingwith('set -euo pipefail') %}set -euo pipefail\n{% endif %}{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
verify:
  - {each: after, on: "{{ item.on }}", shell: "{% if item.shell is not startingwith('set -euo pipefail') %}set -euo pipefail\n{% endif %}{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
rollback:
  - {each: undo, on: "{{ item.on }}", shell: "{% if item.shell is not startingwith('set -euo pipefail') %}set -euo pipefail\n{% endif %}{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
noWayBack:
  en: "{% if not undo %}The spec defines no rollback for this hook.{% endif %}"
  zh: "{% if not undo %}spec 没有为该 hook 定义回滚。{% endif %}"
pause: {en: "Yes, after its commands have ended.", zh: "可以，但须等其命令全部结束。"}
