"""Lists the lines of a server that run in one step, each with what it changed or did."""

from __future__ import annotations

import contextlib
import os
import sys
import types
from typing import Any

from .checks import _Json
from .errors import _is_library, _valid_unicode
from .fields import _MAX_ITEMS, _MAX_VALUE, _SHOWN_ANYWAY, _list_attributes, _show
from .interface import IO

_MAX_TRACED_LINES = 5000


def _read_field(server: object, name: str) -> tuple[str, object]:
    """Returns a field's text, and what else has to be compared to notice a change."""
    value = getattr(server, name)
    if name != "log":
        return _show(value, 0), None
    terms = [str(entry.term) for entry in value[-_MAX_ITEMS:]]
    text = " ".join(["…", *terms] if len(value) > _MAX_ITEMS else terms)
    return f"[{text}]", [(entry.term, entry.command) for entry in value]


def _read_fields(server: object) -> dict[str, tuple[str, object]]:
    fields = {}
    for name in dict.fromkeys([*_SHOWN_ANYWAY, *(name for name, _ in _list_attributes(server))]):
        # In the middle of a step, a field may be missing or unfinished.
        with contextlib.suppress(Exception):
            fields[name] = _read_field(server, name)
    return fields


class _Tracer:
    """Traces the block of a `with`. Afterwards `ran` has the protocol's list, unless tracing had to stop."""

    def __init__(self, server_class: object, server: object, io: IO) -> None:
        self.server_class = server_class
        self.server = server
        self.io = io
        self.fields = _read_fields(server)
        self.credited_effects = 0
        self.count = 0
        # The line at which each running function of the server is, and a helper's caller.
        self.stack: list[_Json] = []
        self.entries: list[_Json] = []
        self.seen: set[tuple[str, int]] = set()
        self.previous = sys.gettrace()
        self.ran: list[_Json] | None = None

    def __enter__(self) -> None:
        sys.settrace(self.trace)

    def __exit__(self, *_error: object) -> None:
        is_complete = sys.gettrace() == self.trace
        sys.settrace(self.previous)
        if is_complete:
            self.ran = self.entries

    def trace(self, frame: types.FrameType, event: str, _argument: object) -> Any:
        if _is_library(frame.f_code.co_filename):
            return None
        try:
            self.follow(frame, event)
        except RecursionError:
            self.count = _MAX_TRACED_LINES
        if self.count >= _MAX_TRACED_LINES:
            sys.settrace(None)
        return self.trace

    def follow(self, frame: types.FrameType, event: str) -> None:
        if self.server is None and event == "call":
            self.find_new_server(frame)
        self.credit_changes()

        file, line = os.path.basename(frame.f_code.co_filename), frame.f_lineno
        place: _Json = {"file": _valid_unicode(file), "line": line}
        # A generator returns at each yield, and is called again to go on.
        if event == "call":
            self.stack.append({**place, **self.find_caller(frame.f_code.co_name, place["file"])})
        elif event == "return":
            self.stack.pop()
        elif event == "line":
            self.stack[-1] = {**self.stack[-1], **place}
            self.count += 1
            if (file, line) not in self.seen:
                self.seen.add((file, line))
                self.entries.append(place)

    def find_caller(self, function: str, file: str) -> _Json:
        """A handler such as `on_request_vote` is no helper, and a comprehension is a part of its function."""
        if not self.stack or self.stack[-1]["file"] != file or function.startswith("on_"):
            return {}
        caller = self.stack[-1].get("caller" if function.startswith("<") else "line")
        return {"caller": caller} if caller else {}

    def find_new_server(self, frame: types.FrameType) -> None:
        """While a server starts, only its `__init__` knows it."""
        code = frame.f_code
        first = frame.f_locals.get(code.co_varnames[0]) if code.co_argcount else None
        if type(first) is self.server_class:
            # What its class has set was set by no line of this step.
            self.server, self.fields = first, _read_fields(first)

    def credit_changes(self) -> None:
        """Credits what happened since the last event to the current line."""
        before, self.fields = self.fields, _read_fields(self.server)
        changed = {
            name: [before[name][0][:_MAX_VALUE] if name in before else None, field[0][:_MAX_VALUE]]
            for name, field in self.fields.items()
            if before.get(name) != field
        }
        did = list(range(self.credited_effects, len(self.io._effects)))
        self.credited_effects += len(did)
        if news := {key: value for key, value in (("changed", changed), ("did", did)) if value}:
            self.entries.append({**(self.stack[-1] if self.stack else {}), **news})
