# Made by replank 0.2.0. Change the spec, not this file.
#
#   ansible-playbook -i ansible/inventory.yml ansible/plan.yml
#
# Runs the remaining steps, as run.sh does, and keeps the same record: either continues where the other stopped. Every command runs on its
# machine as the step.sh of its step has it; nothing but bash is needed there. The playbook stops at the first command that fails.
#
#   --check             runs only the checks of the next step
#   -e last=STEP        stops after this step
#   -e approve=STEP     runs a destructive step without a prompt; `all` for all of them
- name: Run the plan
  hosts: workstation
  gather_facts: false
  vars:
    # The path of the plan on the workstation. Set it where the playbook runs elsewhere, as in AWX.
    replank_plan: "{{ playbook_dir | dirname }}"
    replank_runner: "cd {{ replank_plan | quote }} && bash run.sh for-a-playbook{{ '' if inventory_hostname == 'workstation' else ' in-wave' }}"
    replank_digest: "{{ lookup('file', playbook_dir ~ '/../SHA256SUMS', rstrip=false) | hash('sha256') }}"
    # The output of run.sh for a step: lines of words, separated by tabs.
    replank_lines: "{{ replank_about.stdout_lines | map('split', '\t') | list }}"
    replank_script: "{{ replank_lines | selectattr('0', 'equalto', 'script') | map('last') | first }}"
    replank_question: "{{ replank_lines | selectattr('0', 'equalto', 'asks') | map('last') | first | default('') }}"
    replank_wanted: "{{ '^preconditions[.]' if ansible_check_mode else '^(preconditions|run|verify)[.]' }}"
    replank_commands: "{{ replank_lines | selectattr('0', 'equalto', 'command') | selectattr('1', 'match', replank_wanted) | list }}"
  tasks:
    - name: Read which steps are left
      ansible.builtin.raw: "{{ replank_runner }} left {{ last | default('') | quote }} {{ replank_wave | default('') }}"
      register: replank_left
      changed_when: false
      check_mode: false

    - name: Run each remaining step
      ansible.builtin.include_tasks: step.yml
      loop: "{{ replank_left.stdout_lines[:0 if replank_wave is defined else 1] if ansible_check_mode else replank_left.stdout_lines }}"
      loop_control:
        loop_var: replank_step
