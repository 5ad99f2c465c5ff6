"""The reference solution."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Heartbeat:
    pass


class Detector(Node):
    def __init__(self) -> None:
        self.heard: dict[int, int] = {}
        self.patience = {node: self.timeout for node in self.others}
        self.suspected: set[int] = set()

    def on_start(self) -> None:
        self.heard = {node: self.now for node in self.others}
        self.beat()

    def beat(self) -> None:
        for node in sorted(self.others):
            self.send(node, Heartbeat())
            if self.now - self.heard[node] > self.patience[node] and node not in self.suspected:
                self.suspected.add(node)
                self.suspect(node)
        self.start_timer("BEAT", self.heartbeat)
        self.follow_highest()

    def follow_highest(self) -> None:
        highest = max(node for node in self.nodes if node not in self.suspected)
        if highest == self.id:
            self.lead()
        else:
            self.follow(highest)

    def on_message(self, sender: int, message: Any) -> None:
        if sender in self.suspected:
            self.suspected.remove(sender)
            self.trust(sender)
            self.patience[sender] *= 2
        self.heard[sender] = self.now
        self.follow_highest()

    def on_timer(self, name: str) -> None:
        self.beat()
