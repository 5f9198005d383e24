"""Wavetank's kit for a Raft server in Python 3.9 or later.

Write `class Server` with the methods of `RaftServer`, and end the file with `run(Server)`.

    wavetank test -- python3 server.py    tests it against Figure 2 of the Raft paper
    python3 server.py --udp S1            runs it as a member of a real cluster

On Windows, write `python` for `python3`.

The classes at the top are all that a server needs. The rest speaks Wavetank's guest protocol.
"""

from .checks import UsageError
from .interface import IO, Disk, RaftServer
from .main import run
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

__all__ = [
    "IO",
    "AppendEntries",
    "AppendEntriesReply",
    "Disk",
    "Entry",
    "Message",
    "PreVote",
    "PreVoteReply",
    "RaftServer",
    "RequestVote",
    "RequestVoteReply",
    "UsageError",
    "run",
]
