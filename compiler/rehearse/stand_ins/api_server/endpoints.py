"""The endpoints of `kubernetes`: each API server has a lease, and writes the addresses of all that have one.

Models pkg/controlplane/reconcilers of kubernetes/kubernetes: a lease lasts some seconds; a server that is told to stop withdraws its own. The addresses come
in no order that a client may rely on: here the last one is the first.
"""

import sys
import time

from api_server.kinds import of
from api_server.objects import moment
from api_server.storage import Conflict, Storage, Unreachable

LEASES, KEY = "/registry/masterleases/", of("Endpoints").key("default", "kubernetes")
# 15 s and 10 s in truth.
LEASE_SECONDS, PAUSE_SECONDS = 5, 2


class Published:
    """The place at which one API server is reached."""

    def __init__(self, storage: Storage, address: str, port: int, scheme: str = "https") -> None:
        self.storage, self.address = storage, address
        self._ports = [{"name": scheme, "port": port, "protocol": "TCP"}]

    def keep(self) -> None:
        while True:
            try:
                self.storage.put(LEASES + self.address, {"address": self.address, "until": time.time() + LEASE_SECONDS})
                self._reconcile()
            except (Unreachable, Conflict) as error:
                print(error, file=sys.stderr, flush=True)
            time.sleep(PAUSE_SECONDS)

    def withdraw(self) -> None:
        self.storage.delete(LEASES + self.address)
        self._reconcile()

    def _reconcile(self) -> None:
        leases, _ = self.storage.below(LEASES)
        alive = sorted((lease.value["address"] for lease in leases if lease.value["until"] > time.time()), reverse=True)
        subsets = [{"addresses": [{"ip": address} for address in alive], "ports": self._ports}] if alive else []
        known = self.storage.get(KEY)
        if known is None:
            metadata = {"name": "kubernetes", "namespace": "default", "uid": "endpoints-of-kubernetes", "creationTimestamp": moment()}
            self.storage.put(KEY, {"metadata": metadata, "subsets": subsets}, expected=0)
        elif known.value["subsets"] != subsets:
            self.storage.put(KEY, known.value | {"subsets": subsets}, expected=known.revision)
