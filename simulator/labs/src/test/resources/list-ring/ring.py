"""The reference solution."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Election:
    number: int
    ids: list[int]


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
        self.last_number = 0
        self.waiting: dict[int, tuple[int | None, list[int], int]] = {}

    def on_start(self) -> None:
        if self.starts or self.restarted:
            self.handle(None, [])

    def handle(self, winner: int | None, ids: list[int]) -> None:
        if self.id not in ids:
            if winner == self.id:
                self.lead()
            elif winner is not None:
                self.follow(winner)
            self.pass_on(winner, [*ids, self.id], 1)
        elif winner is None:
            self.handle(max(ids), [])

    def pass_on(self, winner: int | None, ids: list[int], distance: int) -> None:
        to = self.nodes[(self.nodes.index(self.id) + distance) % len(self.nodes)]
        if to == self.id:
            self.handle(winner, ids)
            return
        self.last_number += 1
        number = self.last_number
        self.waiting[number] = (winner, ids, distance)
        self.send(to, Election(number, ids) if winner is None else Coordinator(number, winner, ids))
        self.start_timer(str(number), self.timeout)

    def on_message(self, sender: int, message: Any) -> None:
        if isinstance(message, Ack):
            self.waiting.pop(message.number, None)
        else:
            self.send(sender, Ack(message.number))
            self.handle(message.winner if isinstance(message, Coordinator) else None, message.ids)

    def on_timer(self, name: str) -> None:
        if int(name) in self.waiting:
            winner, ids, distance = self.waiting.pop(int(name))
            self.pass_on(winner, ids, distance + 1)

    def on_link_down(self, peer: int) -> None:
        if peer == self.leader:
            self.follow(None)
            self.handle(None, [])
