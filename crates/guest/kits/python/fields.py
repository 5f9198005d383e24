"""Describes the attributes that a server has besides those of Figure 2, for a verdict."""

from __future__ import annotations

import collections
import enum
import itertools
import sys
from collections.abc import Iterable

from .checks import _ROLES
from .clock import _is_own_module
from .interface import IO, Disk
from .messages import Entry, Message

_SHOWN_ANYWAY = ("role", "current_term", "voted_for", "log", "commit_index", "next_index", "match_index")
_MAX_DEPTH = 3
_MAX_ITEMS = 12
_MAX_VALUE = 200


def _describe_fields(server: object, me: str, peers: list[str]) -> dict[str, str]:
    fields = {name: _show(value, 0) for name, value in _list_attributes(server) if name not in _SHOWN_ANYWAY}
    for name, given in (("me", me), ("peers", peers)):
        if fields.get(name) == _show(given, 0):
            del fields[name]
    # A verdict shows the role in lower case, which would hide why a comparison fails.
    role = getattr(server, "role", None)
    if type(role) is str and role not in _ROLES.values():
        fields["role"] = repr(role)
    return {name: text[:_MAX_VALUE] for name, text in fields.items()}


def _list_attributes(owner: object) -> list[tuple[str, object]]:
    attributes = getattr(owner, "__dict__", {}).items()
    return [(name, value) for name, value in attributes if not (callable(value) or isinstance(value, (IO, Disk)))]


def _show(value: object, depth: int) -> str:
    """Like `repr`, but without addresses, which differ from run to run, and without calling the server's code."""
    kind = type(value)
    if value is None or kind in (bool, int, float, str, bytes):
        return repr(value)
    if isinstance(value, enum.Enum):
        return f"{kind.__name__}.{value.name}"
    if depth >= _MAX_DEPTH:
        return "..."

    if isinstance(value, dict):
        return _join("{", (f"{_show(key, depth + 1)}: {_show(item, depth + 1)}" for key, item in value.items()), "}")
    if isinstance(value, (set, frozenset)):
        return _join("{", sorted(_show(item, depth + 1) for item in value), "}") if value else "set()"
    if isinstance(value, (list, tuple, collections.deque)):
        opening, closing = ("(", ")") if isinstance(value, tuple) else ("[", "]")
        return _join(opening, (_show(item, depth + 1) for item in value), closing)
    if isinstance(value, (Entry, Message)) or _is_own_module(sys.modules.get(kind.__module__)):
        attributes = (f"{name}={_show(item, depth + 1)}" for name, item in _list_attributes(value))
        return _join(f"{kind.__name__}(", attributes, ")")
    return f"<{kind.__name__}>"


def _join(opening: str, items: Iterable[str], closing: str) -> str:
    shown = list(itertools.islice(items, _MAX_ITEMS + 1))
    if len(shown) > _MAX_ITEMS:
        shown[-1] = "..."
    return opening + ", ".join(shown) + closing
