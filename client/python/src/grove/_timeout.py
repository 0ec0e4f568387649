"""`asyncio.timeout`, also for Python 3.10."""

from __future__ import annotations

import asyncio
import sys

__all__ = ["timeout"]

if sys.version_info >= (3, 11):
    timeout = asyncio.timeout
else:
    from collections.abc import AsyncIterator
    from contextlib import asynccontextmanager

    class _Deadline:
        def __init__(self) -> None:
            self._task = asyncio.current_task()
            self._timer: asyncio.TimerHandle | None = None
            self.has_expired = False

        def when(self) -> float | None:
            return self._timer.when() if self._timer else None

        def reschedule(self, when: float | None) -> None:
            if self._timer:
                self._timer.cancel()
            self._timer = None if when is None else asyncio.get_running_loop().call_at(when, self._expire)

        def _expire(self) -> None:
            assert self._task
            self.has_expired = self._task.cancel()

    @asynccontextmanager
    async def timeout(delay: float | None) -> AsyncIterator[_Deadline]:
        """Raise the built-in `TimeoutError`, which in this version differs from `asyncio.TimeoutError`."""
        deadline = _Deadline()
        deadline.reschedule(None if delay is None else asyncio.get_running_loop().time() + delay)
        try:
            yield deadline
        except asyncio.CancelledError:
            if deadline.has_expired:
                raise TimeoutError from None
            raise
        finally:
            deadline.reschedule(None)
