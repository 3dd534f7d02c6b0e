#!/bin/sh
# Made by replank 0.3.0 for step 40-add-control-plane/virtual-ip/control-2.
# Caused by /spec/target/virtualIp/0 of the spec. Change the spec, not this file.
# Without its password, keepalived would ignore the other candidates and hold the address at the same time as one of them.
[ -s /etc/keepalived/auth.conf ] || exit 1
# Only a machine whose API server responds is healthy: if it hangs or fails, the address moves to another candidate.
# A slow one is healthy: under load all are slow at once, and no candidate would hold the address.
exec curl --globoff --noproxy '*' --silent --fail --insecure --max-time 5 --output /dev/null https://127.0.0.1:8443/readyz
