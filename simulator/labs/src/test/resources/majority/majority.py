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


@dataclass(frozen=True)
class Heard:
    term: int


class Majority(Node):
    def __init__(self) -> None:
        self.term = 0
        self.voted_for: int | None = None
        # The write of the newest vote, or 0 once it is on disk.
        self.writing = 0
        self.votes: set[int] = set()
        self.heard: set[int] = set()

    def on_start(self) -> None:
        if self.restored("vote"):
            self.term, self.voted_for = self.restored("vote")[-1]
        self.wait_for_leader()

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
            self.send_to_others(AskVote(self.term))
        elif self.voted_for is not None:
            self.send(self.voted_for, Vote(self.term))

    def on_message(self, sender: int, message: Any) -> None:
        is_candidate = self.voted_for == self.id and self.leader is None
        if isinstance(message, AskVote) and message.term > self.term:
            self.vote(message.term, sender)
        elif isinstance(message, Vote) and message.term == self.term and is_candidate:
            self.votes.add(sender)
            if self.is_majority(self.votes):
                self.stop_timer("ELECTION")
                self.lead(self.term)
                self.heard.update(self.nodes)
                self.beat()
                self.start_timer("COUNT", self.timeout)
        elif isinstance(message, Heartbeat) and message.term >= self.term:
            if message.term > self.term:
                self.term, self.voted_for, self.writing = message.term, None, 0
            self.follow(sender)
            self.wait_for_leader()
            self.send(sender, Heard(self.term))
        elif isinstance(message, Heard) and message.term == self.term:
            self.heard.add(sender)

    def beat(self) -> None:
        self.send_to_others(Heartbeat(self.term))
        self.start_timer("BEAT", self.heartbeat)

    def on_timer(self, name: str) -> None:
        leads = self.leader == self.id
        if name == "ELECTION":
            self.vote(self.term + 1, self.id)
        elif name == "BEAT" and leads:
            self.beat()
        elif name == "COUNT" and leads:
            self.heard.add(self.id)
            if self.is_majority(self.heard):
                self.heard.clear()
                self.start_timer("COUNT", self.timeout)
            else:
                self.follow(None)
                self.wait_for_leader()
