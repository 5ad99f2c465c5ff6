"""One node that finds out who has crashed. README.md says what it must do."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Heartbeat:
    """A message that says that its sender runs."""


class Detector(Node):
    def __init__(self) -> None:
        # Your state goes here. Regente saves and restores it.
        self.suspected: set[int] = set()

    def on_start(self) -> None:
        # Send a heartbeat to every other node, and start a timer for the next one.
        pass

    def on_message(self, sender: int, message: Any) -> None:
        # Was this node suspected? self.trust(sender)
        pass

    def on_timer(self, name: str) -> None:
        # Who has been silent for too long? self.suspect(node)
        pass
