"""Clients that use the cluster while a plan is played: `clients.py KIND ARGUMENT...`, with the arguments of the function of that name.

When `finish` is said to one, it prints as JSON when it succeeded (seconds since 1970), and how often and why it did not. No try waits for the one before
it, and each is patient: a server on a busy machine is slow and not away, and one that is dead holds nobody up.
"""

import functools
import http.client
import itertools
import json
import os
import socket
import ssl
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Union

sys.path.insert(0, "/run/rehearsal/stand-ins")
from api_server.connections import Servers
from api_server.etcd import Etcd
from api_server.routes import EVENTS, WITNESS
from binaries.store import EtcdV2
from cluster.machine import aside

FAILED = (OSError, http.client.HTTPException, ValueError, KeyError)
PREFIX = "replank-rehearsal/"
finished, closely, pool = threading.Event(), threading.Event(), ThreadPoolExecutor(200)
moments: list[float] = []
failures: list[str] = []
Seen = dict[str, Any]


def attempt(work: Callable[..., None], *given: object) -> None:
    try:
        work(*given)
        moments.append(time.time())
    except FAILED as error:
        failures.append(str(error))


def ticks(seconds: float) -> Iterator[int]:
    """Four times as many between `look closely` and `look calmly`."""
    return itertools.takewhile(lambda _: not finished.wait(seconds / 4 if closely.is_set() else seconds), itertools.count())


def api(authority: str, *urls: str) -> Seen:
    """Asks every 200 ms whether any of the servers is ready. It connects anew each second, and each time while it looks closely."""
    tls = ssl.create_default_context(cafile=authority) if authority else None
    order, connected = list(urls), 0.0

    def ask(servers: Servers) -> None:
        servers.ask("GET", f"/readyz?{WITNESS}" if tls else "/healthz")
        order[:] = servers.urls

    for _ in ticks(0.2):
        is_silent = time.time() - max(moments[-1:], default=0) > 0.9
        if is_silent:
            order[:] = [*order[1:], order[0]]
        if is_silent or closely.is_set() or time.time() > connected + 1:
            servers, connected = Servers(list(order), 5, tls, [200]), time.time()
        pool.submit(attempt, ask, servers)
    return {}


def stream(authority: str, url: str) -> Seen:
    """Listens as a controller watches. It takes a stream for dead after 45 s of silence, as client-go does: a ping after 30 s, 15 s for its answer."""
    server, seen = Servers([url], 0.9, ssl.create_default_context(cafile=authority), [200]), {"hung": 0}

    def listen() -> None:
        for _ in ticks(0.05):
            heard = len(moments)
            try:
                for _line in server.lines("GET", EVENTS, None, 45):
                    moments.append(time.time())
                failures.append("the stream ended")
            except FAILED as error:
                seen["hung"] += isinstance(error, socket.timeout) and len(moments) > heard
                failures.append(f"{type(error).__name__}: {error}")

    aside(listen)
    finished.wait()
    return seen


def writer(version: str, authority: str, certificate: str, key: str, *urls: str) -> Seen:
    """Writes every 100 ms, to the voters of the moment in turn, and in the end reads through a quorum what was acknowledged."""
    voters, acknowledged = list(urls), list[int]()

    @functools.cache
    def member(url: str) -> Union[Etcd, EtcdV2]:
        return EtcdV2([url], 10) if version == "v2" else Etcd([url], (authority, certificate, key), 10)

    def write(store: Union[Etcd, EtcdV2], number: int) -> None:
        store.put(f"{'/' if version == 'v2' else ''}{PREFIX}{number}", {"number": number})
        acknowledged.append(number)

    def follow(store: Union[Etcd, EtcdV2]) -> None:
        listed = store.call("/v3/cluster/member/list", {}) if isinstance(store, Etcd) else json.loads(store.members.ask("GET", "/v2/members")[1])
        voters[:] = [each["clientURLs"][0] for each in listed["members"] if each.get("clientURLs") and not each.get("isLearner")] or voters

    for number in ticks(0.1):
        known = list(voters)
        pool.submit(attempt, write, member(known[number % len(known)]), number)
        if number % 10 == 0:
            pool.submit(follow, member(known[number // 10 % len(known)]))
    written, until = set(acknowledged), time.monotonic() + 20
    for store in itertools.takewhile(lambda _: time.monotonic() < until, map(member, itertools.cycle(list(voters)))):
        try:
            return {"lost": [f"{PREFIX}{number}" for number in sorted(written - stored(store))]}
        except FAILED:
            time.sleep(0.5)
    return {"unread": True}


def stored(store: Union[Etcd, EtcdV2]) -> set[int]:
    if isinstance(store, Etcd):
        return {value["number"] for value in store.under(PREFIX).values()}
    return {json.loads(text)["number"] for text, _ in store.texts(f"/{PREFIX}", quorum="true").values()}


def obey() -> None:
    for line in sys.stdin:
        {"look closely": closely.set, "look calmly": closely.clear, "finish": finished.set}[line.strip()]()
    if not finished.is_set():
        os._exit(0)


KINDS: dict[str, Callable[..., Seen]] = {"api": api, "stream": stream, "writer": writer}
aside(obey)
own = KINDS[sys.argv[1]](*sys.argv[2:])
print(json.dumps(own | {"moments": sorted(moments), "failed": len(failures), "reasons": sorted(set(failures))[:5]}), flush=True)
os._exit(0)
