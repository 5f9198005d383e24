"""Your Raft server. Begin with on_request_vote.

Figure 2 of the paper has the rules: https://raft.github.io/raft.pdf
To test this file in a terminal: wavetank test -- python3 server.py

What a handler can do, besides print():

    self.io.send(peer, message)                  self.io.reply(message)
    self.io.set_timer(name, min_ms, max_ms)      self.io.cancel_timer(name)
    self.io.apply(index)                         self.io.save(term, vote, log)

Wavetank saves for you until stage 6 (Survive). Stage 7 (Storm) needs nothing new.
"""

from __future__ import annotations

from wavetank import IO, AppendEntries, AppendEntriesReply, Disk, Entry, Message, RequestVote, RequestVoteReply, run


class Server:
    def __init__(self, me: str, peers: list[str], disk: Disk, io: IO) -> None:
        """Runs at the first start and after every crash."""
        self.me = me
        self.peers = peers  # The other servers.
        self.io = io

        # Wavetank reads these after every step, so keep their names. Add more.
        self.current_term = disk.current_term
        self.voted_for = disk.voted_for
        # Raft counts from 1: index 1 is self.log[0]. Add no placeholder.
        self.log: list[Entry] = disk.log  # An entry has .term and .command.
        self.role = "follower"  # Or "candidate" or "leader".
        self.commit_index = 0
        self.leader: str | None = None
        self.next_index: dict[str, int] = {}
        self.match_index: dict[str, int] = {}

        # Stage 2 (Win): self.io.set_timer("election", 150, 300)

    def on_message(self, sender: str, m: Message) -> None:
        # Every message has m.term. See "Rules for Servers: All Servers" in Figure 2.
        if isinstance(m, RequestVote):
            self.on_request_vote(sender, m)
        elif isinstance(m, RequestVoteReply):
            self.on_request_vote_reply(sender, m)
        elif isinstance(m, AppendEntries):
            self.on_append_entries(sender, m)
        elif isinstance(m, AppendEntriesReply):
            self.on_append_entries_reply(sender, m)

    def on_request_vote(self, candidate: str, m: RequestVote) -> None:
        """Stage 1 (Vote): write this first, with the rule for higher terms.

        The request has m.term, m.last_log_index and m.last_log_term.
        Answer with self.io.reply(RequestVoteReply(term=..., vote_granted=...)).
        """

    def on_timer(self, name: str) -> None:
        """A timer has run out. It fires once, unless you set it again.

        Stage 2 (Win): the timer "election". Use self.io.send(peer, message) with
        RequestVote(term=..., last_log_index=..., last_log_term=...).

        Stage 3 (Lead): a timer "heartbeat", about every 50 ms. Send
        AppendEntries(term=..., prev_log_index=..., prev_log_term=...,
                      entries=..., leader_commit=...).
        """

    def on_request_vote_reply(self, voter: str, m: RequestVoteReply) -> None:
        """Stage 2 (Win): count votes.

        The reply has m.term, m.vote_granted and m.request, which it answers.
        """

    def on_append_entries(self, leader: str, m: AppendEntries) -> None:
        """The request has m.term, m.prev_log_index, m.prev_log_term, m.entries
        and m.leader_commit.

        Stage 3 (Lead): check the term, step down, and reset the election timer.
        Stage 4 (Follow): steps 2 to 5 of Figure 2.
        Stage 5 (Commit): apply what is committed.
        Answer with self.io.reply(AppendEntriesReply(term=..., success=...)).
        """

    def on_command(self, command: str) -> None:
        """Stage 5 (Commit): a client asks for a command.

        An entry is Entry(term=..., command=...).
        """

    def on_append_entries_reply(self, peer: str, m: AppendEntriesReply) -> None:
        """Stage 5 (Commit): next_index, match_index, commit and apply.

        The reply has m.term, m.success and m.request, which it answers.
        """


if __name__ == "__main__":
    run(Server)
