"""Keys and certificates as kubeadm makes them. Does not know which a machine needs.

Models cmd/kubeadm/app/phases/certs: what lies there is used and never overwritten; who has no key of its authority cannot sign.
"""

import os
import sys
from collections.abc import Iterable

from cluster import signing

AUTHORITIES = {"ca": "kubernetes", "front-proxy-ca": "front-proxy-ca"}
# Name: (authority, subject, use).
SIGNED = {
    "apiserver": ("ca", "/CN=kube-apiserver", "serverAuth"),
    "apiserver-kubelet-client": ("ca", "/O=system:masters/CN=kube-apiserver-kubelet-client", "clientAuth"),
    "front-proxy-client": ("front-proxy-ca", "/CN=front-proxy-client", "clientAuth"),
}
OF_STACKED_ETCD = {
    "etcd/server": ("etcd/ca", "/CN=etcd-server", "serverAuth,clientAuth"),
    "etcd/peer": ("etcd/ca", "/CN=etcd-peer", "serverAuth,clientAuth"),
    "etcd/healthcheck-client": ("etcd/ca", "/CN=kube-etcd-healthcheck-client", "clientAuth"),
    "apiserver-etcd-client": ("etcd/ca", "/CN=kube-apiserver-etcd-client", "clientAuth"),
}


def make_authority(directory: str, name: str) -> None:
    if os.path.exists(f"{directory}/{name}.crt"):
        print(f"[certs] Using existing {name} certificate authority")
        return
    signing.save(f"{directory}/{name}", signing.new_authority(AUTHORITIES[name]))
    print(f'[certs] Generating "{name}" certificate and key')


def make_account_key(directory: str) -> None:
    if os.path.exists(f"{directory}/sa.key"):
        print('[certs] Using the existing "sa" key')
        return
    signing.openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", f"{directory}/sa.key")
    signing.openssl("ec", "-in", f"{directory}/sa.key", "-pubout", "-out", f"{directory}/sa.pub")
    print('[certs] Generating "sa" key and public key')


def make(directory: str, name: str, names: Iterable[str]) -> None:
    """`names` are what the certificate of a server covers."""
    authority, subject, use = (SIGNED | OF_STACKED_ETCD)[name]
    certificate = f"{directory}/{name}.crt"
    if os.path.exists(certificate):
        try:
            signing.openssl("verify", "-CAfile", f"{directory}/{authority}.crt", certificate)
        except signing.Failed as error:
            sys.exit(f"error execution phase certs: {error}")
        print(f"[certs] Using existing {name} certificate and key on disk")
        return
    for part in ("crt", "key"):
        path = f"{directory}/{authority}.{part}"
        if not os.path.exists(path):
            sys.exit(f"error execution phase certs/{name}: couldn't load CA certificate {authority}: open {path}: no such file or directory")
    signing.save(f"{directory}/{name}", signed(directory, authority, subject, use, names if "serverAuth" in use else []))
    print(f'[certs] Generating "{name}" certificate and key')


def signed(directory: str, authority: str, subject: str, use: str, names: Iterable[str] = ()) -> tuple[str, str]:
    return signing.signed(subject, signing.load(f"{directory}/{authority}"), use, names)
