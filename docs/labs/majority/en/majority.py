"""One node that elects by majority. README.md says what it must do."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from regente import Node


@dataclass(frozen=True)
class AskVote:
    term: int


class Majority(Node):
    def __init__(self) -> None:
        # Your state goes here. Regente saves and restores it.
        self.term = 0
        self.voted_for: int | None = None

    def on_start(self) -> None:
        # What self.persist("vote", (term, voted_for)) wrote before a crash.
        if self.restored("vote"):
            self.term, self.voted_for = self.restored("vote")[-1]
        # Wait for a leader: self.start_timer(name, at_least, at_most) draws a time between the two.

    def on_message(self, sender: int, message: Any) -> None:
        # Votes, and heartbeats of the leader.
        pass

    def on_timer(self, name: str) -> None:
        # Become a candidate in the next term. self.lead(term) makes this node the leader.
        pass

    def on_durable(self, ticket: int) -> None:
        # What self.persist returned this ticket for is on disk.
        pass
