# Made by replank 0.2.0. Change the spec, not this file.
# One step of the plan: plan.yml includes this file for each.
- name: "{{ replank_step }}: read its commands"
  ansible.builtin.raw: "{{ replank_runner }} about {{ replank_step | quote }} {{ replank_digest }}"
  register: replank_about
  changed_when: false
  check_mode: false

- name: "{{ replank_step }}: ask before something is taken away"
  ansible.builtin.pause:
    prompt: "{{ replank_question }} Type yes to go on"
  register: replank_answer
  when:
    - replank_question != ''
    - approve | default('') not in [replank_step, 'all']
    - not ansible_check_mode
    # Nobody can answer there: approve the step with a variable.
    - awx_job_id is not defined
    - semaphore_vars is not defined

- name: "{{ replank_step }}: go on only if that was approved"
  ansible.builtin.assert:
    that: replank_question == '' or approve | default('') in [replank_step, 'all'] or replank_answer.user_input | default('') == 'yes'
    fail_msg: "{{ replank_question }} Approve it with -e approve={{ replank_step }}"
    quiet: true
  when: not ansible_check_mode

# Outside of the block: whoever is refused because somebody else is at work must not take that lock away.
- name: "{{ replank_step }}: note that it begins"
  ansible.builtin.raw: "{{ replank_runner }} begin {{ replank_step | quote }}"
  changed_when: false

- name: "{{ replank_step }}: its commands"
  block:
    - name: "{{ replank_step }}: each command"
      ansible.builtin.include_tasks: command.yml
      loop: "{{ replank_commands }}"
      loop_control:
        loop_var: replank_command
        label: "{{ replank_command[1] }}"

    - name: "{{ replank_step }}: note that it is done"
      ansible.builtin.raw: "{{ replank_runner }} end {{ replank_step | quote }}"
      changed_when: false
  always:
    - name: "{{ replank_step }}: let others work"
      ansible.builtin.raw: "{{ replank_runner }} drop"
      changed_when: false
