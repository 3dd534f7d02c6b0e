#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/controlPlane/2. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/cloud-replacement
title 'Add cloud-replacement as a server with ocboot'
setting PLAN_API_SERVER https://192.168.0.244:6443

precondition on=workstation within=60 every=5 note='The control planes of the cluster are exactly those that ocboot is configured with, and all are Ready' \
  -- ocboot_assert_servers cloud-node-2,cloud-node-3 cloud-replacement
precondition on=workstation within=60 every=5 note='The Node object of the failed server cloud-node is deleted' \
  -- node_assert_absent cloud-node
precondition on=cloud-node-2 within=60 every=5 note='All other etcd members are healthy voters, and no failed member is registered' \
  -- etcd_assert_healthy cloud-node-2,cloud-node-3 cloud-replacement
precondition on=cloud-node-2 within=60 note='cloud-node-2 meets the requirements of ocboot' \
  -- ocboot_assert_requirements
precondition on=cloud-node-3 within=60 note='cloud-node-3 meets the requirements of ocboot' \
  -- ocboot_assert_requirements
precondition on=cloud-replacement within=60 note='cloud-replacement meets the requirements of ocboot' \
  -- ocboot_assert_requirements
precondition on=cloud-node-2 within=60 note='cloud-node-2 has the token that ocboot writes into every unit' \
  -- ocboot_assert_token /var/lib/rancher/k3s/server/token mytoken@yunionio
precondition on=cloud-node-3 within=60 note='cloud-node-3 has the token that ocboot writes into every unit' \
  -- ocboot_assert_token /var/lib/rancher/k3s/server/token mytoken@yunionio
precondition on=workstation within=120 every=5 note='The existing servers run with the networks that ocboot will configure' \
  -- ocboot_assert_networks cloud-node-2,cloud-node-3 10.40.0.0/16 10.96.0.0/12 cluster.local
precondition on=workstation within=120 every=5 note='Their Node objects have the labels that ocboot will set' \
  -- ocboot_assert_labels cloud-node-2,cloud-node-3 controller,host
precondition on=cloud-node-2 within=60 note='cloud-node-2 has its address on eth0, or on the bridge of that interface' \
  -- ocboot_assert_host_network eth0
precondition on=cloud-node-3 within=60 note='cloud-node-3 has its address on eth0, or on the bridge of that interface' \
  -- ocboot_assert_host_network eth0
precondition on=workstation within=120 note='The clocks of all machines agree' \
  -- assert_clock cloud-node-2,cloud-node-3,cloud-replacement
precondition on=cloud-node-2 within=60 note='ocboot master-v3.11.10-0 is unpacked, and installs v1.28.5+k3s1' \
  -- ocboot_assert_release /opt/ocboot-master-v3.11.10-0 mytoken@yunionio
precondition on=cloud-node-2 within=300 note='ocboot can connect to every server without a password' \
  -- ocboot_assert_logins cloud-node-2,cloud-node-3,cloud-replacement
precondition on=cloud-node-2 within=180 every=5 note='The OnecloudCluster has the values that ocboot will apply' \
  -- onecloud_assert_spec version=v3.11.9 productVersion=Edge imageRepository=registry.cn-beijing.aliyuncs.com/yunionio region=region0 zone=zone0 \
  mysql.host=192.168.0.252 mysql.port=3306 mysql.username=root loadBalancerEndpoint=192.168.0.66
precondition on=cloud-node-2 within=180 every=5 note='ocboot will neither enable nor disable a feature of Cloudpods' \
  -- onecloud_assert_features true
precondition on=cloud-node-2 within=180 every=5 note='The database is reachable, and its password is the one in use' \
  -- onecloud_assert_database 192.168.0.252 3306 /root/.cloudpods-database-password
precondition on=cloud-node-2 within=60 every=5 \
  note='Resource management is set as ocboot will set it, which depends on the operating system of cloud-node-2' \
  -- onecloud_assert_resource_management

run on=cloud-node-2 within=600 note='Take a snapshot of etcd' \
  -- etcd_snapshot
run on=cloud-node-2 within=60 note='cloud-node-2: back up what ocboot overwrites; the virtual IP moves here as well' \
  -- ocboot_back_up /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml primary
run on=cloud-node-3 within=60 note='cloud-node-3: back up what ocboot overwrites' \
  -- ocboot_back_up /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml
run on=workstation within=120 note='Back up the OnecloudCluster and the settings of Calico, readable by you only, and note which pods do not run' \
  -- onecloud_back_up
run on=cloud-replacement within=60 note='Allow k3s to start there, also after a rollback that was interrupted' \
  -- k3s_allow_restart
run on=workstation within=60 note='Delete the node-password Secret of an earlier node with this name' \
  -- k3s_free_node_name cloud-replacement
run on=workstation within=60 note='Copy the configuration of ocboot, which contains no password' \
  -- install_file ocboot.yaml cloud-node-2 /opt/ocboot-master-v3.11.10-0/replank.yaml root:root 0600
run on=cloud-node-2 within=5520 note='Run ocboot, then delete every copy of the database password that the run has left' \
  -- ocboot_run /opt/ocboot-master-v3.11.10-0 virt cloud-node-2 /root/.cloudpods-database-password

verify on=workstation within=300 every=2 note='The node has registered, and is Ready' \
  -- node_wait_ready cloud-replacement
verify on=workstation within=360 every=60 note='A test pod starts on the node, and reaches a pod on another node; it is deleted again' \
  -- node_assert_pod_starts cloud-replacement
