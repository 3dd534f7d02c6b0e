cluster-init: yes
token: hunter2
write-kubeconfig-mode: 0644
disable: "traefik,servicelb"
node-ip: 10.2.0.11
node-external-ip: 192.0.2.11
