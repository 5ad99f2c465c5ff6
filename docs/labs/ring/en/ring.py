"""One node of a ring. README.md says what it must do."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Election:
    """A message that proposes this node. Add other messages like it."""

    candidate: int


class Ring(Node):
    def __init__(self) -> None:
        # Your state goes here. Regente saves and restores it.
        self.sent = False

    def on_start(self) -> None:
        if self.starts:
            # Step 1: send your number, self.id, to the next node, self.successor.
            pass

    def on_message(self, sender: int, message: Any) -> None:
        if isinstance(message, Election):
            # Steps 2 and 3: compare message.candidate with your own number.
            pass
