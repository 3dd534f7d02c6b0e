#!/usr/bin/env bash
# Deletion leaves what mounts and links lead to, and kubeadm is not started where it would not.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-workers; root=/m/worker-1
mkdir -p /share "$root"/{srv/{data,disk},etc/kubernetes/{'my backups',bound,manifests/more},mnt/nas,opt/disk}; mount -t tmpfs nas:/export /share
mkdir /share/member; echo rows | tee /share/member/table "$root/srv/data/table" "$root/srv/disk/table" "$root/etc/kubernetes/admin.conf" > /dev/null
mount --bind /share "$root/etc/kubernetes/my backups"; mount --bind "$root/srv/data" "$root/etc/kubernetes/bound"; mount --bind /share "$root/mnt/nas"
ln -s /srv/data "$root/etc/kubernetes/link"; ln -s /mnt/nas "$root/opt/linked"; mount --bind "$root/srv/disk" "$root/opt/disk"
mount --bind "$root/srv/data" "$root/etc/kubernetes/manifests/more"
call worker-1 kubeadm_reset && wrong 'kubeadm may empty a mount'
called 'kubeadm reset' && wrong 'kubeadm was started'
call worker-1 delete_tree /etc/kubernetes /opt/linked/member /mnt/nas /opt/disk || wrong 'it fails'
[ -e /share/member/table ] && [ -e "$root/srv/data/table" ] || wrong 'data of others is deleted'
[ ! -e "$root/etc/kubernetes/admin.conf" ] && [ ! -L "$root/etc/kubernetes/link" ] && [ ! -e "$root/srv/disk/table" ] || wrong 'own files are left'
for path in / /etc '' relative/path /etc/../srv /srv/; do call worker-1 delete_tree "$path" && wrong "it accepts '$path'"; done
right 'only its own'
