"""Calls the handlers of one server, and reads its state."""

from __future__ import annotations

import difflib
import types
from typing import Any

from .checks import UsageError, _check_int, _check_server, _Json, _read_role, _reject
from .codec import _camel_case, _copy_log, _decode_entries, _decode_message, _diff_log
from .interface import IO, Disk, _ServerClass
from .tracer import _Tracer


class _Instance:
    """One server from its start until its next crash."""

    def __init__(self, start: _Json) -> None:
        self.seed: int = start["seed"]
        self.steps = 0
        self.reported_log = _copy_log(_decode_entries(start["disk"]["log"]))
        self.io = IO(start["to"], start["peers"], self.reported_log)
        self.server: object = None
        self.tracer: _Tracer | None = None

    def step(self, server_class: _ServerClass, line: _Json) -> _Json:
        self.io._effects = []
        self.io._request_type = None
        if line.get("wantsLines"):
            self.tracer = _Tracer(server_class, self.server, self.io)
            with self.tracer:
                self.handle(server_class, line)
        else:
            self.handle(server_class, line)
        return {"state": self.read_state(line["to"]), "do": self.io._effects}

    def handle(self, server_class: _ServerClass, line: _Json) -> None:
        if line["in"] == "start":
            saved = line["disk"]
            disk = Disk(saved["currentTerm"], saved["votedFor"], _decode_entries(saved["log"]))
            self.server = server_class(line["to"], list(line["peers"]), disk, self.io)
        elif line["in"] == "timer":
            self.call("on_timer", "name", line["name"])
        elif line["in"] == "command":
            self.call("on_command", "command", line["command"])
        else:
            message = _decode_message(line["message"])
            if "request" not in line["message"]:
                self.io._request_type, message._origin = message.type, (line.get("id", 0), line["from"])
            self.call("on_message", "sender, message", line["from"], message)

    def call(self, name: str, parameters: str, *args: object) -> None:
        if self.server is None:
            raise UsageError("The server is not running, because its __init__ failed.")
        handler = getattr(self.server, name, None)
        if not callable(handler):
            raise UsageError(f"Your server needs the method {name}(self, {parameters}).")
        result = handler(*args)
        if isinstance(result, (types.CoroutineType, types.GeneratorType)):
            result.close()
            raise UsageError(f"{name} must be a plain method, without async or yield. To wait, use io.set_timer.")

    def read(self, name: str) -> Any:
        try:
            return getattr(self.server, name)
        except AttributeError:
            if hasattr(type(self.server), name):
                raise
            close = difflib.get_close_matches(name, dir(self.server), n=1, cutoff=0.75)
            advice = f"Is self.{close[0]} a misspelling?" if close else "Set it in __init__."
            raise UsageError(f"Your server has no self.{name}, which is read after every step. {advice}") from None

    def read_state(self, me: str) -> _Json:
        state = {
            "role": _read_role(self.read("role")),
            "currentTerm": _check_int("self.current_term", self.read("current_term")),
            "votedFor": _check_server("self.voted_for", self.read("voted_for")),
            "commitIndex": _check_int("self.commit_index", self.read("commit_index")),
        }
        if hasattr(self.server, "leader"):
            state["leader"] = _check_server("self.leader", self.read("leader"))
        for name in ("next_index", "match_index"):
            if getattr(self.server, name, None) is not None:
                state[_camel_case(name)] = self.read_indexes(name, me)
        self.reported_log, change = _diff_log("self.log", self.reported_log, self.read("log"))
        if change:
            state["log"] = change
        return state

    def read_indexes(self, name: str, me: str) -> _Json:
        indexes = self.read(name)
        if isinstance(indexes, dict):
            of_peers = {peer: index for peer, index in indexes.items() if peer != me}
            if all(peer in self.io._peers and type(index) is int for peer, index in of_peers.items()):
                return of_peers
        _reject(f"self.{name}", 'a dict from peers to whole numbers, such as {"S2": 1}', indexes)
