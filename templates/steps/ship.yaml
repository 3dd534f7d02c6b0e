# Copies one file of the step to its machine. The file is put in place by one rename, so that no program reads half of it.
run:
  - note:
      en: "Copy {{ file.name }} to {{ here.name }}"
      zh: "将 {{ file.name }} 复制到 {{ here.name }}"
    on: workstation
    call: install_file {{ file.name }} {{ here.name }} {{ file.destination }} {{ file.owner }} {{ file.mode }}
