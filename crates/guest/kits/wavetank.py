"""Wavetank's kit for a Raft server in Python 3.9 or later.

Write `class Server` with the methods of `RaftServer`, and end the file with `run(Server)`.

    wavetank test -- python3 server.py    tests it against Figure 2 of the Raft paper
    python3 server.py --udp S1            runs it as a member of a real cluster

The classes at the top are all that a server needs. The rest speaks Wavetank's guest protocol.
"""

from __future__ import annotations

import argparse
import contextlib
import difflib
import functools
import json
import os
import queue
import random
import re
import signal
import socket
import sys
import threading
import time
import traceback
import types
from collections import OrderedDict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from io import StringIO, TextIOBase, TextIOWrapper
from pathlib import Path
from typing import Any, NoReturn, Protocol

__all__ = [
    "IO",
    "AppendEntries",
    "AppendEntriesReply",
    "Disk",
    "Entry",
    "Message",
    "PreVote",
    "PreVoteReply",
    "RaftServer",
    "RequestVote",
    "RequestVoteReply",
    "UsageError",
    "run",
]

_Json = dict[str, Any]
# The terms and the commands of a log. Two flat lists are quicker to make and compare than a list of pairs.
_LogCopy = tuple[list[int], list[Any]]
_Checks = dict[str, Callable[[str, Any], Any]]


# What a server uses


class RaftServer(Protocol):
    """The methods that the kit calls, besides `__init__(self, me, peers, disk, io)`.

    After each call it reads `role`, `current_term`, `voted_for`, `log` and `commit_index`,
    and also `leader`, `next_index` and `match_index` if they exist.
    A class attribute such as `uses = ["preVote"]` declares extensions.
    """

    def on_timer(self, name: str, /) -> None: ...
    def on_message(self, sender: str, message: Message, /) -> None: ...
    def on_command(self, command: str, /) -> None: ...


@dataclass
class Entry:
    """An entry of the log. `log[0]` has index 1, and the command `None` is a no-op."""

    term: int
    command: str | None


@dataclass
class Disk:
    """What `io.save` last wrote. It need not be empty at the first start."""

    current_term: int
    voted_for: str | None
    log: list[Entry]


class _MessageType(type):
    """Explains a constructor call with wrong fields, as Python would not mention a misspelled one."""

    def __call__(cls, *args: Any, **fields: Any) -> Any:
        try:
            return super().__call__(*args, **fields)
        except TypeError:
            if cls.__name__ not in _FIELDS:
                raise
            raise UsageError(_explain_fields(cls.__name__, len(args), fields)) from None


class _MessageBase(metaclass=_MessageType):
    def __init__(self, type: str, /, **fields: Any) -> None:
        vars(self).update(fields, type=type)


# Shared with the page: from here
# Wavetank's page runs this part in MicroPython, which has no `match`, `/`, `[*a]` or `{**a}`, and unordered dicts.

_ROLES = ("follower", "candidate", "leader", "preCandidate")
_EXTENSIONS = ("preVote", "stickiness", "checkQuorum", "ticks")
_MAX_EFFECTS = 1000
_MAX_PRINTED = 2000
_MAX_TIMER_MS = 3_600_000


class UsageError(Exception):
    """The server used the kit wrongly."""


class Message(_MessageBase):
    """The base of all messages. `Message("Ping", term=3)` makes one of a type of your own.

    Any message may have extra fields. Wavetank's own servers send none of yours,
    so read them with a default: `getattr(m, "conflict_index", None)`.
    """

    type: str
    term: int

    def __getattr__(self, name: str) -> Any:
        fields = vars(self)
        hint = _suggest(name, fields) or (
            " If it is an extra field of yours: in many tests the sender is one of Wavetank's servers, which add none."
            " A reply has m.request, the message that it answers."
        )
        raise AttributeError(f"This {fields.get('type')} has no field {name}.{hint}")

    def __repr__(self) -> str:
        fields = ", ".join(f"{name}={value!r}" for name, value in vars(self).items() if name != "type")
        return f"{self.type}({fields})"


class RequestVote(Message):
    last_log_index: int
    last_log_term: int

    def __init__(self, term: int, last_log_index: int, last_log_term: int, **extra: Any) -> None:
        super().__init__("RequestVote", term=term, last_log_index=last_log_index, last_log_term=last_log_term, **extra)


class RequestVoteReply(Message):
    """Arrives with `request`, the message that it answers."""

    vote_granted: bool
    request: RequestVote

    def __init__(self, term: int, vote_granted: bool, **extra: Any) -> None:
        super().__init__("RequestVoteReply", term=term, vote_granted=vote_granted, **extra)


