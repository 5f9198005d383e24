"""The interactive client of a real cluster."""

from __future__ import annotations

import contextlib
import json
import os
import queue
import sys
import time
from collections.abc import Iterator

from .member import _Member

_MAX_COMMAND_BYTES = 2000
_CLIENT_TIMEOUT_S = 3.0
_CLIENT_RETRY_S = 0.1
_PROMPT_HELP = """\
set KEY VALUE   store a value
get KEY         read a value, also through the log
status          show this server's role, term and log
help            show this list
quit            stop this server, as the end of input does"""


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
