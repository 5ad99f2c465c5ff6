"""One node of a ring. README.md says what it must do."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


# The sender numbers its messages, so that an Ack can say which one has arrived.
@dataclass(frozen=True)
class Election:
    number: int
    ids: list[int]


# Its ids are the nodes that have been told the winner.
@dataclass(frozen=True)
class Coordinator:
    number: int
    winner: int
    ids: list[int]


@dataclass(frozen=True)
class Ack:
    number: int


class Ring(Node):
    def __init__(self) -> None:
        # Your state goes here. Regente saves and restores it.
        self.last_number = 0

    def on_start(self) -> None:
        # After a crash, self.restarted is true.
        if self.starts:
            # Start an election: self.successor is the next node, and self.nodes has the whole ring.
            pass

    def on_message(self, sender: int, message: Any) -> None:
        # Acknowledge the message. Has it been here before?
        pass

    def on_timer(self, name: str) -> None:
        # A timer that you started with self.start_timer(name, nanoseconds).
        pass

    def on_link_down(self, peer: int) -> None:
        # This node has crashed.
        pass