class AppendEntries(Message):
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int

    def __init__(
        self, term: int, prev_log_index: int, prev_log_term: int, entries: list[Entry], leader_commit: int, **extra: Any
    ) -> None:
        super().__init__(
            "AppendEntries",
            term=term,
            prev_log_index=prev_log_index,
            prev_log_term=prev_log_term,
            entries=entries,
            leader_commit=leader_commit,
            **extra,
        )


class AppendEntriesReply(Message):
    """Arrives with `request`, the message that it answers."""

    success: bool
    request: AppendEntries

    def __init__(self, term: int, success: bool, **extra: Any) -> None:
        super().__init__("AppendEntriesReply", term=term, success=success, **extra)


class PreVote(Message):
    """For servers with `uses = ["preVote"]`. `term` is the term that the sender would use."""

    last_log_index: int
    last_log_term: int

    def __init__(self, term: int, last_log_index: int, last_log_term: int, **extra: Any) -> None:
        super().__init__("PreVote", term=term, last_log_index=last_log_index, last_log_term=last_log_term, **extra)


class PreVoteReply(Message):
    """Arrives with `request`, the message that it answers. A grant has the term of the request."""

    vote_granted: bool
    request: PreVote

    def __init__(self, term: int, vote_granted: bool, **extra: Any) -> None:
        super().__init__("PreVoteReply", term=term, vote_granted=vote_granted, **extra)


class IO:
    """A server's network, disk, timers and state machine. Arguments are copied at the time of the call."""

    def __init__(self, peers: list[str], saved_log: _LogCopy) -> None:
        self._peers = tuple(peers)
        self._saved_log = saved_log
        self._effects: list[_Json] = []
        self._request_type: str | None = None

    def send(self, to: str, message: Message) -> None:
        """Sends a request. It may be lost, delayed, reordered or duplicated."""
        if to not in self._peers:
            _reject("The receiver in io.send(to, message)", f"one of the peers {list(self._peers)}", to)
        encoded = _encode_message(message)
        if message.type in _REPLY_TYPES.values():
            raise UsageError(f"Send {message.type} with io.reply(message), so that it arrives with its request.")
        self._add({"send": encoded, "to": to})

    def reply(self, message: Message) -> None:
        """Answers the request that is being handled."""
        if self._request_type is None:
            raise UsageError("io.reply works only while on_message handles a request. To send one, use io.send.")
        encoded = _encode_message(message)
        expected = _REPLY_TYPES.get(self._request_type, message.type)
        if message.type != expected:
            raise UsageError(f"The reply to {self._request_type} must be {expected}, not {message.type}.")
        self._add({"reply": encoded})

    def save(self, term: int, vote: str | None, log: list[Entry]) -> None:
        """Writes to the disk, at once. The next start gets these values in `disk`."""
        saved: _Json = {
            "currentTerm": _check_int("The term in io.save(term, vote, log)", term),
            "votedFor": _check_server("The vote in io.save(term, vote, log)", vote),
        }
        copy, change = _diff_log("log", self._saved_log, log)
        if change:
            saved["log"] = change
        self._add({"save": saved})
        self._saved_log = copy

    def apply(self, index: int) -> None:
        """Applies the entry at this index, which counts from 1, and answers its client."""
        self._add({"apply": _check_int("The index in io.apply(index)", index)})

    def set_timer(self, name: str, min_ms: float, max_ms: float | None = None) -> None:
        """Starts or restarts a timer, with a length drawn from the range. It calls `on_timer(name)` once."""
        _check_timer_name(name)
        max_ms = min_ms if max_ms is None else max_ms
        for length in (min_ms, max_ms):
            if type(length) not in (int, float) or not 1 <= length <= _MAX_TIMER_MS:
                _reject("The length of a timer", f"a number of milliseconds from 1 to {_MAX_TIMER_MS:,}", length)
        if max_ms < min_ms:
            _reject("max_ms", f"at least min_ms ({min_ms})", max_ms)
        self._add({"timer": name, "minMs": min_ms, "maxMs": max_ms})

    def cancel_timer(self, name: str) -> None:
        """Stops a timer, if it is running."""
        _check_timer_name(name)
        self._add({"cancel": name})

    def _add(self, effect: _Json) -> None:
        if len(self._effects) >= _MAX_EFFECTS:
            raise UsageError(f"One step called io more than {_MAX_EFFECTS:,} times. Does this loop end?")
        self._effects.append(effect)


# Checks


def _reject(what: str, expected: str, value: object) -> NoReturn:
    raise UsageError(f"{what} must be {expected}, not {value!r:.80}.")


