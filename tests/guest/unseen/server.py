"""Raft, after Figure 2. Checks raise Refusal, and a decorator writes to the disk."""

from __future__ import annotations

import enum
import functools
from dataclasses import dataclass

from wavetank import AppendEntries, AppendEntriesReply, Entry, RequestVote, RequestVoteReply, run

ELECTION_MS = (200, 400)
HEARTBEAT_MS = 60


class Role(enum.Enum):
    FOLLOWER = "follower"
    CANDIDATE = "candidate"
    LEADER = "leader"


class Refusal(Exception):
    """The answer to the current request is no."""


class Log(list):
    """A list of entries, with helpers that count from 1."""

    def term_at(self, index):
        return self[index - 1].term if index > 0 else 0

    @property
    def tip(self):
        return self.term_at(len(self)), len(self)

    def holds(self, index, term):
        return index <= len(self) and self.term_at(index) == term

    def merge(self, after, entries):
        for index, entry in enumerate(entries, start=after + 1):
            if self.holds(index, entry.term):
                continue
            del self[index - 1 :]
            self.append(entry)


@dataclass
class Progress:
    next: int
    match: int = 0

    def confirm(self, index):
        self.match = max(self.match, index)
        self.next = self.match + 1

    def back_off(self, refused):
        self.next = max(self.match + 1, min(self.next, refused))


def durable(method):
    """Saves the persistent state once the method has succeeded."""

    @functools.wraps(method)
    def wrapper(self, *args):
        method(self, *args)
        self.io.save(self.current_term, self.voted_for, self.log)

    return wrapper


class Server:
    def __init__(self, me, peers, disk, io):
        self.me, self.peers, self.io = me, peers, io
        self.current_term = disk.current_term
        self.voted_for = disk.voted_for
        self.log = Log(disk.log)
        self.role = Role.FOLLOWER
        self.leader = None
        self.commit_index = self.applied = 0
        self.supporters = set()
        self.progress = {}
        self.quorum = (len(peers) + 1) // 2 + 1
        self.wait_for_leader()

    @property
    def next_index(self):
        return {peer: p.next for peer, p in self.progress.items()}

    @property
    def match_index(self):
        return {peer: p.match for peer, p in self.progress.items()}

    def wait_for_leader(self):
        self.io.set_timer("election", *ELECTION_MS)

    def on_timer(self, name):
        {"election": self.campaign, "heartbeat": self.pulse}[name]()

    def on_command(self, command):
        if self.role is Role.LEADER:
            self.record(command)
            self.tally_replicas()
            for peer in self.peers:
                self.replicate(peer)

    def on_message(self, sender, msg):
        if msg.term > self.current_term:
            if self.role is Role.LEADER:
                self.wait_for_leader()
            self.enter_term(msg.term, Role.FOLLOWER, None)
        requests = {
            RequestVote: (self.vote, RequestVoteReply),
            AppendEntries: (self.follow, AppendEntriesReply),
        }
        replies = {RequestVoteReply: self.count_vote, AppendEntriesReply: self.note_progress}
        if type(msg) in requests:
            self.answer(sender, msg, *requests[type(msg)])
        elif msg.request.term == self.current_term:
            replies[type(msg)](sender, msg)

    def answer(self, sender, request, handler, reply_type):
        try:
            if request.term < self.current_term:
                raise Refusal("stale term")
            handler(sender, request)
        except Refusal:
            self.io.reply(reply_type(self.current_term, False))
        else:
            self.io.reply(reply_type(self.current_term, True))

    @durable
    def enter_term(self, term, role, vote):
        self.current_term = term
        self.voted_for = vote
        self.role = role
        self.leader = None

    @durable
    def vote(self, candidate, request):
        if self.voted_for not in (None, candidate):
            raise Refusal("already voted")
        if (request.last_log_term, request.last_log_index) < self.log.tip:
            raise Refusal("log is behind")
        self.voted_for = candidate
        self.wait_for_leader()

    def campaign(self):
        if self.role is Role.LEADER:
            return
        self.enter_term(self.current_term + 1, Role.CANDIDATE, self.me)
        self.supporters = {self.me}
        self.wait_for_leader()
        last_term, last_index = self.log.tip
        for peer in self.peers:
            self.io.send(peer, RequestVote(self.current_term, last_log_index=last_index, last_log_term=last_term))
        self.maybe_take_office()

    def count_vote(self, voter, reply):
        if self.role is Role.CANDIDATE and reply.vote_granted:
            self.supporters.add(voter)
            self.maybe_take_office()

    def maybe_take_office(self):
        if len(self.supporters) >= self.quorum:
            self.role, self.leader = Role.LEADER, self.me
            self.progress = {peer: Progress(next=len(self.log) + 1) for peer in self.peers}
            self.pulse()

    def pulse(self):
        if self.role is Role.LEADER:
            for peer in self.peers:
                self.replicate(peer)
            self.io.set_timer("heartbeat", HEARTBEAT_MS)

    def replicate(self, peer):
        prev = self.progress[peer].next - 1
        request = AppendEntries(
            term=self.current_term,
            prev_log_index=prev,
            prev_log_term=self.log.term_at(prev),
            entries=self.log[prev:],
            leader_commit=self.commit_index,
        )
        self.io.send(peer, request)

    @durable
    def follow(self, leader, request):
        self.role, self.leader = Role.FOLLOWER, leader
        self.wait_for_leader()
        if not self.log.holds(request.prev_log_index, request.prev_log_term):
            raise Refusal("logs differ")
        self.log.merge(request.prev_log_index, request.entries)
        self.commit(min(request.leader_commit, request.prev_log_index + len(request.entries)))

    @durable
    def record(self, command):
        self.log.append(Entry(self.current_term, command))

    def note_progress(self, peer, reply):
        if self.role is not Role.LEADER:
            return
        sent = reply.request
        if reply.success:
            self.progress[peer].confirm(sent.prev_log_index + len(sent.entries))
            self.tally_replicas()
        elif sent.prev_log_index == self.progress[peer].next - 1:
            self.progress[peer].back_off(sent.prev_log_index)
            self.replicate(peer)

    def tally_replicas(self):
        lengths = sorted([len(self.log), *self.match_index.values()], reverse=True)
        agreed = lengths[self.quorum - 1]
        if self.log.term_at(agreed) == self.current_term:
            self.commit(agreed)

    def commit(self, index):
        self.commit_index = max(self.commit_index, index)
        while self.applied < self.commit_index:
            self.applied += 1
            self.io.apply(self.applied)


if __name__ == "__main__":
    run(Server)
