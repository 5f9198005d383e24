"""Runs a server as a member of a real cluster."""

from __future__ import annotations

import argparse
import contextlib
import functools
import itertools
import json
import queue
import random
import sys
import threading
import time
from collections.abc import Callable

from .checks import _REPLY_TYPES, _Json
from .host import _Host
from .state_file import _patch_log, _StateFile
from .udp import _BURST_PARTS, _MAX_PARTS, _PART_BYTES, _Assembler, _bind, _parse_packet, _split_packet

_MAX_OPEN_REQUESTS = 1000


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
        # Unlike those of an earlier run, so that parts from before a restart are not joined with new ones.
        self.numbers = itertools.count(self.random.getrandbits(60))
        # The unanswered requests by id, each with whether the server gave its vote or took the entries.
        self.open: dict[int, tuple[_Json, bool]] = {}
        self.leader: str | None = None
        self.leader_heard_s = 0.0
        # The command that the prompt waits for, and where its result goes.
        self.pending: tuple[str, queue.Queue[str]] | None = None

    def serve(self, run_client: Callable[[], None]) -> None:
        self.step({"in": "start", "peers": list(self.peers), "disk": self.file.disk, "seed": random.getrandbits(32)})
        print(f"{self.me} listens on 127.0.0.1:{self.socket.getsockname()[1]}. Type help for the commands.")
        threading.Thread(target=self.listen, daemon=True).start()
        threading.Thread(target=run_client, daemon=True).start()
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
        assemblers = {address: _Assembler() for address in names}
        while True:
            # Windows reports here that an earlier datagram found no receiver.
            with contextlib.suppress(ConnectionError):
                datagram, address = self.socket.recvfrom(65535)
                data = assemblers[address].add(datagram) if address in names else None
                if data and (packet := _parse_packet(data)):
                    self.tasks.put(functools.partial(self.receive, names[address], packet))

    def receive(self, sender: str, packet: _Json) -> None:
        if "command" in packet:
            self.propose(packet["command"])
            return
        message = packet["message"]
        self.step({"in": "message", "id": next(self.numbers), "from": sender, "message": message})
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
        if line["in"] == "message" and line["message"]["type"] in _REPLY_TYPES:
            self.open[line["id"]] = (line, self.has_accepted(line["from"], line["message"]))
            if len(self.open) > _MAX_OPEN_REQUESTS:
                del self.open[next(iter(self.open))]
        for effect in answer["do"]:
            self.perform(effect, line)

    def has_accepted(self, sender: str, request: _Json) -> bool:
        if request["term"] != self.state["currentTerm"]:
            return False
        if request["type"] != "AppendEntries":
            return bool(self.state["votedFor"] == sender)
        last = request["prevLogIndex"] + len(request["entries"])
        term = request["entries"][-1]["term"] if request["entries"] else request["prevLogTerm"]
        return bool(last == 0 or (0 < last <= len(self.log) and self.log[last - 1]["term"] == term))

    def find_request(self, effect: _Json, line: _Json) -> _Json | None:
        """The input that a reply answers. One that is sent answers the oldest request that was treated as it says."""
        if "reply" in effect:
            return self.open.get(effect["id"], (None,))[0] if "id" in effect else line
        reply = effect["send"]

        def fits(request: _Json) -> bool:
            is_from_receiver = request.get("from") == effect["to"]
            return bool(is_from_receiver and _REPLY_TYPES.get(request["message"]["type"]) == reply["type"])

        accepts = reply.get("success", reply.get("voteGranted"))
        earlier = (request for request, is_accepted in self.open.values() if is_accepted == accepts and fits(request))
        return line if fits(line) else next(earlier, None)

    def perform(self, effect: _Json, line: _Json) -> None:
        if "send" in effect and effect["send"]["type"] not in _REPLY_TYPES.values():
            self.transmit(effect["to"], {"message": effect["send"]})
        elif reply := effect.get("reply", effect.get("send")):
            if request := self.find_request(effect, line):
                self.open.pop(request["id"], None)
                self.transmit(request["from"], {"message": {**reply, "request": request["message"]}})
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
        datagrams = _split_packet(data, next(self.numbers))
        try:
            if len(datagrams) > _MAX_PARTS:
                raise OSError(0, f"a message may have {_MAX_PARTS * _PART_BYTES:,} bytes")
            for count, datagram in enumerate(datagrams, 1):
                self.socket.sendto(datagram, self.peers[to])
                if count % _BURST_PARTS == 0:
                    time.sleep(0.001)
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
