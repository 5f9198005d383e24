"""Converts logs and messages to and from the protocol's JSON."""

from __future__ import annotations

import functools
import json
import re
from typing import Any

from .checks import _FIELDS, UsageError, _encode_entries, _explain_fields, _Json, _reject
from .messages import (
    AppendEntries,
    AppendEntriesReply,
    Entry,
    Message,
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
)

# The terms and the commands of a log. Two flat lists are quicker to make and compare than a list of pairs.
_LogCopy = tuple[list[int], list[Any]]

_CLASSES: dict[str, type[Message]] = {
    cls.__name__: cls
    for cls in (RequestVote, RequestVoteReply, PreVote, PreVoteReply, AppendEntries, AppendEntriesReply)
}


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
    message: Message = object.__new__(_CLASSES.get(fields["type"], Message))
    vars(message).update(fields)
    return message
