# Part of the removal of a machine that is installed again from its own disk.
preconditions:
  - note: {en: "The files for the new installation are present", zh: "重新安装所需的文件齐全"}
    on: "{{ here.name }}"
    call: k3s_assert_media {{ k3s.binary }} {{ k3s.images | join(' ') }}
    inAdvance: always
