"""HTTP in front of the API: connections, TLS, and who may ask. What is answered stands in `routes.py`."""

import json
import socket
import ssl
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Callable, Optional
from urllib.parse import parse_qs, unquote, urlsplit

from api_server.messages import Answer, Refused, Request, Upgrade
from api_server.routes import Routes
from api_server.storage import Unreachable

Admits = Callable[[Request], bool]


def everybody(_request: Request) -> bool:
    return True


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    # An answer leaves in one piece, and at once.
    wbufsize = -1
    disable_nagle_algorithm = True
    # Clients keep connections, and one that has gone away says nothing.
    timeout = 120
    routes: Routes
    admits: Admits

    def log_message(self, format: str, *args: Any) -> None:
        """Nobody reads it."""

    def answered(self) -> None:
        try:
            request = self._request()
            if not self.routes.is_open(request) and not type(self).admits(request):
                raise Refused(401, "Unauthorized", "Unauthorized")
            answer = self.routes.answer(request)
        except Refused as refused:
            answer = refused.answer()
        except Unreachable as error:
            answer = Refused(500, "InternalError", f"[-]etcd failed: {error}").answer()
        self._send(answer)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = answered

    def _request(self) -> Request:
        url = urlsplit(self.path)
        lists = parse_qs(url.query, keep_blank_values=True)
        options = {name: values[-1] for name, values in lists.items()}
        given, content_type = self.headers.get("Accept", ""), self.headers.get("Content-Type", "")
        token = (self.headers.get("Authorization") or "").removeprefix("Bearer ")
        is_certified = isinstance(self.connection, ssl.SSLSocket) and bool(self.connection.getpeercert())
        return Request(self.command, unquote(url.path), options, given, content_type, self._content(), token, is_certified, lists)

    def _content(self) -> bytes:
        if self.headers.get("Transfer-Encoding") != "chunked":
            return self.rfile.read(int(self.headers.get("Content-Length") or 0))
        content = b""
        while length := int(self.rfile.readline(), 16):
            content += self.rfile.read(length)
            self.rfile.readline()
        self.rfile.readline()
        return content

    def _send(self, answer: Answer) -> None:
        self.send_response(answer.status)
        if isinstance(answer.body, Upgrade):
            self._upgrade(answer.body)
            return
        self.send_header("Content-Type", answer.content_type)
        if isinstance(answer.body, Iterator):
            self._stream(answer.body)
            return
        body = json.dumps(answer.body) if isinstance(answer.body, dict) else answer.body
        content = body.encode() if isinstance(body, str) else body
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def _stream(self, documents: Iterator[dict[str, Any]]) -> None:
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.flush()
        self.close_connection = True
        try:
            for document in documents:
                self.wfile.write(json.dumps(document).encode() + b"\n")
                self.wfile.flush()
        except OSError:
            """The client has seen enough."""

    def _upgrade(self, upgrade: Upgrade) -> None:
        for name, value in upgrade.headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.flush()
        self.close_connection = True
        upgrade.talk(self.rfile, self.wfile)


class Server(ThreadingHTTPServer):
    """One socket for both families of addresses, as Go listens."""

    address_family = socket.AF_INET6 if socket.has_dualstack_ipv6() else socket.AF_INET
    request_queue_size = 128
    daemon_threads = True

    def server_bind(self) -> None:
        if self.address_family == socket.AF_INET6:
            self.socket.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Clients go away whenever they have seen enough; anything else is told as ever."""
        if not isinstance(sys.exc_info()[1], OSError):
            super().handle_error(request, client_address)


def listen(port: int, routes: Routes, admits: Admits = everybody, tls: Optional[ssl.SSLContext] = None) -> None:
    """Serves from now on, for as long as the program runs."""
    handler = type("Handler", (Handler,), {"routes": routes, "admits": staticmethod(admits)})
    server = Server(("", port), handler)
    if tls:
        # The handshake belongs to the thread of its connection.
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()


def certified(certificate: str, key: str, clients: Optional[str] = None) -> ssl.SSLContext:
    """TLS with a certificate, and with the authority of clients that may have one."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    tls.num_tickets = 0
    if clients:
        tls.load_verify_locations(clients)
        tls.verify_mode = ssl.CERT_OPTIONAL
    return tls