def _suggest(name: str, names: Iterable[str]) -> str:
    close = difflib.get_close_matches(name, list(names), n=1, cutoff=0.7)
    return f" Did you mean {close[0]}?" if close else ""


def _explain_fields(type_name: str, positional: int, given: _Json) -> str:
    names = list(_FIELDS[type_name])
    usage = f"Write {type_name}({', '.join(name + '=...' for name in names)})."
    missing = [name for name in names[positional:] if name not in given]
    if not missing:
        return f"{type_name} got too many values. {usage}"
    close = difflib.get_close_matches(missing[0], [name for name in given if name not in names], n=1)
    hint = f" Is {close[0]} a misspelling?" if close else ""
    return f"{type_name} needs the field {missing[0]}.{hint} {usage}"


def _check_int(what: str, value: Any) -> Any:
    return value if type(value) is int else _reject(what, "a whole number", value)


def _check_bool(what: str, value: Any) -> Any:
    return value if type(value) is bool else _reject(what, "True or False", value)


def _check_server(what: str, value: Any) -> Any:
    return value if value is None or isinstance(value, str) else _reject(what, 'a name such as "S1", or None', value)


def _check_timer_name(name: object) -> None:
    if not isinstance(name, str):
        _reject("The name of a timer", 'a string such as "election"', name)


# Logs and messages as JSON


def _encode_entries(what: str, entries: Any, start: int = 0) -> list[_Json]:
    if not isinstance(entries, list):
        _reject(what, "a list of Entry(term, command)", entries)
    encoded = []
    for position, entry in enumerate(entries[start:], start):
        if not isinstance(entry, Entry):
            _reject(f"{what}[{position}]", "an Entry(term, command)", entry)
        if type(entry.term) is not int:
            _reject(f"{what}[{position}].term", "a whole number", entry.term)
        if entry.command is not None and not isinstance(entry.command, str):
            _reject(f"{what}[{position}].command", "a string, or None for a no-op", entry.command)
        encoded.append({"term": entry.term, "command": entry.command})
    return encoded


def _decode_entries(entries: list[_Json]) -> list[Entry]:
    return [Entry(entry["term"], entry["command"]) for entry in entries]


def _copy_log(log: list[Entry]) -> _LogCopy:
    return [entry.term for entry in log], [entry.command for entry in log]


def _common_length(old: list[Any], new: list[Any]) -> int:
    length = min(len(old), len(new))
    if old[:length] == new[:length]:
        return length
    return next(position for position in range(length) if old[position] != new[position])


def _diff_log(what: str, old: _LogCopy, log: Any) -> tuple[_LogCopy, _Json | None]:
    """Returns a copy of `log`, and its change since `old`. It compares values, as an entry may change in place."""
    if not isinstance(log, list):
        _reject(what, "a list of Entry(term, command)", log)
    try:
        new = _copy_log(log)
    except AttributeError:
        _encode_entries(what, log)  # Raises a better error, which names the item.
        raise
    if new == old:
        return old, None
    same = min(map(_common_length, old, new))
    return new, {"from": same + 1, "entries": _encode_entries(what, log, same)}


def _encode_extra(what: str, value: Any) -> Any:
    try:
        return json.loads(json.dumps(value, allow_nan=False))
    except (TypeError, ValueError):
        _reject(what, "made of numbers, strings, booleans, None, lists and dicts", value)


_VOTE_FIELDS: _Checks = OrderedDict(
    [("term", _check_int), ("last_log_index", _check_int), ("last_log_term", _check_int)]
)
_VOTE_REPLY_FIELDS: _Checks = OrderedDict([("term", _check_int), ("vote_granted", _check_bool)])
# The required fields of each type of message, with the functions that check and encode them.
_FIELDS: dict[str, _Checks] = {
    "RequestVote": _VOTE_FIELDS,
    "RequestVoteReply": _VOTE_REPLY_FIELDS,
    "PreVote": _VOTE_FIELDS,
    "PreVoteReply": _VOTE_REPLY_FIELDS,
    "AppendEntries": OrderedDict(
        [
            ("term", _check_int),
            ("prev_log_index", _check_int),
            ("prev_log_term", _check_int),
            ("entries", _encode_entries),
            ("leader_commit", _check_int),
        ]
    ),
    "AppendEntriesReply": OrderedDict([("term", _check_int), ("success", _check_bool)]),
}
_CLASSES = {name: globals()[name] for name in _FIELDS}
_REPLY_TYPES = {name: f"{name}Reply" for name in ("RequestVote", "AppendEntries", "PreVote")}


