"""Certificates: keys, requests, and what an authority makes of them, by this machine's openssl. Does not know who needs which."""

import base64
import ipaddress
import os
import subprocess
import tempfile
from collections.abc import Iterable

from cluster.api import Api
from cluster.machine import read, write


class Failed(Exception):
    """openssl says why."""


def openssl(*arguments: str) -> str:
    done = subprocess.run(["openssl", *arguments], capture_output=True, text=True, check=False)
    if done.returncode:
        raise Failed(done.stderr.strip())
    return done.stdout


def new_authority(name: str) -> tuple[str, str]:
    """(certificate, key)."""
    return _with_a_new_key("-x509", "-days", "3650", "-subj", f"/CN={name}")


def _with_a_new_key(*arguments: str) -> tuple[str, str]:
    both = openssl("req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", "-", *arguments)
    key, end, text = both.partition("-----END PRIVATE KEY-----\n")
    return text, key + end


def requested(subject: str) -> tuple[str, str]:
    """(request, key) of whoever wants a certificate from somebody else."""
    return _with_a_new_key("-new", "-subj", subject)


def answered(request: str, authority: tuple[str, str], extensions: Iterable[str] = ("extendedKeyUsage=clientAuth",)) -> str:
    """The certificate. `authority` is the text of a certificate and of its key."""
    with tempfile.TemporaryDirectory() as work:
        files = {"in": request, "CA": authority[0], "CAkey": authority[1], "extfile": "\n".join(extensions) + "\n"}
        for name, text in files.items():
            write(f"{work}/{name}", text)
        named = (word for name in files for word in (f"-{name}", f"{work}/{name}"))
        return openssl("x509", "-req", "-set_serial", f"0x{os.urandom(8).hex()}", "-days", "365", *named)


def signed(subject: str, authority: tuple[str, str], use: str, names: Iterable[str] = ()) -> tuple[str, str]:
    """(certificate, key) of a client or a server; the latter is reached by `names`."""
    request, key = requested(subject)
    covered = ",".join(f"{'IP' if is_address(name) else 'DNS'}:{name}" for name in dict.fromkeys(names))
    return answered(request, authority, [f"extendedKeyUsage={use}"] + ([f"subjectAltName={covered}"] if covered else [])), key


def load(stem: str) -> tuple[str, str]:
    """STEM.crt and STEM.key."""
    return read(f"{stem}.crt"), read(f"{stem}.key")


def save(stem: str, pair: tuple[str, str]) -> None:
    write(f"{stem}.key", pair[1])
    write(f"{stem}.crt", pair[0], 0o644)


def is_address(text: str) -> bool:
    try:
        ipaddress.ip_address(text)
        return True
    except ValueError:
        return False


def sign_requests(api: Api, authority: tuple[str, str]) -> None:
    """Whoever asks has a token for it, which is all that the real controller wants to know."""
    for item in api.items("CertificateSigningRequest") if all(authority) else []:
        if not item.get("status", {}).get("certificate"):
            request = base64.b64decode(item["spec"]["request"]).decode()
            status = {"certificate": base64.b64encode(answered(request, authority).encode()).decode()}
            api.patch("CertificateSigningRequest", None, item["metadata"]["name"], {"status": status})
