# What a node of kubeadm needs with its operating system.
why:
  en: "Install a container runtime as well, and {{ programs | join(', ') }}. kubeadm and kubelet must be of {{ kubeadm.version }}. The next step checks them."
  zh: "同时安装容器运行时以及 {{ programs | join('、') }}。kubeadm 与 kubelet 须为 {{ kubeadm.version }}。下一步会进行检查。"