@functools.lru_cache(maxsize=256)
def _camel_case(name: str) -> str:
    return re.sub("_([a-z])", lambda match: match.group(1).upper(), name)


@functools.lru_cache(maxsize=256)
def _snake_case(name: str) -> str:
    return re.sub("[A-Z]", lambda match: "_" + match.group(0).lower(), name)


def _encode_message(message: object) -> _Json:
    if not isinstance(message, Message):
        _reject("A message", "an object such as RequestVote(...)", message)
    if not isinstance(message.type, str):
        _reject("The type of a message", "a string", message.type)
    fields = vars(message)
    required = _FIELDS.get(message.type, {})
    for name in required:
        if name not in fields:
            raise UsageError(_explain_fields(message.type, 0, fields))
    encoded = {"type": message.type}
    for name, check in required.items():
        encoded[_camel_case(name)] = check(f"{message.type}.{name}", fields[name])
    for name in fields:
        if name not in required and name not in ("type", "request"):
            encoded[_camel_case(name)] = _encode_extra(f"{message.type}.{name}", fields[name])
    return encoded


def _decode_message(encoded: _Json) -> Message:
    fields = {_snake_case(name): value for name, value in encoded.items()}
    if fields["type"] == "AppendEntries":
        fields["entries"] = _decode_entries(fields["entries"])
    if "request" in fields:
        fields["request"] = _decode_message(fields["request"])
    message = object.__new__(_CLASSES.get(fields["type"], Message))
    for name, value in fields.items():
        setattr(message, name, value)
    return message


# Running one step


class _Instance:
    """One server from its start until its next crash."""

    def __init__(self, start: _Json) -> None:
        self.seed: int = start["seed"]
        self.steps = 0
        self.reported_log = _copy_log(_decode_entries(start["disk"]["log"]))
        self.io = IO(start["peers"], self.reported_log)
        self.server: object = None

    def step(self, server_class: _ServerClass, line: _Json) -> _Json:
        self.io._effects = []
        self.io._request_type = None
        if line["in"] == "start":
            saved = line["disk"]
            disk = Disk(saved["currentTerm"], saved["votedFor"], _decode_entries(saved["log"]))
            self.server = server_class(line["to"], list(line["peers"]), disk, self.io)
        elif line["in"] == "timer":
            self.call("on_timer", "name", line["name"])
        elif line["in"] == "command":
            self.call("on_command", "command", line["command"])
        else:
            if "request" not in line["message"]:
                self.io._request_type = line["message"]["type"]
            self.call("on_message", "sender, message", line["from"], _decode_message(line["message"]))
        return {"state": self.read_state(line["to"]), "do": self.io._effects}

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
            "role": self.read("role"),
            "currentTerm": _check_int("self.current_term", self.read("current_term")),
            "votedFor": _check_server("self.voted_for", self.read("voted_for")),
            "commitIndex": _check_int("self.commit_index", self.read("commit_index")),
        }
        if state["role"] not in _ROLES:
            _reject("self.role", '"follower", "candidate" or "leader"', state["role"])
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


def _greet(server_class: _ServerClass) -> _Json:
    uses = getattr(server_class, "uses", [])
    if not isinstance(uses, (list, tuple)) or any(name not in _EXTENSIONS for name in uses):
        return {"error": {"text": f"uses must be a list of names from {list(_EXTENSIONS)}, not {uses!r:.80}."}}
    return {"protocol": 1, "uses": list(uses)}


class _Timeout(BaseException):
    """Not an `Exception`, so that `except Exception` in a server lets it through."""


def _describe_error(error: BaseException, input_kind: str) -> _Json:
    handler = "__init__" if input_kind == "start" else f"on_{input_kind}"
    place = _locate_error(error)
    if isinstance(error, _Timeout):
        text = f"{handler} did not return in time. Does this loop end?"
    elif isinstance(error, SystemExit):
        text = f"{handler} tried to exit the program. Use return to leave a handler."
    elif isinstance(error, UsageError):
        text = str(error)
    else:
        text = _format_error(error)
        if input_kind == "start" and isinstance(error, TypeError) and not place:
            text += ". Your server needs the method __init__(self, me, peers, disk, io)."
    return dict(place, text=_valid_unicode(text[:_MAX_PRINTED]))


# Shared with the page: to here

_ServerClass = Callable[[str, list[str], Disk, IO], RaftServer]


def run(server_class: _ServerClass) -> None:
    """Runs the server under `wavetank test`, or with `--udp` as a member of a real cluster."""
    if not callable(server_class):
        sys.exit("run needs the class itself: run(Server).")
    options = _parse_options()
    if options.udp:
        _serve_udp(server_class, options)
    else:
        _serve_protocol(server_class)


