# Ends the removal of a machine that is reinstalled with the same release. The step that waits for the new installation looks for this file.
run:
  - each: marked
    note: {en: "Mark this installation with a file that the new one will not have", zh: "用一个文件标记当前安装；重装后该文件将不存在"}
    on: "{{ item }}"
    call: os_mark_installation
