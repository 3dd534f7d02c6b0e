# Made by replank 0.3.0. Change the spec, not this file.
#
#   ansible-playbook -i ansible/inventory.yml ansible/plan.yml
#
# Runs the remaining steps, as run.sh does, and keeps the same record: either continues where the other stopped. Every command runs on its
# machine as the step.sh of its step has it; nothing but bash is needed there. The playbook stops at the first command that fails.
#
#   --check             runs only the checks of the next step
#   -e last=STEP        stops after this step; `approval` stops before the first one that is not approved
#   -e approve=STEPS    runs these destructive steps without a prompt: 7,9 or ..9 or all
#   -e exclusive=true   no other playbook runs, so the lock of one that was cancelled is removed
- import_playbook: setup.yml

- name: Read the options
  hosts: workstation
  gather_facts: false
  become: false
  tasks:
    - name: Find the steps that they name
      ansible.builtin.raw: >-
        cd {{ replank_plan | default(playbook_dir | dirname) | quote }} && bash run.sh for-a-playbook options
        {{ last | default('') | string | quote }} {{ [approve | default('')] | flatten | join(',') | quote }}
        '{{ 'yes' if exclusive | default(false) | bool and not ansible_check_mode else '' }}'
      register: replank_resolved
      changed_when: false
      check_mode: false

    - name: Print the step before which the playbook stops
      ansible.builtin.debug: {msg: "{{ item[8:] }}"}
      loop: "{{ replank_resolved.stdout_lines | select('match', 'waiting') | list }}"

- name: Run the plan
  hosts: workstation
  gather_facts: false
  become: false
  vars:
    # The path of the plan on the workstation. Set replank_plan where the playbook runs elsewhere, as in AWX.
    replank_directory: "{{ hostvars.workstation.replank_plan | default(playbook_dir | dirname) }}"
    replank_options: "{{ hostvars.workstation.replank_resolved.stdout_lines | map('split', '\t') | list }}"
    replank_last: "{{ replank_options | selectattr('0', 'equalto', 'last') | map('last') | join | quote }}"
    replank_runner: "cd {{ replank_directory | quote }} && bash run.sh for-a-playbook{{ '' if inventory_hostname == 'workstation' else ' in-wave' }}"
    replank_digest: "{{ lookup('file', playbook_dir ~ '/../SHA256SUMS', rstrip=false) | hash('sha256') }}"
    # The output of run.sh for a step: lines of words, separated by tabs.
    replank_lines: "{{ replank_about.stdout_lines | map('split', '\t') | list }}"
    replank_script: "{{ replank_lines | selectattr('0', 'equalto', 'script') | map('last') | first }}"
    replank_question: "{{ replank_lines | selectattr('0', 'equalto', 'asks') | map('last') | first | default('') }}"
    replank_wanted: "{{ '^preconditions[.]' if ansible_check_mode else '^(preconditions|run|verify)[.]' }}"
    replank_commands: "{{ replank_lines | selectattr('0', 'equalto', 'command') | selectattr('1', 'match', replank_wanted) | list }}"
  tasks:
    - name: Read which steps are left
      ansible.builtin.raw: "{{ replank_runner }} left {{ replank_last }} {{ replank_wave | default('') }}"
      register: replank_left
      changed_when: false
      check_mode: false

    - name: Run each remaining step
      ansible.builtin.include_tasks: step.yml
      loop: "{{ replank_left.stdout_lines[:0 if replank_wave is defined else 1] if ansible_check_mode else replank_left.stdout_lines }}"
      loop_control:
        loop_var: replank_step
