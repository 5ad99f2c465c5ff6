"""The reference solution."""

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


@dataclass(frozen=True)
class Stored:
    term: int
    length: int


@dataclass(frozen=True)
class Refused:
    term: int
    start: int


class Log(Node):
    def __init__(self) -> None:
        self.term = 0
        self.voted_for: int | None = None
        self.log: list[Entry] = []
        self.votes: set[int] = set()
        # The newest write, or 0 once everything is on disk.
        self.writing = 0
        self.committed = 0
        # On a follower: the length up to which its log is known to equal that of the leader of this term.
        self.matching = 0
        # On the leader: where the next Append to each node starts, and how many entries each node has on disk.
        self.next: dict[int, int] = {}
        self.stored: dict[int, int] = {}

    def term_changed(self) -> None:
        self.matching = 0

    def elected(self) -> None:
        self.next = dict.fromkeys(self.nodes, len(self.log))
        self.stored = dict.fromkeys(self.nodes, 0)
        self.append("")

    def sold(self, sale: str) -> None:
        if all(entry.sale != sale for entry in self.log):
            self.append(sale)

    def append(self, sale: str) -> None:
        self.log.append(Entry(self.term, sale))
        self.store()
        self.beat()

    def beat(self) -> None:
        for node in self.others:
            self.replicate(node)

    def replicate(self, node: int) -> None:
        start = self.next[node]
        self.send(node, Append(self.term, start, self.term_at(start), self.log[start:], self.committed))

    def appended(self, leader: int, append: Append) -> None:
        if append.start > len(self.log) or self.term_at(append.start) != append.start_term:
            self.send(leader, Refused(self.term, min(append.start - 1, len(self.log))))
            return
        length = append.start
        changed = False
        for entry in append.entries:
            length += 1
            if length > len(self.log) or self.term_at(length) != entry.term:
                self.log[length - 1 :] = [entry]
                changed = True
        self.matching = max(self.matching, length)
        self.commit(min(append.committed, self.matching))
        if changed:
            self.store()
        elif self.writing == 0:
            self.written(leader)

    def written(self, leader: int) -> None:
        if leader == self.id:
            self.acknowledged(self.id, len(self.log))
        else:
            self.send(leader, Stored(self.term, self.matching))

    def answered(self, sender: int, answer: Any) -> None:
        if isinstance(answer, Stored):
            self.acknowledged(sender, answer.length)
        elif isinstance(answer, Refused) and answer.start < self.next[sender]:
            self.next[sender] = answer.start
            self.replicate(sender)

    def acknowledged(self, node: int, length: int) -> None:
        if length > self.stored[node]:
            self.stored[node] = self.next[node] = length
        for end in range(self.committed + 1, len(self.log) + 1):
            disks = sum(each >= end for each in self.stored.values())
            if 2 * disks > len(self.nodes) and self.term_at(end) == self.term:
                self.commit(end)

    def commit(self, length: int) -> None:
        while self.committed < length:
            sale = self.log[self.committed].sale
            self.committed += 1
            if sale:
                self.record(sale)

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
