"""The time for which a contender waits for the holders of a lock."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Awaitable

from grove._timeout import timeout


class NotFreeError(Exception):
    """The time is over, and the ensemble has said that the lock is taken."""


class Deadline:
    """Limits only the waits for other contenders, so that a missing answer is never mistaken for a taken lock."""

    def __init__(self, seconds: float | None) -> None:
        self._end = None if seconds is None else time.monotonic() + seconds

    def check(self) -> None:
        """Raise `NotFreeError` if the time is over. The caller has just learned that the lock is taken."""
        if self._end is not None and time.monotonic() >= self._end:
            raise NotFreeError

    async def wait(self, change: Awaitable[object]) -> None:
        """Return after the change, or when the time is over."""
        with contextlib.suppress(TimeoutError):
            async with timeout(None if self._end is None else self._end - time.monotonic()):
                await change
