# SPDX-License-Identifier: GPL-2.0-or-later
- name: Make a private directory
  ansible.builtin.tempfile:
    state: directory
    prefix: gaussha.
  register: gaussha_private
  changed_when: false
  check_mode: false

- name: Make the cluster as its file says
  any_errors_fatal: true
  vars:
    gaussha_text: "{{ lookup('ansible.builtin.template', gaussha_file) }}"
    gaussha_options: >-
      {{ ['--json', '--password-file', gaussha_private.path ~ '/password',
          '--dry-run' if ansible_check_mode else '--yes'] }}
  block:
    # In a file, the password stays out of the logs and the list of processes.
    - name: Copy the password
      ansible.builtin.copy:
        content: "{{ gaussha_password }}\n"
        dest: "{{ gaussha_private.path }}/password"
        mode: "0600"
      no_log: true
      changed_when: false
      check_mode: false

    - name: Prepare the host
      ansible.builtin.command:
        argv: >-
          {{ ['gaussha', 'prepare', '--port', (gaussha_text | from_yaml).port | default(15400) | string]
             + (['--archive', gaussha_archive] if gaussha_archive else [])
             + (['--sha256', gaussha_sha256] if gaussha_sha256 else [])
             + gaussha_options }}
      register: gaussha_prepared
      changed_when: (gaussha_prepared.stdout | from_json)['differs' if ansible_check_mode else 'changed']
      check_mode: false

    - name: Apply the file
      ansible.builtin.command:
        argv: "{{ ['gaussha', 'apply', '/dev/stdin'] + gaussha_options }}"
        stdin: "{{ gaussha_text }}"
      when: inventory_hostname == gaussha_host
      register: gaussha_applied
      failed_when: gaussha_applied.rc not in [0, 3]
      changed_when: gaussha_applied.rc == 3 or (gaussha_applied.stdout | from_json).changed
      check_mode: false
  always:
    - name: Delete the private directory
      ansible.builtin.file:
        path: "{{ gaussha_private.path }}"
        state: absent
      changed_when: false
      check_mode: false