verify on=workstation within=660 note='The pods of its DaemonSets, and its static pods, are Ready' \
  -- node_wait_for_daemons cloud-replacement
verify on=workstation within=300 every=5 note='Its own API server is ready' \
  -- api_assert_ready https://192.168.0.239:6443
verify on=workstation within=300 every=5 note='The cluster has exactly the 3 control planes, and all are Ready' \
  -- ocboot_assert_servers cloud-node-2,cloud-node-3,cloud-replacement
verify on=workstation within=300 every=5 note='Its node runs v1.28.5+k3s1, and has the labels of an etcd member and of Cloudpods' \
  -- ocboot_assert_node cloud-replacement controller,host
verify on=cloud-node-2 within=600 every=5 note='All etcd members, including the new one, are healthy voters and accept writes' \
  -- etcd_assert_writable cloud-node-2,cloud-node-3,cloud-replacement
verify on=cloud-node-2 within=300 every=5 note='cloud-node-2 can reach the API at the address of its Service: the rules for Services are back' \
  -- ocboot_assert_service_rules 10.96.0.1
verify on=cloud-node-3 within=300 every=5 note='cloud-node-3 can reach the API at the address of its Service: the rules for Services are back' \
  -- ocboot_assert_service_rules 10.96.0.1
verify on=cloud-replacement within=300 every=5 note='cloud-replacement can reach the API at the address of its Service: the rules for Services are back' \
  -- ocboot_assert_service_rules 10.96.0.1
verify on=cloud-node-2 within=300 every=5 note='cloud-node-2 can reach the pods of the cluster DNS, also on other machines' \
  -- ocboot_assert_pod_routes
verify on=cloud-node-3 within=300 every=5 note='cloud-node-3 can reach the pods of the cluster DNS, also on other machines' \
  -- ocboot_assert_pod_routes
verify on=cloud-replacement within=300 every=5 note='cloud-replacement can reach the pods of the cluster DNS, also on other machines' \
  -- ocboot_assert_pod_routes
verify on=cloud-node-2 within=60 note='No copy of the database password is left there' \
  -- ocboot_assert_no_password
verify on=cloud-node-2 within=120 every=5 note='cloud-node-2 is a candidate with priority 100' \
  -- ocboot_assert_keepalived /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml ROUTER_ID=66 PASSWORD=MTkyLjE2 PRIORITY=100 STATE=MASTER
verify on=cloud-node-3 within=120 every=5 note='cloud-node-3 is a candidate with priority 90' \
  -- ocboot_assert_keepalived /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml ROUTER_ID=66 PASSWORD=MTkyLjE2 PRIORITY=90 STATE=BACKUP
verify on=cloud-replacement within=120 every=5 note='cloud-replacement is a candidate with priority 90' \
  -- ocboot_assert_keepalived /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml ROUTER_ID=66 PASSWORD=MTkyLjE2 PRIORITY=90 STATE=BACKUP
verify on=cloud-node-2 within=120 every=5 note='The certificate of cloud-node-2 includes the virtual IP' \
  -- api_assert_certificate_covers 192.168.0.66 6443
verify on=cloud-node-3 within=120 every=5 note='The certificate of cloud-node-3 includes the virtual IP' \
  -- api_assert_certificate_covers 192.168.0.66 6443
verify on=cloud-replacement within=120 every=5 note='The certificate of cloud-replacement includes the virtual IP' \
  -- api_assert_certificate_covers 192.168.0.66 6443
verify on=workstation within=120 every=5 note='Only cloud-node-2 holds the virtual IP' \
  -- vip_assert_holder cloud-node-2,cloud-node-3,cloud-replacement cloud-node-2
verify on=workstation within=120 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://192.168.0.66:6443
verify on=workstation within=1200 every=10 note='The version of Cloudpods is unchanged, and every pod that ran before runs again' \
  -- onecloud_assert_recovered version=v3.11.9 productVersion=Edge

rollback on=cloud-replacement within=60 note='Prevent k3s from restarting there: without its member, it would join etcd again as a new one' \
  -- k3s_prevent_restart
rollback on=cloud-node-2 within=300 \
  note='Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it' \
  -- etcd_remove_member cloud-replacement cloud-node-2,cloud-node-3
rollback on=cloud-replacement within=600 note='Uninstall what ocboot installed' \
  -- ocboot_uninstall /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml
rollback on=cloud-node-2 within=300 note='Remove its member again, if k3s joined once more before it stopped' \
  -- etcd_remove_member cloud-replacement cloud-node-2,cloud-node-3
rollback on=workstation within=120 note='Delete the Node object and its node-password Secret' \
  -- ocboot_delete_node cloud-replacement
rollback on=cloud-node-2 within=120 note='cloud-node-2: restore what ocboot has overwritten' \
  -- ocboot_restore_files primary
rollback on=cloud-node-3 within=120 note='cloud-node-3: restore what ocboot has overwritten' \
  -- ocboot_restore_files
rollback on=cloud-node-2 within=120 note='cloud-node-2: restore the host'\''s own firewall, swap, resolver and SELinux' \
  -- ocboot_restore_host
rollback on=cloud-node-3 within=120 note='cloud-node-3: restore the host'\''s own firewall, swap, resolver and SELinux' \
  -- ocboot_restore_host
rollback on=cloud-node-2 within=120 every=5 note='etcd has the same members as before this step' \
  -- etcd_assert_writable cloud-node-2,cloud-node-3
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
