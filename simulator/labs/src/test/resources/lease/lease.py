"""The reference solution."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class AskVote:
    term: int


@dataclass(frozen=True)
class Vote:
    term: int


@dataclass(frozen=True)
class Heartbeat:
    term: int
    sent_at: int


@dataclass(frozen=True)
class Heard:
    term: int
    sent_at: int


class Lease(Node):
    def __init__(self) -> None:
        self.term = 0
        self.voted_for: int | None = None
        # The write of the newest vote, or 0 once it is on disk.
        self.writing = 0
        self.votes: set[int] = set()
        # For each node the moment, on this node's clock, from which on its promise runs.
        self.heard: dict[int, int] = {}
        self.asked_at = 0
        self.promised_until = 0

    def on_start(self) -> None:
        if self.restored("vote"):
            self.term, self.voted_for = self.restored("vote")[-1]
        self.promise()
        self.wait_for_leader()

    def promise(self) -> None:
        self.promised_until = self.now + self.timeout

    def wait_for_leader(self) -> None:
        self.start_timer("ELECTION", self.timeout, 2 * self.timeout)

    def is_majority(self, nodes: set[int]) -> bool:
        return 2 * len(nodes) > len(self.nodes)

    def vote(self, term: int, candidate: int) -> None:
        self.follow(None)
        self.term, self.voted_for = term, candidate
        self.writing = self.persist("vote", (term, candidate))
        self.wait_for_leader()

    def on_durable(self, ticket: int) -> None:
        if ticket != self.writing:
            return
        self.writing = 0
        if self.voted_for == self.id:
            self.votes = {self.id}
            self.asked_at = self.now
            self.send_to_others(AskVote(self.term))
        elif self.voted_for is not None:
            self.promise()
            self.send(self.voted_for, Vote(self.term))

    def on_message(self, sender: int, message: Any) -> None:
        is_candidate = self.voted_for == self.id and self.leader is None
        if isinstance(message, AskVote) and message.term > self.term and self.now >= self.promised_until:
            self.vote(message.term, sender)
        elif isinstance(message, Vote) and message.term == self.term and is_candidate:
            self.votes.add(sender)
            if self.is_majority(self.votes):
                self.stop_timer("ELECTION")
                self.heard = dict.fromkeys(sorted(self.votes), self.asked_at)
                self.lead(self.term)
                self.extend()
                self.beat()
        elif isinstance(message, Heartbeat) and message.term >= self.term:
            if message.term > self.term:
                self.term, self.voted_for, self.writing = message.term, None, 0
            self.follow(sender)
            self.promise()
            self.wait_for_leader()
            self.send(sender, Heard(self.term, message.sent_at))
        elif isinstance(message, Heard) and message.term == self.term and self.leader == self.id:
            self.heard[sender] = max(message.sent_at, self.heard.get(sender, message.sent_at))
            self.extend()

    def extend(self) -> None:
        """The lease lasts until the promises of a majority may run out, on clocks that are up to 1 % faster."""
        self.heard[self.id] = self.now
        newest_first = sorted(self.heard.values(), reverse=True)
        needed = len(self.nodes) // 2
        if len(newest_first) > needed:
            until = newest_first[needed] + self.timeout * 97 // 100
            self.lead_until(self.term, until)
            self.start_timer("LEASE", until - self.now)

    def beat(self) -> None:
        self.send_to_others(Heartbeat(self.term, self.now))
        self.start_timer("BEAT", self.heartbeat)

    def on_timer(self, name: str) -> None:
        leads = self.leader == self.id
        if name == "ELECTION" and self.now >= self.promised_until:
            self.vote(self.term + 1, self.id)
        elif name == "ELECTION":
            self.wait_for_leader()
        elif name == "BEAT" and leads:
            self.beat()
        elif name == "LEASE" and leads:
            self.follow(None)
            self.wait_for_leader()
