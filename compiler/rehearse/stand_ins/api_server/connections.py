"""Servers of which any may answer, over connections that are kept: to greet a server costs it more than to answer. Does not know what is asked."""

import http.client
import socket
import ssl
import urllib.parse
from collections.abc import Container, Iterator
from contextlib import closing
from typing import Optional

from api_server.storage import Unreachable


class Servers:
    """They are tried in their order, each for so many seconds, and the one that answered is asked first from then on. For many threads."""

    def __init__(self, urls: list[str], seconds: float, tls: Optional[ssl.SSLContext] = None, answers: Container[int] = range(600)) -> None:
        """A server whose status is not among `answers` is passed over."""
        self.urls, self._seconds, self._tls, self._answers = urls, seconds, tls, answers
        self._idle: dict[str, list[http.client.HTTPConnection]] = {}

    def ask(self, method: str, path: str, body: Optional[str] = None, headers: Optional[dict[str, str]] = None) -> tuple[int, str]:
        reasons = []
        for url in self.urls:
            try:
                status, text = self._ask_one(url, (method, path, body, headers or {}))
                if status in self._answers:
                    self.urls = sorted(self.urls, key=url.__ne__)
                    return status, text
                reasons.append(f"{url}: {status} {text[:200]}")
            except (OSError, http.client.HTTPException) as error:
                reasons.append(f"{url}: {type(error).__name__}: {error}")
        raise Unreachable("; ".join(reasons))

    def lines(self, method: str, path: str, body: Optional[str], seconds: float) -> Iterator[bytes]:
        """Of an answer that has no end of its own; a line is waited for that long."""
        with closing(self._opened(self.urls[0])) as connection:
            connection.request(method, path, body)
            channel, answer = connection.sock, connection.getresponse()
            if answer.status not in self._answers:
                raise Unreachable(f"{self.urls[0]}: {answer.status}")
            channel.settimeout(seconds)
            yield from answer

    def _opened(self, url: str) -> http.client.HTTPConnection:
        parts = urllib.parse.urlsplit(url)
        if parts.scheme == "https":
            return http.client.HTTPSConnection(parts.netloc, timeout=self._seconds, context=self._tls)
        return http.client.HTTPConnection(parts.netloc, timeout=self._seconds)

    def _ask_one(self, url: str, request: tuple[str, str, Optional[str], dict[str, str]]) -> tuple[int, str]:
        """A server may have closed the connections that were idle: then it is asked once more, on a new one."""
        try:
            connection, was_idle = self._idle[url].pop(), True
        except LookupError:
            connection, was_idle = self._opened(url), False
        try:
            connection.request(*request)
            answer = connection.getresponse()
            text = answer.read().decode(errors="replace")
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            self._idle.pop(url, None)
            if was_idle and not isinstance(error, socket.timeout):
                return self._ask_one(url, request)
            raise
        self._idle.setdefault(url, []).append(connection)
        return answer.status, text
