"""The socket of a member of a real cluster, and the format of its packets."""

from __future__ import annotations

import contextlib
import json
import re
import socket
import sys

from .checks import _REPLY_TYPES, UsageError, _Json
from .codec import _decode_message, _encode_message

# macOS refuses datagrams above 9,216 bytes, so a longer packet travels in parts.
_PART_BYTES = 8000
_MAX_PARTS = 4000
# The sender pauses after this many parts, so that the receiver's buffer does not overflow.
_BURST_PARTS = 8


def _bind(address: tuple[str, int]) -> socket.socket:
    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    # Room for the parts of long messages. The system may grant less.
    with contextlib.suppress(OSError):
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4 << 20)
    try:
        udp.bind(address)
    except OSError as error:
        udp.close()
        sys.exit(
            f"Can't listen on port {address[1]}: {error.strerror}. "
            "Is this server already running? If not, give all servers another --port."
        )
    return udp


def _split_packet(data: bytes, number: int) -> list[bytes]:
    """The datagrams of a packet. Each part of a long one begins with a line such as `part 17 0 3`."""
    parts = [data[start : start + _PART_BYTES] for start in range(0, len(data), _PART_BYTES)]
    if len(parts) == 1:
        return parts
    return [b"part %d %d %d\n%b" % (number, position, len(parts), part) for position, part in enumerate(parts)]


class _Assembler:
    """Joins the parts from one sender. A packet that lacks a part is lost as a whole."""

    def __init__(self) -> None:
        self.number = b""
        self.parts: dict[int, bytes] = {}

    def add(self, datagram: bytes) -> bytes | None:
        head = re.match(rb"part (\d{1,20}) (\d{1,4}) (\d{1,4})\n", datagram)
        if head is None:
            return datagram
        if head[1] != self.number:
            self.number, self.parts = head[1], {}
        position, count = int(head[2]), int(head[3])
        self.parts[position] = datagram[head.end() :]
        if len(self.parts) < count or any(position not in self.parts for position in range(count)):
            return None
        parts, self.parts = self.parts, {}
        return b"".join(parts[position] for position in range(count))


def _parse_packet(data: bytes) -> _Json | None:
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
