"""The reference solution."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Heartbeat:
    pass


class Partition(Node):
    def __init__(self) -> None:
        self.heard: dict[int, int] = {}
        self.listened = False

    def on_start(self) -> None:
        self.start_timer("LISTENED", self.timeout)
        self.beat()

    def beat(self) -> None:
        self.send_to_others(Heartbeat())
        self.start_timer("BEAT", self.heartbeat)
        self.look()

    def look(self) -> None:
        if not self.listened:
            return
        alive = [node for node, time in self.heard.items() if self.now - time <= self.timeout]
        highest = max([self.id, *alive])
        if highest == self.id:
            self.lead()
        else:
            self.follow(highest)

    def on_message(self, sender: int, message: Any) -> None:
        self.heard[sender] = self.now
        self.look()

    def on_timer(self, name: str) -> None:
        if name == "BEAT":
            self.beat()
        else:
            self.listened = True
            self.look()
