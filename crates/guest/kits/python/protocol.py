"""Speaks the guest protocol on standard input and output, under `wavetank test`."""

from __future__ import annotations

import contextlib
import json
import logging
import os
import sys
from io import StringIO, TextIOWrapper

from .checks import _Json
from .clock import _seed_generators, _SimulatedClock
from .errors import _reject_breakpoint, _valid_unicode
from .fields import _describe_fields
from .host import _Host
from .interface import _ServerClass
from .output import _TOP_LEVEL_OUTPUT

# Even with PYTHONUNBUFFERED, hold back what is printed before `run`, which then diverts it from the protocol.
if isinstance(sys.stdout, TextIOWrapper) and not sys.stdout.isatty():
    sys.stdout.reconfigure(write_through=False)


class _TestedHost(_Host):
    """Answers the lines of the protocol in simulated time. Wavetank's page uses it too."""

    def __init__(self, server_class: _ServerClass) -> None:
        super().__init__(server_class)
        self.encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
        self.clock = _SimulatedClock()
        self.clock.install()
        _seed_generators()
        # A debugger that is attached some other way has its own hook.
        if sys.breakpointhook is sys.__breakpointhook__ and "PYTHONBREAKPOINT" not in os.environ:
            sys.breakpointhook = _reject_breakpoint
        # A handler of `logging` keeps the stream that it was made with.
        for logger in (logging.root, *logging.root.manager.loggerDict.values()):
            for handler in getattr(logger, "handlers", ()):
                if isinstance(handler, logging.StreamHandler) and handler.stream in (sys.stdout, sys.stderr):
                    handler.setStream(self.printed)

    def greet(self, limit_ms: float) -> _Json:
        greeting = super().greet(limit_ms)
        if _TOP_LEVEL_OUTPUT.text:
            greeting["printed"] = _valid_unicode(_TOP_LEVEL_OUTPUT.text)
        return greeting

    def answer(self, text: str) -> str:
        line = json.loads(text)
        if line["in"] == "hello":
            return self.encode(self.greet(line.get("limitMs", 2000)))
        self.clock.now_ms = line.get("nowMs", 0)
        stderr, sys.stderr = sys.stderr, self.printed
        try:
            answer = self.step(line)
        finally:
            sys.stderr = stderr

        instance = self.instances[line["to"]]
        if line.get("wantsLines") and instance.tracer and instance.tracer.ran is not None:
            answer["ran"] = instance.tracer.ran
        if line.get("wantsFields"):
            # A value that can't be shown must not change the verdict.
            with contextlib.suppress(Exception):
                answer["fields"] = _describe_fields(instance.server, line["to"], list(instance.io._peers))
        return self.encode(answer)


def _serve_protocol(server_class: _ServerClass) -> None:
    # Keep both pipes to the protocol: stray output goes to standard error, and input() finds nothing to read.
    lines, sys.stdin = sys.stdin, StringIO()
    answers = os.fdopen(os.dup(1), "wb")
    os.dup2(2, 1)
    host = _TestedHost(server_class)
    try:
        with contextlib.suppress(BrokenPipeError, KeyboardInterrupt), answers:
            for text in lines.buffer:
                answers.write(host.answer(text.decode()).encode() + b"\n")
                answers.flush()
    finally:
        host.watchdog.disable()
