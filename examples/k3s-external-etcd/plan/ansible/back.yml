# Made by replank 0.3.0. Change the spec, not this file.
# With -e step=STEP, rolls back that step and all later ones, as `run.sh rewind` does.
- import_playbook: setup.yml

- name: Roll back
  hosts: workstation
  gather_facts: false
  become: false
  tasks:
    - name: Run run.sh
      ansible.builtin.raw: >-
        cd {{ replank_plan | default(playbook_dir | dirname) | quote }} &&
        echo '{{ lookup('file', playbook_dir ~ '/../SHA256SUMS', rstrip=false) | hash('sha256') }}  SHA256SUMS' | sha256sum --check --quiet &&
        bash -o pipefail -c 'bash run.sh for-a-playbook options "" "" "$1" > /dev/null && bash run.sh rewind "$0" < /dev/null 2>&1 | cat' {{ step | string | quote }} '{{ 'yes' if exclusive | default(false) | bool else '' }}'
      register: replank_outcome
      failed_when: false
      changed_when: true

    - name: Print its output
      ansible.builtin.debug: {var: replank_outcome.stdout_lines}
      failed_when: replank_outcome.rc | default(0) != 0
