"""The time for which a contender waits for the holders of a lock."""

import asyncio
import contextlib
import time
from collections.abc import Awaitable

from grove._outage import ANSWER_GRACE


class NotFreeError(Exception):
    """The time is over, and the ensemble has said that the lock is taken."""


class Deadline:
    """Limits only the waits for other contenders, so that a missing answer is never mistaken for a taken lock."""

    def __init__(self, seconds: float | None) -> None:
        self._seconds = seconds
        self._end = None if seconds is None else time.monotonic() + seconds

    async def limit[T](self, acquisition: Awaitable[T], request_timeout: float | None) -> T:
        """Raise `TimeoutError` if an answer is still missing after the grace period.

        That period begins when the event loop notices the deadline, so a blocked loop does not use it up.
        """
        loop = asyncio.get_running_loop()
        async with asyncio.timeout(request_timeout if self._seconds == 0 else None) as limit:
            if not self._seconds:
                return await acquisition
            timer = loop.call_later(self._seconds, lambda: limit.reschedule(loop.time() + ANSWER_GRACE))
            try:
                return await acquisition
            finally:
                timer.cancel()

    def check(self) -> None:
        """Raise `NotFreeError` if the time is over. The caller has just learned that the lock is taken."""
        if self._end is not None and time.monotonic() >= self._end:
            raise NotFreeError

    async def wait(self, change: Awaitable[object]) -> None:
        """Return after the change, or when the time is over."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(None if self._end is None else self._end - time.monotonic()):
                await change
