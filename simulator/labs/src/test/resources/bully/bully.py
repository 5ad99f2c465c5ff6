"""The reference solution."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Election:
    pass


@dataclass(frozen=True)
class Answer:
    pass


@dataclass(frozen=True)
class Coordinator:
    pass


class Bully(Node):
    def __init__(self) -> None:
        self.electing = False

    def on_start(self) -> None:
        if self.starts or self.restarted:
            self.elect()

    def elect(self) -> None:
        self.electing = True
        higher = [node for node in self.nodes if node > self.id]
        for node in higher:
            self.send(node, Election())
        if higher:
            self.start_timer("ANSWER", self.timeout)
        else:
            self.win()

    def win(self) -> None:
        self.electing = False
        self.lead()
        self.send_to_others(Coordinator())

    def on_message(self, sender: int, message: Any) -> None:
        if isinstance(message, Election):
            self.send(sender, Answer())
            if not self.electing:
                self.elect()
        elif isinstance(message, Answer):
            self.stop_timer("ANSWER")
            self.start_timer("COORDINATOR", 3 * self.timeout)
        elif sender > self.id:
            self.electing = False
            self.stop_timer("ANSWER")
            self.stop_timer("COORDINATOR")
            self.follow(sender)

    def on_timer(self, name: str) -> None:
        if name == "ANSWER":
            self.win()
        else:
            self.elect()

    def on_link_down(self, peer: int) -> None:
        if peer == self.leader:
            self.follow(None)
            self.elect()
