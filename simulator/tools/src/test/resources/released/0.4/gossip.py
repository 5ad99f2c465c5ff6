"""Uses every effect and every kind of value: the node with the highest draw leads."""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from dataclasses import dataclass
from enum import Enum
from typing import Any, NamedTuple

from regente import MILLISECOND, Node


class Phase(Enum):
    WRITING = 1
    WAITING = 2


class Draw(NamedTuple):
    number: int
    node: int


@dataclass(frozen=True)
class Tell:
    draw: Draw
    extras: Any


EXTRAS = ({"a", "b", "c"}, {2: "x", 1: b"\xff"}, frozenset({(1, None)}), -(2**63), 0.1, float("inf"), "true", "é")


class Gossip(Node):
    def __init__(self) -> None:
        self.phase = Phase.WRITING
        self.draws: set[Draw] = set()
        self.recent: deque[str] = deque(maxlen=1)
        self.counts: Counter[str] = Counter()
        self.senders: defaultdict[str, set[int]] = defaultdict(set)

    def on_start(self) -> None:
        earlier = self.restored("draw")
        self.own = earlier[-1] if earlier else Draw(self.choose("draw", 2), self.id)
        print("drew", self.own.number, end="")
        self.ticket = self.persist("draw", self.own)
        self.draws.add(self.own)

    def on_durable(self, ticket: int) -> None:
        assert ticket == self.ticket
        self.phase = Phase.WAITING
        self.start_timer("tell", MILLISECOND, 1.5 * MILLISECOND)

    def on_timer(self, name: str) -> None:
        assert self.phase is Phase.WAITING
        for node in self.neighbours:
            self.send(node, Tell(self.own, EXTRAS))
        self.decide()

    def on_message(self, sender: int, message: Any) -> None:
        assert message.extras == EXTRAS and list(message.extras[1]) == [2, 1]
        self.recent.append("tell")
        assert len(self.recent) == 1
        self.counts["tell"] += 1
        self.senders["tell"].add(sender)
        self.draws.add(message.draw)
        self.decide()

    def decide(self) -> None:
        if len(self.draws) >= int(self.settings.get("needed", len(self.nodes))):
            winner = max(self.draws).node
            if winner == self.id:
                self.lead()
            else:
                self.follow(winner)
