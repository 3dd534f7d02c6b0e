# Ends the join of a machine at its new address.
run:
  - note: {en: "Delete the file by which the machine was recognized at its new address", zh: "删除用于在新地址上识别该机器的文件"}
    on: "{{ here.name }}"
    call: address_unmark
