"""Decides when a client moves from a member outside its zone to a member inside it."""

import random

_DOUBLINGS_MAX = 8
_LASTING = 60.0


class ZoneReturn:
    """The rule that all client libraries use.

    A new client moves immediately. Later it waits, so that not all clients move together, and doubles the wait after
    each move that did not last.
    """

    def __init__(self) -> None:
        self._is_new = True
        self._due: float | None = None
        self._moved = 0.0
        self._moves = 0

    def is_due(self, is_inside: bool, has_others: bool, timeout: float, now: float) -> bool:
        """Whether to move now, given whether the member is in the zone, and whether it advised usable members there."""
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
