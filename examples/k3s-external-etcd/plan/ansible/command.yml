# Made by replank 0.3.0. Change the spec, not this file.
# One command of a step: step.yml includes this file for each.
- name: "{{ replank_step }} {{ replank_command[1] }}: read the identity of its machine"
  ansible.builtin.raw: "{{ replank_runner }} identity {{ replank_command[2] }} {{ replank_step | quote }}"
  delegate_to: workstation
  when: replank_command[2] != 'workstation'
  register: replank_identity
  changed_when: false
  check_mode: false

- name: "{{ replank_step }} {{ replank_command[1] }} on {{ replank_command[2] }}: {{ replank_command[5] | default('') }}"
  ansible.builtin.script:
    cmd: "{{ replank_standalone.stdout | trim | quote }} {{ replank_command[1] }} {{ replank_step | basename }}"
    executable: bash
    chdir: "{{ replank_directory if replank_command[2] == 'workstation' else omit }}"
  become: "{{ replank_command[2] != 'workstation' }}"
  environment:
    REPLANK_IDENTITY: "{{ replank_identity.stdout | default('') | trim }}"
  # A machine that gets another address has a second host in the inventory.
  delegate_to: "{{ replank_command[2] ~ ('.moved' if hostvars[replank_command[2]].replank_moved | default('') == replank_command[3] else '') }}"
  register: replank_outcome
  changed_when: replank_command[1].startswith('run.')
  failed_when: false
  check_mode: false

- name: "{{ replank_step }} {{ replank_command[1] }}: write it into the record"
  ansible.builtin.raw: "{{ replank_runner }} note {{ replank_step | quote }} {{ replank_command[1] }} {{ replank_command[2] }} {{ 'done' if replank_outcome.rc == 0 else 'FAILED' }} {{ (replank_outcome.stdout ~ replank_outcome.stderr)[-60000:] | quote }}"
  delegate_to: workstation
  changed_when: false

- name: "{{ replank_step }} {{ replank_command[1] }}: stop if it failed"
  ansible.builtin.assert:
    that: replank_outcome.rc == 0
    fail_msg: "{{ (replank_outcome.stdout ~ replank_outcome.stderr).splitlines()[-40:] }}"
    quiet: true
