"""One node that elects with Bully. README.md says what it must do."""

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
        # Your state goes here. Regente saves and restores it.
        self.electing = False

    def on_start(self) -> None:
        # After a crash, self.restarted is true.
        if self.starts:
            # Start an election: ask every node above this one.
            pass

    def on_message(self, sender: int, message: Any) -> None:
        # What do you answer to an election, to an answer, to a coordinator?
        pass

    def on_timer(self, name: str) -> None:
        # A timer that you started with self.start_timer(name, nanoseconds).
        pass

    def on_link_down(self, peer: int) -> None:
        # This node has crashed.
        pass
