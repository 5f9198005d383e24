"""Small stand-ins for what the kit and common servers need from CPython, and MicroPython lacks."""

import builtins
import collections
import json
import math
import re
import sys

# MicroPython has no `typing`, and skips annotations.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

now_ms = 0


def new_module(name: str, members: "dict[str, Any]", **more: object) -> "Any":
    """Only an import can make a module, so this imports an empty file."""
    module = __import__("empty")
    del sys.modules["empty"]
    module.__dict__.update(members, __name__=name, **more)
    return module


# For the kit


class Entry:
    def __init__(self, term: int, command: "str | None") -> None:
        self.term = term
        self.command = command

    def __eq__(self, other: object) -> bool:
        return type(other) is type(self) and self.term == other.term and self.command == other.command

    def __repr__(self) -> str:
        return f"Entry(term={self.term!r}, command={self.command!r})"


class Disk:
    def __init__(self, current_term: int, voted_for: "str | None", log: list[Entry]) -> None:
        self.current_term = current_term
        self.voted_for = voted_for
        self.log = log

    def __repr__(self) -> str:
        return f"Disk(current_term={self.current_term!r}, voted_for={self.voted_for!r}, log={self.log!r})"


class RaftServer:
    pass


class MessageBase:
    def __init__(self, _type: str, **fields: object) -> None:
        for name, value in fields.items():
            setattr(self, name, value)
        self.type = _type


def lru_cache(maxsize: int) -> "Any":
    """For functions of one argument. A full cache starts again."""

    def decorate(function: "Any") -> object:
        results: dict[object, object] = {}

        def cached(argument: object) -> object:
            if argument not in results:
                if len(results) >= maxsize:
                    results.clear()
                results[argument] = function(argument)
            return results[argument]

        return cached

    return decorate


def count_matches(first: str, second: str) -> int:
    """The length of the longest common substring, plus the matches to its left and to its right."""
    start = length = 0
    for position in range(len(first)):
        while position + length < len(first) and first[position : position + length + 1] in second:
            start, length = position, length + 1
    if length == 0:
        return 0
    left, _, right = second.partition(first[start : start + length])
    return count_matches(first[:start], left) + length + count_matches(first[start + length :], right)


# Cached, because `getattr(m, "extra", None)` looks for a close name whenever the field is missing.
@lru_cache(maxsize=256)  # type: ignore[untyped-decorator]
def similarity(pair: tuple[str, str]) -> float:
    return 2 * count_matches(*pair) / (len(pair[0]) + len(pair[1]))


def get_close_matches(word: str, names: list[str], n: int, cutoff: float = 0.6) -> list[str]:
    scores = sorted([(similarity((name, word)), name) for name in names], reverse=True)
    return [name for score, name in scores[:n] if score >= cutoff]


def check_json(value: "Any") -> None:
    if isinstance(value, dict):
        if any(isinstance(key, tuple) for key in value):
            raise TypeError
        value = list(value.items())
    if isinstance(value, (list, tuple)):
        for item in value:
            check_json(item)
    elif not (value is None or isinstance(value, (str, int, bool)) or math.isfinite(value)):
        raise ValueError


def strict_dumps(value: object, allow_nan: bool) -> str:
    """MicroPython's `json.dumps` refuses nothing, and would write a set as `{1}`."""
    check_json(value)
    return json.dumps(value)


GeneratorType = type(item for item in "")

FOR_KIT = {
    "Disk": Disk,
    "Entry": Entry,
    "RaftServer": RaftServer,
    "_MessageBase": MessageBase,
    "_valid_unicode": str,
    "OrderedDict": collections.OrderedDict,
    "difflib": new_module("difflib", {}, get_close_matches=get_close_matches),
    "functools": new_module("functools", {}, lru_cache=lru_cache),
    "json": new_module("json", {}, dumps=strict_dumps, loads=json.loads),
    "re": re,
    "types": new_module("types", {}, CoroutineType=GeneratorType, GeneratorType=GeneratorType),
}


# For the server


class TypeHint:
    def __getitem__(self, _parameters: object) -> object:
        return self

    def __or__(self, _other: object) -> object:
        return self


def new_typing() -> "Any":
    names = "Any Callable ClassVar Dict Final Iterable Iterator List Literal Mapping NoReturn Optional Sequence Set"
    hints = {name: TypeHint() for name in (names + " Self Tuple Type TypeAlias Union").split()}
    return new_module("typing", hints, TYPE_CHECKING=False, Protocol=object, cast=lambda _type, value: value)


class DefaultDict(dict):  # type: ignore[type-arg]
    """MicroPython's own is no dict, and has no `items` or `values`."""

    def __init__(self, default_factory: "Any" = None, *args: object) -> None:
        super().__init__(*args)
        self.default_factory = default_factory

    def __getitem__(self, key: object) -> object:
        if key not in self and self.default_factory:
            self[key] = self.default_factory()
        return super().__getitem__(key)


def new_time(usage_error: type) -> "Any":
    def sleep(_seconds: float) -> None:
        raise usage_error("A handler can't sleep, because time stands still during a step. Use io.set_timer.")

    clocks = {}
    for name in ("time", "monotonic", "perf_counter"):
        clocks[name] = lambda: now_ms / 1000
        clocks[name + "_ns"] = lambda: round(now_ms * 1_000_000)
    return new_module("time", clocks, sleep=sleep)


def install(usage_error: type) -> None:
    real_import, unstable_sorted = builtins.__import__, builtins.sorted

    def checked_import(name: str, *args: "Any") -> object:
        if name.split(".")[0] in ("js", "jsffi", "ujs", "ujsffi"):
            raise ImportError(f"A server can't import {name}. It reaches the world only through io.")
        return real_import(name, *args)

    def stable_sorted(items: "Any", *, key: "Any" = None, reverse: bool = False) -> "Any":
        if key is None:
            return unstable_sorted(items, reverse=reverse)
        keyed = [(key(item), -place if reverse else place, item) for place, item in enumerate(items)]
        return [item for _, _, item in unstable_sorted(keyed, reverse=reverse)]

    sys.modules["__future__"] = new_module("__future__", {}, annotations=None)
    sys.modules["typing"] = sys.modules["collections.abc"] = collections.abc = new_typing()
    sys.modules["time"] = new_time(usage_error)
    collections.defaultdict = DefaultDict  # type: ignore[assignment, misc]
    builtins.__import__ = checked_import  # type: ignore[assignment]
    builtins.sorted = stable_sorted
    builtins.vars = lambda value: value.__dict__  # type: ignore[assignment]
