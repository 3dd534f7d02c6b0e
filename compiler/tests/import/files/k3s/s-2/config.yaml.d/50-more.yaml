disable+: [servicelb]
write-kubeconfig-mode: "0644"
node-label: [rack=b]
