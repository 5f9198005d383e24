"""Runs a learner's server in MicroPython. python.js calls the functions `load` and `step`.

The kit's logic is the shared part of wavetank.py, which python.js puts into kit.py.
"""

import gc
import io
import json
import random
import sys

import stand_ins

# MicroPython has no `typing`, and skips annotations.
TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

FILE = "server.py"
# This port collects garbage only between calls from JavaScript, once this many bytes were allocated.
COLLECT_AFTER_BYTES = 256 * 1024
RESERVE_SLOTS = 64 * 1024

instances: "dict[str, Any]" = {}
server_class = None
# Clearing a list frees its memory at once, which leaves room to report a flood.
reserve = [None] * RESERVE_SLOTS


def run(given_class: type) -> None:
    global server_class
    if not callable(given_class):
        raise kit.UsageError("run needs the class itself: run(Server).")
    server_class = given_class


def format_error(error: BaseException) -> str:
    text = repr(error.args[0]) if isinstance(error, KeyError) and error.args else str(error)
    return f"{type(error).__name__}: {text}" if text else type(error).__name__


def locate_error(error: BaseException) -> dict[str, object]:
    """Finds the innermost frame of the learner's file. MicroPython gives a traceback only as text."""
    trace = io.StringIO()
    sys.print_exception(error, trace)  # type: ignore[attr-defined]
    frames = trace.getvalue().split(f'\n  File "{FILE}", line ')
    return {"file": FILE, "line": int(frames[-1].split()[0].rstrip(","))} if len(frames) > 1 else {}


def explain_wrong_fields(message_class: "Any") -> None:
    """Does the work of the kit's metaclass, as MicroPython has none."""
    construct = message_class.__init__

    def explained(self: object, *args: object, **fields: object) -> None:
        try:
            construct(self, *args, **fields)
            return
        except TypeError:
            pass
        raise kit.UsageError(kit._explain_fields(message_class.__name__, len(args), fields))

    message_class.__init__ = explained


def format_message(message: "Any") -> str:
    """Lists the fields in the order of Figure 2, because MicroPython forgets the order in which they were set."""
    fields = vars(message)
    required = kit._FIELDS.get(message.type, ())
    names = [name for name in required if name in fields]
    names += sorted(name for name in fields if name not in required and name != "type")
    return str(message.type) + "(" + ", ".join(f"{name}={fields[name]!r}" for name in names) + ")"


def load_kit() -> "Any":
    module = stand_ins.new_module("kit", stand_ins.FOR_KIT, _format_error=format_error, _locate_error=locate_error)
    with open("kit.py") as file:
        exec(compile(file.read(), "wavetank.py", "exec"), module.__dict__)  # noqa: S102
    for message_class in module._CLASSES.values():
        explain_wrong_fields(message_class)
    module.Message.__repr__ = format_message
    public = {name: value for name, value in module.__dict__.items() if isinstance(value, type) and name[0].isupper()}
    stand_ins.install(module.UsageError)
    sys.modules["wavetank"] = stand_ins.new_module("wavetank", public, run=run)
    return module


def describe_load_error(error: BaseException) -> str:
    place = locate_error(error)
    place["text"] = (str(error) if isinstance(error, kit.UsageError) else format_error(error))[: kit._MAX_PRINTED]
    return json.dumps(place)


def load(source: str) -> str:
    """Runs the learner's file. Returns its error, or null."""
    random.seed(0)
    try:
        exec(compile(source, FILE, "exec"), {"__name__": "__main__", "__file__": FILE})  # noqa: S102
    except BaseException as error:  # noqa: BLE001 - sys.exit is reported too.
        reserve.clear()
        if server_class is None or not isinstance(error, SystemExit):
            return describe_load_error(error)
    if server_class is None:
        return json.dumps({"text": f"{FILE} never calls run. End it with run(Server)."})
    return "null"


def step(text: str) -> str:
    """Answers one line of the protocol."""
    line = json.loads(text)
    kind = line["in"]
    if kind == "hello":
        return json.dumps(kit._greet(server_class))
    try:
        if kind == "start":
            instances[line["to"]] = kit._Instance(line)
            if not reserve:
                reserve.extend([None] * RESERVE_SLOTS)
        instance = instances[line["to"]]
        instance.steps += 1
        # MicroPython keeps 32 bits of a seed, and draws similar numbers from similar seeds.
        random.seed((instance.seed + 1) * (instance.steps * 2654435761 + 1) >> 8)
        stand_ins.now_ms = line["nowMs"]
        return json.dumps(instance.step(server_class, line))
    except BaseException as error:  # noqa: BLE001 - sys.exit in a handler is reported too.
        if isinstance(error, MemoryError):
            reserve.clear()
            instances.clear()
        return json.dumps({"error": kit._describe_error(error, kind)})


kit = load_kit()
gc.threshold(COLLECT_AFTER_BYTES)  # type: ignore[attr-defined]
