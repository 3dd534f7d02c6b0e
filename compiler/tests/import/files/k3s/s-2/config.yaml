server: https://10.2.0.11:6443
token: hunter2
write-kubeconfig-mode: "0600"
disable: [traefik]
