# Title and reason of a clean-up where the machine was no Kubernetes node.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{% if comes_back %}{{ here.name }} joins again as a new machine.{% else %}{{ here.name }} has no role any more. What is left on it could be started by accident later.{% endif %}"
  zh: "{% if comes_back %}{{ here.name }} 将作为新机器重新加入。{% else %}{{ here.name }} 已不再承担任何角色。残留内容日后可能被误启动。{% endif %}"
