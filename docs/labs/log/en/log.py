"""One node of a replicated log. README.md says what it must do."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node, Sale


@dataclass(frozen=True)
class Entry:
    """An entry of the log. Its sale is empty if it has none."""

    term: int
    sale: str


@dataclass(frozen=True)
class AskVote:
    term: int
    last_term: int
    length: int


@dataclass(frozen=True)
class Vote:
    term: int


@dataclass(frozen=True)
class Append:
    """The entries that follow the first `start` entries of the leader's log, of which the last has `start_term`."""

    term: int
    start: int
    start_term: int
    entries: list[Entry]
    committed: int


# Add the answers to an Append here. Each message has a term.


class Log(Node):
    def __init__(self) -> None:
        self.term = 0
        self.voted_for: int | None = None
        self.log: list[Entry] = []
        self.votes: set[int] = set()
        # The newest write, or 0 once everything is on disk.
        self.writing = 0
        # Your state goes here. Regente saves and restores it.
        self.committed = 0

    def term_changed(self) -> None:
        """This node is in a new term, and knows no leader."""

    def elected(self) -> None:
        """This node has just become the leader."""
        self.beat()

    def sold(self, sale: str) -> None:
        """On the leader: a client sends a sale, perhaps not for the first time."""
        # Append it to the log, call self.store(), and send it to the others.

    def beat(self) -> None:
        """On the leader: it is time for a heartbeat."""
        for node in self.others:
            # Send the entries that this node may lack.
            self.send(node, Append(self.term, 0, 0, [], self.committed))

    def appended(self, leader: int, append: Append) -> None:
        """On a follower: a message of the leader of this term."""
        # Record a committed sale with self.record(sale).

    def written(self, leader: int) -> None:
        """On the leader or a follower: all that store() wrote is on disk."""

    def answered(self, sender: int, answer: Any) -> None:
        """On the leader: one of your answers, of this term."""

    # The election and the disk are given: you need not change anything below this line.

    def term_at(self, length: int) -> int:
        """Returns the term of the last one of the first `length` entries; 0 for none."""
        return self.log[length - 1].term if length > 0 else 0

    def store(self) -> None:
        """Begins to write term, vote and log to the disk."""
        self.writing = self.persist("log", (self.term, self.voted_for, self.log))

    def on_start(self) -> None:
        if self.restored("log"):
            self.term, self.voted_for, self.log = self.restored("log")[-1]
        self.wait_for_leader()

    def wait_for_leader(self) -> None:
        self.start_timer("TICK", self.timeout, 2 * self.timeout)

    def enter_term(self, newer: int) -> None:
        if self.leader == self.id:
            self.wait_for_leader()
        self.follow(None)
        self.term, self.voted_for = newer, None
        self.votes.clear()
        self.term_changed()

    def vote(self, candidate: int) -> None:
        self.voted_for = candidate
        self.store()
        self.wait_for_leader()

    def on_timer(self, name: str) -> None:
        if self.leader == self.id:
            self.beat()
            self.start_timer("TICK", self.heartbeat)
        else:
            self.enter_term(self.term + 1)
            self.vote(self.id)

    def on_durable(self, ticket: int) -> None:
        if ticket != self.writing:
            return
        self.writing = 0
        if self.leader is not None:
            self.written(self.leader)
        elif self.voted_for == self.id:
            self.votes.add(self.id)
            self.send_to_others(AskVote(self.term, self.term_at(len(self.log)), len(self.log)))
        elif self.voted_for is not None:
            self.send(self.voted_for, Vote(self.term))

    def on_message(self, sender: int, message: Any) -> None:
        if message.term > self.term:
            self.enter_term(message.term)
        elif message.term < self.term:
            return
        if isinstance(message, AskVote):
            up_to_date = (message.last_term, message.length) >= (self.term_at(len(self.log)), len(self.log))
            if self.voted_for is None and self.leader is None and up_to_date:
                self.vote(sender)
        elif isinstance(message, Vote):
            self.votes.add(sender)
            if self.leader is None and self.id in self.votes and 2 * len(self.votes) > len(self.nodes):
                self.lead(self.term)
                self.start_timer("TICK", self.heartbeat)
                self.elected()
        elif isinstance(message, Append):
            self.follow(sender)
            self.wait_for_leader()
            self.appended(sender, message)
        elif self.leader == self.id:
            self.answered(sender, message)

    def on_request(self, request: Any) -> None:
        if isinstance(request, Sale) and self.leader == self.id:
            self.sold(request.id)
