# Checks a machine that becomes a control plane: kubeadm's release, ports, certificates for etcd, images, /etc/fstab.
why:
  en: "The machine becomes a control plane. This step checks what its API server needs: kubeadm of the cluster's release, the images, free ports, the certificate files for etcd, and that the file system for the data of etcd is mounted again after a reboot."
  zh: "该机器将成为控制平面节点。此时检查 API server 所需的一切：与集群同版本的 kubeadm、镜像、空闲端口、访问 etcd 的证书文件，以及 etcd 数据所在的文件系统在重启后会自动挂载。"
preconditions:
  - when: "!removes_node"
    note: {en: "kubeadm has the cluster's release, the ports are free, and the machine has no certificates of another one", zh: "kubeadm 版本与集群一致，端口空闲，且本机没有其他机器的证书"}
    on: "{{ here.name }}"
    call: control_plane_assert_possible
    timeoutSeconds: 60
  - when: kubeadm.files.not_copied
    note: {en: "The client certificate for etcd exists", zh: "访问 etcd 的客户端证书已就位"}
    on: "{{ here.name }}"
    call: assert_files {{ kubeadm.files.not_copied | map('quoted') | join(' ') }}
  - note: {en: "/etc/fstab is valid, and the file system for the data of etcd is mounted again after a reboot", zh: "/etc/fstab 有效，etcd 数据所在的文件系统在重启后会自动挂载"}
    on: "{{ here.name }}"
    call: control_plane_assert_mounts
    timeoutSeconds: 60
run:
  - note: {en: "Pull the images of the control plane", zh: "拉取控制平面镜像"}
    on: "{{ here.name }}"
    call: control_plane_pull_images {{ (kubeadm.image_repository or '') | quoted }}{% if kubeadm.etcd_image %} '{{ kubeadm.etcd_image.repository or '' }}' '{{ kubeadm.etcd_image.tag or '' }}'{% endif %}
    timeoutSeconds: 1800
trouble:
  - when: kubeadm.files.not_copied
    symptom: {en: "A file is missing that the API server needs for etcd (`expected the file …`)", zh: "缺少 API server 访问 etcd 所需的文件（`expected the file …`）"}
    action: {en: "kubeadm uses the same paths on every control plane, but does not copy these files. Copy them from {{ api.machine.name }} to the same paths on {{ here.name }}, owned by root and with the same mode (`tar -cpf -` on {{ api.machine.name }}, `tar -xpf -` on {{ here.name }}), and run this step again.", zh: "kubeadm 让所有控制平面节点使用相同的路径，但不会复制这些文件。请将它们从 {{ api.machine.name }} 复制到 {{ here.name }} 的相同路径，属主为 root 且权限一致（在 {{ api.machine.name }} 上执行 `tar -cpf -`，在 {{ here.name }} 上执行 `tar -xpf -`），再重新执行本步骤。"}
  - symptom: {en: "/etc/fstab has a wrong line, or does not list the file system for the data of etcd", zh: "/etc/fstab 中有错误的行，或未列出 etcd 数据所在的文件系统"}
    action: {en: "Write the line with the UUID of the file system (`findmnt -n -o UUID <mount point>`), run `mount -a`, and run this step again. A device name such as /dev/sdo1 may be another disk after the next boot.", zh: "用文件系统的 UUID（`findmnt -n -o UUID <挂载点>`）写入该行，执行 `mount -a`，再重新执行本步骤。/dev/sdo1 之类的设备名在下次启动后可能指向另一块磁盘。"}
unlike:
  en: "Mounting the disk for etcd without a line in /etc/fstab, or by a device name that may change. After the next reboot, etcd finds an empty directory and does not start."
  zh: "挂载 etcd 的磁盘后没有写入 /etc/fstab，或使用了可能变化的设备名。下次重启后 etcd 会面对空目录而无法启动。"
