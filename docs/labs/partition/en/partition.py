"""One node that finds the leader by heartbeats. README.md says what it must do."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class Heartbeat:
    """A message that says that its sender runs."""


class Partition(Node):
    def __init__(self) -> None:
        # Your state goes here. Regente saves and restores it.
        self.listened = False

    def on_start(self) -> None:
        # Send a heartbeat to every other node, and start a timer for the next one.
        pass

    def on_message(self, sender: int, message: Any) -> None:
        # self.now is the time, in nanoseconds.
        pass

    def on_timer(self, name: str) -> None:
        # Whom have you heard within self.timeout?
        pass
