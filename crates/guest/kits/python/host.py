"""Runs each step with a time limit, captured output and seeded random numbers."""

from __future__ import annotations

import contextlib
import difflib
import random
import signal
import sys
import threading
import time
import traceback
import types
from typing import Any

from .checks import _Json
from .codec import _snake_case
from .errors import _describe_error, _Timeout, _valid_unicode
from .instance import _Instance
from .interface import _ServerClass
from .output import _Printed

# The fields that are read after each step, and whose names are easy to get wrong.
_STATE_FIELDS = ("current_term", "voted_for", "commit_index", "next_index", "match_index")
_EXTENSIONS = ("preVote", "stickiness", "checkQuorum", "ticks")


def _greet(server_class: _ServerClass) -> _Json:
    uses = getattr(server_class, "uses", [])
    if not isinstance(uses, (list, tuple)) or any(name not in _EXTENSIONS for name in uses):
        return {"error": {"text": f"uses must be a list of names from {list(_EXTENSIONS)}, not {uses!r:.80}."}}
    greeting: _Json = {"protocol": 1, "uses": list(uses), "language": "python"}
    if hint := _find_misspelling(server_class) or _find_real_timer(server_class):
        greeting["hint"] = hint
    return greeting


def _list_methods(owner: object) -> list[types.FunctionType]:
    members = [member for base in getattr(owner, "__mro__", ()) for member in vars(base).values()]
    return [member for member in members if isinstance(member, types.FunctionType)]


def _find_misspelling(server_class: _ServerClass) -> str | None:
    """Python lets a server set `self.votedFor` without complaint, while `voted_for` is read."""
    used = {name for method in _list_methods(server_class) for name in method.__code__.co_names}
    fields = [field for field in _STATE_FIELDS if not hasattr(server_class, field)]
    for name in sorted(used.difference(_STATE_FIELDS, dir(server_class))):
        for field in difflib.get_close_matches(_snake_case(name), fields, n=1, cutoff=0.93):
            return f"Your code uses {name}. Did you mean {field}?"
    return None


def _find_real_timer(server_class: _ServerClass) -> str | None:
    """Only a hint for a failure, since a server with such a timer can pass the first stage."""
    for method in _list_methods(server_class):
        names = method.__code__.co_names
        uses_import = any(method.__globals__.get(name) is threading.Timer for name in names)
        if uses_import or {"threading", "Timer"}.issubset(names):
            return "threading.Timer doesn't work in simulated time. Use io.set_timer."
    return None


# A browser has no threads, and no signal can interrupt a handler there.
_IS_BROWSER = sys.platform == "emscripten"
_HAS_ALARM = hasattr(signal, "setitimer") and not _IS_BROWSER


class _Watchdog:
    """Interrupts a handler that doesn't return. One repeating timer serves all steps, which spares system calls."""

    def __init__(self) -> None:
        # Kept from before the clocks are simulated.
        self.clock = time.monotonic
        self.limit_s = 0.0
        self.started_s: float | None = None
        self.disabled = threading.Event()

    def enable(self, limit_ms: float) -> None:
        self.limit_s = 0.8 * limit_ms / 1000
        interval_s = min(max(self.limit_s / 20, 0.001), 1)
        if _HAS_ALARM:
            signal.signal(signal.SIGALRM, self.check)
            signal.setitimer(signal.ITIMER_REAL, interval_s, interval_s)
        elif not _IS_BROWSER:
            # Windows has no alarm. It never sends SIGTERM, so a thread can use that signal instead.
            signal.signal(signal.SIGTERM, self.check)
            threading.Thread(target=self.poll, args=(interval_s,), daemon=True).start()

    def disable(self) -> None:
        self.disabled.set()
        if _HAS_ALARM:
            signal.setitimer(signal.ITIMER_REAL, 0)

    def poll(self, interval_s: float) -> None:
        while not self.disabled.wait(interval_s):
            if self.is_overdue():
                signal.raise_signal(signal.SIGTERM)

    def is_overdue(self) -> bool:
        started_s = self.started_s  # Read once, since the main thread may end the step meanwhile.
        return started_s is not None and self.clock() - started_s >= self.limit_s

    def check(self, _signal: int, _frame: object) -> None:
        if self.is_overdue():
            raise _Timeout

    def trace(self, frame: types.FrameType, _event: str, _argument: object) -> Any:
        """For `sys.settrace`, which can interrupt a handler without a signal, but makes it much slower."""
        self.check(0, frame)
        return self.trace


class _Host:
    """Holds the servers of this process, and turns each input into an answer."""

    def __init__(self, server_class: _ServerClass) -> None:
        self.server_class = server_class
        self.instances: dict[str, _Instance] = {}
        self.watchdog = _Watchdog()
        self.printed = _Printed()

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
        self.printed.text = ""
        stdout, sys.stdout = sys.stdout, self.printed
        try:
            answer = self.step_watched(instance, line)
        except KeyboardInterrupt:
            raise
        except BaseException as error:  # noqa: BLE001 - sys.exit in a handler is reported too.
            answer = self.describe_failure(error, instance, line)
        finally:
            sys.stdout = stdout
        if self.printed.text:
            answer["printed"] = _valid_unicode(self.printed.text)
        return answer

    def describe_failure(self, error: BaseException, instance: _Instance, line: _Json) -> _Json:
        if isinstance(error, MemoryError):
            instance.server = None
            traceback.clear_frames(error.__traceback__)
        answer = {"error": _describe_error(error, line["in"])}
        # If a next_index has left the log, that is the mistake, and the state lets Wavetank name it.
        with contextlib.suppress(Exception):
            if min(instance.read_indexes("next_index", line["to"]).values()) < 1:
                answer["state"] = instance.read_state(line["to"])
        return answer

    def step_watched(self, instance: _Instance, line: _Json) -> _Json:
        self.watchdog.started_s = self.watchdog.clock()
        try:
            return instance.step(self.server_class, line)
        finally:
            self.watchdog.started_s = None
