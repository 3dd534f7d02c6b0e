"""The API as programs on machines reach it: one connection that is kept, as client-go keeps it. Does not know who asks."""

import json
import ssl
import urllib.parse
from typing import Any, Optional

from api_server import kinds
from api_server.connections import Servers
from api_server.storage import Object
from cluster import kubeconfig

LIMIT_SECONDS = 5
MERGE = "application/merge-patch+json"


class Answered(OSError):
    """An answer that is no success: its status, and what the server says."""

    def __init__(self, status: int, message: str) -> None:
        super().__init__(message)
        self.status = status


class Api:
    def __init__(self, servers: list[str], tls: Optional[ssl.SSLContext] = None, token: str = "") -> None:
        self.servers = Servers(servers, LIMIT_SECONDS, tls)
        self._headers = {"Authorization": f"Bearer {token}"} if token else {}

    @classmethod
    def of(cls, path: str) -> "Api":
        """Whom a kubeconfig leads to at this moment counts until the program ends."""
        cluster, user = kubeconfig.current(kubeconfig.read(path))
        is_plain = cluster["server"].startswith("http:")
        return cls([cluster["server"]], None if is_plain else kubeconfig.tls(cluster, user), user.get("token", ""))

    def ask(self, method: str, path: str, body: Optional[Object] = None, form: str = "application/json") -> Any:
        status, text = self.servers.ask(method, path, None if body is None else json.dumps(body), self._headers | {"Content-Type": form})
        if status >= 300:
            raise Answered(status, json.loads(text)["message"] if text.startswith("{") else text)
        return json.loads(text) if text[:1] in ("{", "[") else text

    @staticmethod
    def path(kind: str, namespace: Optional[str], name: str = "") -> str:
        own = kinds.of(kind)
        root = f"/apis/{own.group}/{own.version}" if own.group else f"/api/{own.version}"
        return root + (f"/namespaces/{namespace}" if own.is_namespaced and namespace else "") + f"/{own.plural}" + (f"/{name}" if name else "")

    def items(self, kind: str, namespace: Optional[str] = None, **selectors: str) -> list[Object]:
        query = "?" + urllib.parse.urlencode(selectors) if selectors else ""
        found: list[Object] = self.ask("GET", self.path(kind, namespace) + query)["items"]
        return found

    def find(self, kind: str, namespace: Optional[str], name: str) -> Optional[Object]:
        try:
            found: Object = self.ask("GET", self.path(kind, namespace, name))
            return found
        except Answered as answer:
            if answer.status == 404:
                return None
            raise

    def create(self, kind: str, item: Object) -> Object:
        created: Object = self.ask("POST", self.path(kind, item["metadata"].get("namespace")), item)
        return created

    def replace(self, kind: str, item: Object) -> Object:
        """Refused when somebody has written it since it was read."""
        metadata = item["metadata"]
        replaced: Object = self.ask("PUT", self.path(kind, metadata.get("namespace"), metadata["name"]), item)
        return replaced

    def patch(self, kind: str, namespace: Optional[str], name: str, change: Object) -> Object:
        patched: Object = self.ask("PATCH", self.path(kind, namespace, name), change, MERGE)
        return patched

    def apply(self, kind: str, item: Object) -> None:
        """Makes it, or changes what is there."""
        path = self.path(kind, item["metadata"].get("namespace"), item["metadata"]["name"])
        self.ask("PATCH", f"{path}?fieldManager=rehearsal&force=true", item | {"apiVersion": kinds.of(kind).api_version}, "application/apply-patch+yaml")

    def delete(self, kind: str, namespace: Optional[str], name: str) -> None:
        """What is gone already is no failure."""
        try:
            self.ask("DELETE", self.path(kind, namespace, name))
        except Answered as answer:
            if answer.status != 404:
                raise
