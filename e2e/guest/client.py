"""client.py LOG KUBECONFIG: creates ConfigMaps through the API endpoint until it is stopped, for at most three hours.

Twice a second on a new connection, and twice a second on a connection that is kept, as kubelets and controllers do. Each attempt is a line
in LOG: the time, the name of the ConfigMap, and the HTTP status or the error. The client follows a change of the server in KUBECONFIG.
"""

from __future__ import annotations

import base64
import http.client
import json
import re
import ssl
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import TextIO

import yaml

TIMEOUT, PAUSE, LIFETIME = 3, 0.5, 3 * 3600


def read_kubeconfig(path: Path) -> tuple[str, ssl.SSLContext]:
    config = yaml.safe_load(path.read_text())
    cluster, user = config["clusters"][0]["cluster"], config["users"][0]["user"]
    context = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
    # The certificates of older releases have no authority key identifier.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    with tempfile.NamedTemporaryFile() as pair:
        pair.write(base64.b64decode(user["client-certificate-data"]) + base64.b64decode(user["client-key-data"]))
        pair.flush()
        context.load_cert_chain(pair.name)
    return cluster["server"].removeprefix("https://"), context


def write(kind: str, kubeconfig: Path, log: TextIO) -> None:
    endpoint, context = read_kubeconfig(kubeconfig)
    connection, end = http.client.HTTPSConnection(endpoint, context=context, timeout=TIMEOUT), time.time() + LIFETIME
    while (began := time.time()) < end:
        # The file is empty while kubectl writes it.
        server = re.search(r"server: https://(\S+)\n", kubeconfig.read_text())
        if server and server[1] != endpoint:
            connection.close()
            endpoint = server[1]
            connection = http.client.HTTPSConnection(endpoint, context=context, timeout=TIMEOUT)
        name = f"{kind}-{int(began * 1000)}"
        try:
            connection.request("POST", "/api/v1/namespaces/writes/configmaps", json.dumps({"metadata": {"name": name}}), {"Content-Type": "application/json"})
            response = connection.getresponse()
            response.read()
            result = str(response.status)
        except (OSError, http.client.HTTPException) as error:
            result = type(error).__name__
        if kind == "new" or result != "201":
            connection.close()
        log.write(f"{time.time():.2f} {name} {result}\n")
        time.sleep(max(0, began + PAUSE - time.time()))


def main(log_path: str, kubeconfig: str) -> None:
    with open(log_path, "a", buffering=1) as log:
        threads = [threading.Thread(target=write, args=(kind, Path(kubeconfig), log)) for kind in ("new", "kept")]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()


if __name__ == "__main__":
    main(*sys.argv[1:])
