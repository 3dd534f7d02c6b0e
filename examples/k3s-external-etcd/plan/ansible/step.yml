# Made by replank 0.3.0. Change the spec, not this file.
# One step of the plan: the playbook includes this file for each.
- name: "{{ replank_step }}: read its commands"
  ansible.builtin.raw: "{{ replank_runner }} about {{ replank_step | quote }} {{ replank_digest }}"
  delegate_to: workstation
  register: replank_about
  changed_when: false
  check_mode: false

- name: "{{ replank_step }}: prompt before a destructive step"
  ansible.builtin.pause:
    prompt: "{{ replank_question }} Type yes to continue"
  register: replank_answer
  when:
    - replank_question != ''
    - "['approved', replank_step] not in replank_options"
    - not ansible_check_mode
    # AWX and Semaphore cannot prompt: approve the step with a variable.
    - awx_job_id is not defined
    - semaphore_vars is not defined

- name: "{{ replank_step }}: continue only if the step is approved"
  ansible.builtin.assert:
    that: replank_question == '' or ['approved', replank_step] in replank_options or replank_answer.user_input | default('') == 'yes'
    fail_msg: "{{ replank_question }} Approve it with -e approve={{ replank_step }}"
    quiet: true
  when: not ansible_check_mode

# Outside of the block: a run that fails to get the lock must not release it.
- name: "{{ replank_step }}: take the lock, and record the start"
  ansible.builtin.raw: "{{ replank_runner }} begin {{ replank_step | quote }}"
  delegate_to: workstation
  changed_when: false

- name: "{{ replank_step }}: its commands"
  block:
    - name: "{{ replank_step }}: combine its step.sh with the library, where the playbook runs"
      ansible.builtin.raw: "file=$(mktemp) && bash {{ (playbook_dir | dirname ~ '/' ~ replank_script) | quote }} standalone > \"$file\" && echo \"$file\""
      delegate_to: localhost
      vars: {ansible_become: false}
      register: replank_standalone
      changed_when: false
      check_mode: false

    - name: "{{ replank_step }}: each command"
      ansible.builtin.include_tasks: command.yml
      loop: "{{ replank_commands }}"
      loop_control:
        loop_var: replank_command
        label: "{{ replank_command[1] }}"

    - name: "{{ replank_step }}: record the step as done"
      ansible.builtin.raw: "{{ replank_runner }} end {{ replank_step | quote }}"
      delegate_to: workstation
      changed_when: false
  always:
    - name: "{{ replank_step }}: release the lock"
      ansible.builtin.raw: "{{ replank_runner }} drop"
      delegate_to: workstation
      changed_when: false

    - name: "{{ replank_step }}: delete the combined script"
      ansible.builtin.raw: "rm -f {{ replank_standalone.stdout | trim | quote }}"
      delegate_to: localhost
      vars: {ansible_become: false}
      changed_when: false
      check_mode: false
