"""Measures all sizes, and prints the tables. Without `--quick` it also writes them into docs/reference/performance.md."""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from importlib.metadata import version

from . import specs
from .rounds import ANSIBLE, CHANGED, CHECK, COMMANDS, FIRST, JINJA, PAGE, Results, measure

# By the number of machines.
ROUNDS = {10: 15, 100: 5, 1_000: 5, 10_000: 3}
BEGIN, END = "<!-- measured: begin, by benches/run -->\n", "<!-- measured: end -->\n"


def table(title: str, head: list[str], rows: list[list[str]]) -> str:
    lines = [head, ["---", *["---:"] * (len(head) - 1)], *rows]
    return f"\n## {title}\n\n" + "".join(f"| {' | '.join(line)} |\n" for line in lines)


def cell(results: Results, name: str) -> str:
    if name not in results.runs:
        return ""
    seconds = results.seconds(name)
    return (f"{seconds * 1000:.0f} ms" if seconds < 1 else f"{seconds:.1f} s") + f", {results.memory(name):,.0f} MB"


def size(results: Results) -> str:
    return f"{results.files:,} files, {results.megabytes:,.0f} MB"


def targets(sizes: dict[int, Results], kubean: list[Results]) -> str:
    large, tenth = sizes[max(sizes)], sizes[max(sizes) // 10]
    seconds, memory = large.seconds(FIRST), large.memory(FIRST)
    rows = [
        (f"{max(sizes):,} machines: time of the first plan, to {JINJA}", 0.8, seconds / large.seconds(JINJA)),
        ("memory of the first plan, MB", 400, memory),
        (f"{CHANGED}: time, to the first plan", 2, large.seconds(CHANGED) / seconds),
        (f"{PAGE}: time, likewise", 2, large.seconds(PAGE) / seconds),
        ("ten times the machines: time", 11, seconds / tenth.seconds(FIRST)),
        ("the same with kubean", 11, kubean[-1].seconds(FIRST) / kubean[0].seconds(FIRST)),
    ]
    lines = [[name, str(limit), f"{found:.3g}", "met" if found <= limit else "missed"] for name, limit, found in rows]
    return table("Targets", ["", "at most", "measured", ""], lines)


def environment() -> str:
    replank = subprocess.check_output(["replank", "--version"], text=True).strip()
    file_system = subprocess.check_output(["findmnt", "-no", "FSTYPE", "-T", tempfile.gettempdir()], text=True).split()[-1]
    peers = f"Jinja2 {version('Jinja2')} and ansible-core {version('ansible-core')}"
    machine = f"{os.cpu_count()} cores ({os.uname().machine}) and {file_system}"
    return f"\n`benches/run` measured these compact plans ([method](../../benches/README.md)) with {replank}, {peers}, on {machine}.\n\n"


def main(is_quick: bool) -> None:
    sizes = {count: measure(specs.k3s(count), list(COMMANDS), rounds) for count, rounds in ROUNDS.items() if count <= 1_000 or not is_quick}
    rows = [[name, *(cell(results, name) for results in sizes.values())] for name in [*COMMANDS, ANSIBLE]]
    text = table("Compiling", ["machines", *(f"{count:,}" for count in sizes)], [["the plan", *map(size, sizes.values())], *rows])
    # Kubernetes supports 5,000 nodes, and the inventory of kubean holds few more.
    counts = [50, 500] if is_quick else [500, 5_000]
    migrations = specs.k3s_agents, specs.kubeadm, specs.kubean
    others = [(spec, count, measure(spec(count), [CHECK, FIRST], 1)) for spec in migrations for count in counts]
    rows = [[str(spec.__doc__), f"{count:,}", size(results), cell(results, CHECK), cell(results, FIRST)] for spec, count, results in others]
    text += table("Compiling other migrations", ["", "machines", "the plan", CHECK, FIRST], rows) + environment()
    print(text + targets(sizes, [results for spec, _, results in others if spec is specs.kubean]))
    if not is_quick:
        page = specs.REPOSITORY / "docs/reference/performance.md"
        old = page.read_text()
        page.write_text(old[: old.index(BEGIN)] + BEGIN + text + old[old.index(END) :])


main("--quick" in sys.argv)
