"""The file in which a member of a real cluster saves its term, vote and log."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

from .checks import UsageError, _check_int, _check_server, _encode_entries, _Json, _reject
from .codec import _decode_entries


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