class _Printed(TextIOBase):
    """Stands in for standard output during a step, and keeps only the beginning."""

    text = ""

    def write(self, text: str) -> int:
        self.text += text[: _MAX_PRINTED - len(self.text)]
        return len(text)


class _Watchdog:
    """Interrupts a handler that doesn't return. One repeating timer serves all steps, which spares system calls."""

    def __init__(self) -> None:
        # Kept from before the clocks are simulated.
        self.clock = time.monotonic
        self.limit_s = 0.0
        self.started_s: float | None = None

    def enable(self, limit_ms: float) -> None:
        if hasattr(signal, "setitimer"):
            self.limit_s = 0.8 * limit_ms / 1000
            interval_s = min(max(self.limit_s / 20, 0.001), 1)
            signal.signal(signal.SIGALRM, self.check)
            signal.setitimer(signal.ITIMER_REAL, interval_s, interval_s)

    def disable(self) -> None:
        if hasattr(signal, "setitimer"):
            signal.setitimer(signal.ITIMER_REAL, 0)

    def check(self, _signal: int, _frame: object) -> None:
        if self.started_s is not None and self.clock() - self.started_s >= self.limit_s:
            raise _Timeout


class _Host:
    """Holds the servers of this process, and turns each input into an answer."""

    def __init__(self, server_class: _ServerClass) -> None:
        self.server_class = server_class
        self.instances: dict[str, _Instance] = {}
        self.watchdog = _Watchdog()

    def greet(self, limit_ms: float) -> _Json:
        greeting = _greet(self.server_class)
        if "error" not in greeting:
            self.watchdog.enable(limit_ms)
        return greeting

    def step(self, line: _Json) -> _Json:
        if line["in"] == "start":
            self.instances[line["to"]] = _Instance(line)
        instance = self.instances[line["to"]]
        instance.steps += 1
        random.seed((instance.seed << 32) + instance.steps)
        printed = _Printed()
        stdout, sys.stdout = sys.stdout, printed
        try:
            answer = self.step_watched(instance, line)
        except KeyboardInterrupt:
            raise
        except BaseException as error:  # noqa: BLE001 - sys.exit in a handler is reported too.
            answer = {"error": _describe_error(error, line["in"])}
        finally:
            sys.stdout = stdout
        if printed.text:
            answer["printed"] = _valid_unicode(printed.text)
        return answer

    def step_watched(self, instance: _Instance, line: _Json) -> _Json:
        self.watchdog.started_s = self.watchdog.clock()
        try:
            return instance.step(self.server_class, line)
        finally:
            self.watchdog.started_s = None


def _valid_unicode(text: str) -> str:
    return text.encode(errors="replace").decode()


def _format_error(error: BaseException) -> str:
    return traceback.format_exception_only(type(error), error)[-1].strip()


def _locate_error(error: BaseException) -> _Json:
    """Finds the innermost frame that belongs neither to the kit nor to Python's library."""
    foreign = (__file__, os.path.dirname(os.__file__) + os.sep, "<")
    for frame, line in reversed(list(traceback.walk_tb(error.__traceback__))):
        path = frame.f_code.co_filename
        if line and not path.startswith(foreign):
            return {"file": os.path.basename(path), "line": line}
    return {}


# Under `wavetank test`

# Even with PYTHONUNBUFFERED, hold back what is printed before `run`, which then diverts it from the protocol.
if isinstance(sys.stdout, TextIOWrapper) and not sys.stdout.isatty():
    sys.stdout.reconfigure(write_through=False)


class _SimulatedClock:
    now_ms = 0.0

    def seconds(self) -> float:
        return self.now_ms / 1000

    def nanoseconds(self) -> int:
        return round(self.now_ms * 1_000_000)

    def sleep(self, _seconds: float) -> None:
        raise UsageError("A handler can't sleep, because time stands still during a step. Use io.set_timer.")

    def install(self, server_class: _ServerClass) -> None:
        fakes: dict[str, object] = {"sleep": self.sleep}
        for name in ("time", "monotonic", "perf_counter"):
            fakes.update({name: self.seconds, f"{name}_ns": self.nanoseconds})
        # `from time import monotonic` has already copied the real function into the server's module.
        module = sys.modules.get(server_class.__module__, time)
        for name, fake in fakes.items():
            real = getattr(time, name)
            vars(module).update({alias: fake for alias, value in vars(module).items() if value is real})
            setattr(time, name, fake)


