# Made by replank 0.3.0. Change the spec, not this file.
# Checks machines, cluster and workloads for the whole plan, as `run.sh check` does.
- import_playbook: setup.yml

- name: Check the plan
  hosts: workstation
  gather_facts: false
  become: false
  tasks:
    - name: Run run.sh
      ansible.builtin.raw: >-
        cd {{ replank_plan | default(playbook_dir | dirname) | quote }} &&
        echo '{{ lookup('file', playbook_dir ~ '/../SHA256SUMS', rstrip=false) | hash('sha256') }}  SHA256SUMS' | sha256sum --check --quiet &&
        bash -o pipefail -c 'bash run.sh check < /dev/null 2>&1 | cat'
      register: replank_outcome
      failed_when: false
      changed_when: false
      check_mode: false

    - name: Print its output
      ansible.builtin.debug: {var: replank_outcome.stdout_lines}
      failed_when: replank_outcome.rc | default(0) != 0
