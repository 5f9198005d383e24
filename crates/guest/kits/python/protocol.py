"""Speaks the guest protocol on standard input and output, under `wavetank test`."""

from __future__ import annotations

import contextlib
import json
import logging
import os
import sys
from io import StringIO, TextIOWrapper

from .clock import _SimulatedClock
from .host import _Host
from .interface import _ServerClass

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
        # A handler of `logging` keeps the stream that it was made with.
        for logger in (logging.root, *logging.root.manager.loggerDict.values()):
            for handler in getattr(logger, "handlers", ()):
                if isinstance(handler, logging.StreamHandler) and handler.stream in (sys.stdout, sys.stderr):
                    handler.setStream(self.printed)

    def answer(self, text: str) -> str:
        line = json.loads(text)
        if line["in"] == "hello":
            return self.encode(self.greet(line.get("limitMs", 2000)))
        self.clock.now_ms = line.get("nowMs", 0)
        stderr, sys.stderr = sys.stderr, self.printed
        try:
            return self.encode(self.step(line))
        finally:
            sys.stderr = stderr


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