def _serve_protocol(server_class: _ServerClass) -> None:
    # Keep both pipes to the protocol: stray output goes to standard error, and input() finds nothing to read.
    lines, sys.stdin = sys.stdin, StringIO()
    answers = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)
    host = _Host(server_class)
    clock = _SimulatedClock()
    clock.install(server_class)
    encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
    try:
        with contextlib.suppress(BrokenPipeError, KeyboardInterrupt), answers:
            for text in lines.buffer:
                line = json.loads(text.decode())
                clock.now_ms = line.get("nowMs", 0)
                answer = host.greet(line.get("limitMs", 2000)) if line["in"] == "hello" else host.step(line)
                answers.write(encode(answer).encode() + b"\n")
                answers.flush()
    finally:
        host.watchdog.disable()


def _parse_options() -> argparse.Namespace:
    program = os.path.basename(sys.argv[0])
    usage = (
        f"To test this server:   wavetank test -- python3 {program}\n"
        f"To run a real cluster: python3 {program} --udp S1   (and S2 and S3, each in its own terminal)"
    )
    parser = argparse.ArgumentParser(description=usage, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--udp", metavar="NAME", help="run as this member of a cluster on 127.0.0.1")
    parser.add_argument("--servers", type=int, default=3, help="the size of the cluster, 1 to 9 (default: 3)")
    parser.add_argument("--port", type=int, default=7000, help="S1 listens on PORT + 1, and so on (default: 7000)")
    parser.add_argument("--dir", type=Path, default=Path(), help="the folder for state files (default: .)")
    options = parser.parse_args()
    if not 1 <= options.servers <= 9:
        parser.error("--servers must be from 1 to 9")
    if not 0 <= options.port <= 65535 - options.servers:
        parser.error(f"--port must be from 0 to {65535 - options.servers}")
    options.addresses = {f"S{n}": ("127.0.0.1", options.port + n) for n in range(1, options.servers + 1)}
    if options.udp is not None and options.udp not in options.addresses:
        parser.error(f"--udp must be one of {', '.join(options.addresses)}")
    if options.udp is None and sys.stdin.isatty():
        parser.exit(2, usage + "\n")
    return options


# As a member of a real cluster

# macOS refuses datagrams above 9,216 bytes, and a reply must have room for its request.
_MAX_ENTRIES_BYTES = 7000
_MAX_COMMAND_BYTES = 2000
_CLIENT_TIMEOUT_S = 3.0
_CLIENT_RETRY_S = 0.1
_PROMPT_HELP = """\
set KEY VALUE   store a value
get KEY         read a value, also through the log
status          show this server's role, term and log
help            show this list
quit            stop this server, as the end of input does"""


class _StateFile:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.disk: _Json = {"currentTerm": 0, "votedFor": None, "log": []}
        path.parent.mkdir(parents=True, exist_ok=True)
        if path.exists():
            self.load()

    def load(self) -> None:
        try:
            self.disk = json.loads(self.path.read_bytes())
            _check_int("currentTerm", self.disk["currentTerm"])
            _check_server("votedFor", self.disk["votedFor"])
            if _encode_entries("log", _decode_entries(self.disk["log"])) != self.disk["log"]:
                _reject("log", "a list of entries", self.disk["log"])
        except (ValueError, LookupError, TypeError, RecursionError, UsageError):
            sys.exit(
                f"{self.path} is damaged. A server that forgets its vote or log is unsafe, "
                "so stop all servers and delete all their state files to start again."
            )

    def save(self, saved: _Json) -> None:
        disk = {**saved, "log": _patch_log(self.disk["log"], saved.get("log"))}
        if disk == self.disk:
            return
        temporary = self.path.with_suffix(".tmp")
        with temporary.open("wb") as file:
            file.write(json.dumps(disk).encode())
            file.flush()
            os.fsync(file.fileno())
        temporary.replace(self.path)
        self.sync_folder()
        self.disk = disk

    def sync_folder(self) -> None:
        """Makes the rename durable. Windows can't open a folder."""
        if os.name == "posix":
            folder = os.open(self.path.parent, os.O_RDONLY)
            try:
                os.fsync(folder)
            finally:
                os.close(folder)


def _patch_log(log: list[_Json], change: _Json | None) -> list[_Json]:
    return [*log[: change["from"] - 1], *change["entries"]] if change else log


def _fit_datagram(message: _Json) -> _Json:
    """Drops the entries that don't fit. The reply's `request` tells the leader which ones arrived."""
    if message["type"] == "AppendEntries":
        size = 0
        for count, entry in enumerate(message["entries"]):
            size += len(json.dumps(entry)) + len(", ")
            if size > _MAX_ENTRIES_BYTES:
                return {**message, "entries": message["entries"][:count]}
    return message


def _parse_datagram(data: bytes) -> _Json | None:
    """Returns a forwarded command or a message, or `None` for junk."""
    try:
        packet = json.loads(data)
        if "command" in packet:
            return {"command": packet["command"]} if isinstance(packet["command"], str) else None
        message = _decode_message(packet["message"])
        _encode_message(message)
        if message.type in _REPLY_TYPES.values():
            _encode_message(message.request)
            if _REPLY_TYPES[message.request.type] != message.type:
                return None
        return {"message": packet["message"]}
    except (ValueError, LookupError, TypeError, AttributeError, RecursionError, UsageError):
        return None


class _Member:
    """Gives one server a real network, clock and disk. Only the main thread touches the server."""

    def __init__(self, host: _Host, options: argparse.Namespace) -> None:
        self.host = host
        self.me: str = options.udp
        self.peers = {name: address for name, address in options.addresses.items() if name != self.me}
        # Bind first: the port also keeps a second process away from the state file.
        self.socket = _bind(options.addresses[self.me])
        self.file = _StateFile(options.dir / f"wavetank-{self.me}.json")
        self.log: list[_Json] = self.file.disk["log"]
        self.state: _Json = {}
        self.store: dict[str, str] = {}
        self.deadlines: dict[str, float] = {}
        self.random = random.Random()
        self.tasks: queue.Queue[Callable[[], object]] = queue.Queue(maxsize=1000)
        self.leader: str | None = None
        self.leader_heard_s = 0.0
        # The command that the prompt waits for, and where its result goes.
        self.pending: tuple[str, queue.Queue[str]] | None = None

    def serve(self) -> None:
        self.step({"in": "start", "peers": list(self.peers), "disk": self.file.disk, "seed": random.getrandbits(32)})
        print(f"{self.me} listens on 127.0.0.1:{self.socket.getsockname()[1]}. Type help for the commands.")
        threading.Thread(target=self.listen, daemon=True).start()
        threading.Thread(target=_Prompt(self).serve, daemon=True).start()
        while True:
            sys.stdout.flush()
            name = min(self.deadlines, key=self.deadlines.__getitem__, default=None)
            wait_s = 1.0 if name is None else self.deadlines[name] - time.monotonic()
            if name is not None and wait_s <= 0:
                del self.deadlines[name]
                self.step({"in": "timer", "name": name})
            else:
                with contextlib.suppress(queue.Empty):
                    self.tasks.get(timeout=wait_s)()

    def listen(self) -> None:
        names = {address: name for name, address in self.peers.items()}
        while True:
            # Windows reports here that an earlier datagram found no receiver.
            with contextlib.suppress(ConnectionError):
                data, address = self.socket.recvfrom(65535)
                packet = _parse_datagram(data) if address in names else None
                if packet:
                    self.tasks.put(functools.partial(self.receive, names[address], packet))

    def receive(self, sender: str, packet: _Json) -> None:
        if "command" in packet:
            self.propose(packet["command"])
            return
        message = packet["message"]
        self.step({"in": "message", "from": sender, "message": message})
        if message["type"] == "AppendEntries" and message["term"] == self.state["currentTerm"]:
            self.leader, self.leader_heard_s = sender, time.monotonic()

    def current_leader(self) -> str | None:
        if self.state["role"] == "leader":
            return self.me
        return self.leader if time.monotonic() - self.leader_heard_s < 1 else None

    def submit(self, command: str) -> None:
        leader = self.current_leader()
        if leader == self.me:
            self.propose(command)
        elif leader:
            self.transmit(leader, {"command": command})

    def propose(self, command: str) -> None:
        # The prompt retries, and each command is unique, so one that is in the log must not be appended again.
        if self.state["role"] == "leader" and all(entry["command"] != command for entry in self.log):
            self.step({"in": "command", "command": command})

    def step(self, line: _Json) -> None:
        answer = self.host.step({**line, "to": self.me})
        print(answer.get("printed", ""), end="")
        if "error" in answer:
            error = answer["error"]
            sys.exit(f"{error['file']}, line {error['line']}: {error['text']}" if "file" in error else error["text"])
        self.state = answer["state"]
        self.log = _patch_log(self.log, self.state.get("log"))
        for effect in answer["do"]:
            self.perform(effect, line)

    def perform(self, effect: _Json, line: _Json) -> None:
        if "send" in effect:
            self.transmit(effect["to"], {"message": _fit_datagram(effect["send"])})
        elif "reply" in effect:
            self.transmit(line["from"], {"message": {**effect["reply"], "request": line["message"]}})
        elif "save" in effect:
            self.file.save(effect["save"])
        elif "apply" in effect:
            self.apply(effect["apply"])
        elif "timer" in effect:
            length_ms = self.random.uniform(effect["minMs"], effect["maxMs"])
            self.deadlines[effect["timer"]] = time.monotonic() + length_ms / 1000
        else:
            self.deadlines.pop(effect["cancel"], None)

    def transmit(self, to: str, packet: _Json) -> None:
        data = json.dumps(packet).encode()
        try:
            self.socket.sendto(data, self.peers[to])
        except ConnectionError:
            pass  # Raft copes with lost messages.
        except OSError as error:
            print(f"Can't send {len(data):,} bytes to {to}: {error.strerror}.", file=sys.stderr)

    def apply(self, index: int) -> None:
        if not 1 <= index <= len(self.log):
            sys.exit(f"io.apply({index}) names no entry: the log has {len(self.log)}, and indexes begin at 1.")
        command = self.log[index - 1]["command"]
        # A command is "ID set KEY VALUE" or "ID get KEY".
        words = (command or "").split(maxsplit=3)
        if len(words) == 4:
            self.store[words[2]] = words[3]
        if self.pending and self.pending[0] == command:
            self.pending[1].put("ok" if words[1] == "set" else self.store.get(words[2], "(not set)"))

    def status(self) -> str:
        return (
            f"{self.me}: {self.state['role']} in term {self.state['currentTerm']}, "
            f"leader {self.current_leader() or 'unknown'}, "
            f"last index {len(self.log)}, commit index {self.state['commitIndex']}"
        )


class _Prompt:
    """The client. It runs in its own thread, and finishes each line before it reads the next."""

    def __init__(self, member: _Member) -> None:
        self.member = member

    def serve(self) -> None:
        try:
            for words in self.read_lines():
                if words == ["quit"]:
                    break
                if words:
                    self.show(self.execute(words) + "\n")
        finally:
            self.member.tasks.put(sys.exit)

    def read_lines(self) -> Iterator[list[str]]:
        # Unbuffered, because Python aborts at exit if a thread still holds the lock of sys.stdin.
        with open(0, "rb", buffering=0, closefd=False) as stdin:
            while True:
                if stdin.isatty():
                    self.show(f"{self.member.me}> ")
                line = stdin.readline()
                if not line:
                    return
                yield line.decode(errors="replace").strip().split(maxsplit=2)

    def show(self, text: str) -> None:
        # Printing from this thread could land in the output that is captured from a handler.
        self.member.tasks.put(lambda: print(text, end=""))

    def execute(self, words: list[str]) -> str:
        if (words[0], len(words)) in (("set", 3), ("get", 2)):
            return self.replicate(" ".join([os.urandom(8).hex(), *words]))
        if words == ["status"]:
            return self.member.status()
        return _PROMPT_HELP if words == ["help"] else f"That is not a command. These are:\n{_PROMPT_HELP}"

    def replicate(self, command: str) -> str:
        """Submits the command until this server applies it."""
        if len(json.dumps(command)) > _MAX_COMMAND_BYTES:
            return f"Too long: a command may have about {_MAX_COMMAND_BYTES:,} bytes."
        results: queue.Queue[str] = queue.Queue()
        self.member.pending = (command, results)
        leader = None
        deadline_s = time.monotonic() + _CLIENT_TIMEOUT_S
        while time.monotonic() < deadline_s:
            if known := self.member.current_leader():
                leader = known
                self.member.tasks.put(lambda: self.member.submit(command))
            with contextlib.suppress(queue.Empty):
                return results.get(timeout=_CLIENT_RETRY_S)
        if leader is None:
            return "No leader. Is a majority of the servers running?"
        return f"No answer from the leader, {leader}. The command may still take effect. Is a majority running?"


def _bind(address: tuple[str, int]) -> socket.socket:
    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    try:
        udp.bind(address)
    except OSError as error:
        udp.close()
        sys.exit(
            f"Can't listen on port {address[1]}: {error.strerror}. "
            "Is this server already running? If not, give all servers another --port."
        )
    return udp


def _serve_udp(server_class: _ServerClass, options: argparse.Namespace) -> None:
    host = _Host(server_class)
    try:
        greeting = host.greet(limit_ms=5000)
        if "error" in greeting:
            sys.exit(greeting["error"]["text"])
        _Member(host, options).serve()
    except KeyboardInterrupt:
        print()
    except OSError as error:
        sys.exit(f"{options.udp} stopped: {error}")
    finally:
        host.watchdog.disable()
