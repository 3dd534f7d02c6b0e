"""Which objects a request is about: selectors of labels and of fields, as in "Labels and Selectors" and "Field Selectors"."""

import re

from api_server.storage import Object

EQUALITY = re.compile(r"([^=!]+)(!=|==|=)(.*)")
SET = re.compile(r"(\S+)\s+(in|notin)\s+\(([^)]*)\)")
# Everything else may be asked of a single object alone.
FIELDS = ("metadata.name", "metadata.namespace", "spec.nodeName", "spec.unschedulable", "status.phase", "type", "involvedObject.name", "involvedObject.uid")


class Unknown(ValueError):
    """A selector that this server does not understand: it never answers with all objects instead."""


def labelled(item: Object, selector: str) -> bool:
    labels: dict[str, str] = item["metadata"].get("labels") or {}
    return all(_holds(labels, term.strip()) for term in re.split(r",(?![^()]*\))", selector) if term.strip())


def _holds(labels: dict[str, str], term: str) -> bool:
    if chosen := SET.fullmatch(term):
        values = [value.strip() for value in chosen[3].split(",")]
        return (labels.get(chosen[1]) in values) == (chosen[2] == "in")
    if compared := EQUALITY.fullmatch(term):
        return (labels.get(compared[1]) == compared[3]) != (compared[2] == "!=")
    if re.fullmatch(r"!?[\w./-]+", term):
        return (term.lstrip("!") in labels) != term.startswith("!")
    raise Unknown(f"unable to parse requirement: {term}")


def selected(item: Object, selector: str) -> bool:
    for term in filter(None, selector.split(",")):
        compared = EQUALITY.fullmatch(term)
        if not compared or compared[1] not in FIELDS:
            raise Unknown(f"field label not supported: {term}")
        if (_field(item, compared[1]) == compared[3]) == (compared[2] == "!="):
            return False
    return True


def _field(item: Object, path: str) -> str:
    value: object = item
    for name in path.split("."):
        value = value.get(name) if isinstance(value, dict) else None
    if path == "spec.unschedulable":
        return str(bool(value)).lower()
    return "" if value is None else str(value)
