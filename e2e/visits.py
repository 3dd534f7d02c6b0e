"""The clients of the ingress, and what their logs show."""

from __future__ import annotations

from .lab.machines import Lab, eventually, require


def _request(lab: Lab, address: str) -> None:
    eventually(lambda: lab.workstation.run(f"curl -sSf --max-time 2 http://{address}/"))


def start(lab: Lab, address: str) -> None:
    """`address` has a port."""
    _request(lab, address)
    log = lab.results / f"visits-{address}.log"
    lab.workstation.run(f"systemd-run -q --collect python3 -B /opt/lab/visitor.py /plans/{log.name} http://{address}/")
    eventually(lambda: require(log.exists() and log.stat().st_size > 0, f"the client of {address} gets no response"))


def _addresses(lab: Lab) -> list[str]:
    return [log.stem.removeprefix("visits-") for log in sorted(lab.results.glob("visits-*.log"))]


def check_addresses(lab: Lab, nodes: list[str], announced: list[str]) -> None:
    """Each address responds, and exactly one machine has it, which is a node. No machine has one that is only announced."""
    for address in _addresses(lab):
        host = address.split(":")[0]
        _request(lab, address)
        holders = [name for name, machine in lab.machines.items() if machine.is_on and machine.run(f"ip -o address show to {host}")]
        require(len(holders) == (host not in announced) and set(holders) <= set(nodes), f"{address} is on {holders}; the nodes are {nodes}")


def longest_gaps(lab: Lab, periods: list[tuple[float, float]]) -> dict[str, float]:
    """For each address, the longest time within one of the periods without a response."""
    gaps = dict.fromkeys(_addresses(lab), 0.0)
    for address in gaps:
        responses = sorted(map(float, (lab.results / f"visits-{address}.log").read_text().split()))
        for begin, end in periods:
            times = [time for time in responses if begin < time < end]
            gaps[address] = max(gaps[address], *(later - earlier for earlier, later in zip([begin, *times], [*times, end])))
    return gaps
