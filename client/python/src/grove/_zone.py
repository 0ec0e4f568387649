"""When a client leaves a member outside of its zone for one inside."""

from __future__ import annotations

import random

_DOUBLINGS_MAX = 8
_LASTING = 60.0


class ZoneReturn:
    """The rule that the libraries of all languages have.

    A new client moves at once. Later it waits, so that not all clients move together, and twice as long after each move
    that has not lasted.
    """

    def __init__(self) -> None:
        self._is_new = True
        self._due: float | None = None
        self._moved = 0.0
        self._moves = 0

    def is_due(self, is_inside: bool, has_others: bool, timeout: float, now: float) -> bool:
        """Take whether the member is in the zone, and whether it has named members there that the client may use."""
        longest = 0 if self._is_new else timeout * (1 << self._moves)
        self._is_new = False
        if is_inside and now - self._moved > _LASTING:
            self._moves = 0
        if is_inside or not has_others:
            self._due = None
            return False
        if self._due is None:
            self._due = now + random.uniform(longest / 2, longest)
        if now < self._due:
            return False
        self._due, self._moved, self._moves = None, now, min(self._moves + 1, _DOUBLINGS_MAX)
        return True
