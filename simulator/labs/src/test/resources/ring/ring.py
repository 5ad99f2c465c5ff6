"""The reference solution."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Election:
    candidate: int


@dataclass(frozen=True)
class Leader:
    number: int


class Ring(Node):
    def __init__(self) -> None:
        self.sent = False

    def on_start(self) -> None:
        if self.starts and self.successor == self.id:
            self.lead()
        elif self.starts:
            self.propose(self.id)

    def propose(self, candidate: int) -> None:
        self.sent = True
        self.send(self.successor, Election(candidate))

    def on_message(self, sender: int, message: Any) -> None:
        if isinstance(message, Leader):
            if message.number != self.id:
                self.follow(message.number)
                self.send(self.successor, message)
        elif message.candidate == self.id:
            self.lead()
            self.send(self.successor, Leader(self.id))
        elif message.candidate > self.id:
            self.propose(message.candidate)
        elif not self.sent:
            self.propose(self.id)
