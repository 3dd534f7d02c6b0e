#!/bin/sh
# Made by replank 0.3.0 for step 50-move-virtual-ip/server-3.
# Caused by /spec/target/virtualIp/2 of the spec. Change the spec, not this file.
# Without its password, keepalived would ignore the other candidates and hold the address at the same time as one of them.
[ -s /etc/keepalived/auth.conf ] || exit 1
# Only a machine whose API server responds is healthy: if it hangs or fails, the address moves to another candidate.
# A slow one is healthy: under load all are slow at once, and no candidate would hold the address.
ask() { curl --globoff --noproxy '*' --silent --insecure --max-time 5 --output /dev/null --write-out '%{http_code}' "$@" https://127.0.0.1:6443/readyz; }
status=$(ask --cert /var/lib/rancher/k3s/server/tls/client-admin.crt --key /var/lib/rancher/k3s/server/tls/client-admin.key)
# SELinux may hide the certificate, and an old curl may not read its key. 28 is a timeout.
case $? in 0 | 28) ;; *) status=$(ask) ;; esac
# Without a certificate, an API server that runs answers 401, and one that is starting 503.
[ "$status" = 200 ] || [ "$status" = 401 ]
