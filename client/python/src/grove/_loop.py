"""The event loop of a blocking client, in a thread of its own."""

import asyncio
import contextlib
import os
import selectors
import sys
import time
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

from grove import _threads, errors

_CHECK_INTERVAL = 1.0  # Waiting calls poll this often, as a call that races with `close` never completes.
_STOP_MARGIN = 5.0


def _selector() -> selectors.BaseSelector:
    """Prefer `poll`, which has no state in the kernel that a forked child would share with its parent."""
    if not hasattr(selectors, "PollSelector"):
        return selectors.SelectSelector()
    selector = selectors.PollSelector()
    selector._selector = _threads.original("select", "poll")()  # type: ignore[attr-defined]
    return selector


def _stays_with_parent() -> errors.ClosedError:
    text = "this object was created before a fork and belongs to the parent process: create a new one"
    return errors.ClosedError(text, "CLOSED")


def _shutting_down() -> errors.ClosedError:
    return errors.ClosedError("the client is closed, because the interpreter is shutting down", "CLOSED")


class Loop:
    """Runs coroutines for other threads of the process that created it."""

    def __init__(self) -> None:
        if sys.is_finalizing():  # A new thread would never start.
            raise _shutting_down()
        self._pid = os.getpid()
        self._loop = asyncio.SelectorEventLoop(_selector())
        self._stopped: list[_threads.Signal] = []
        self._stopping: asyncio.Task[None] | None = None
        try:
            self._join = _threads.start("grove", self._run_forever)
        except RuntimeError:
            self._loop.close()
            raise

    def _run_forever(self) -> None:
        try:
            self._loop.run_forever()
        finally:
            self._loop.close()
            for signal in self._stopped:
                signal.send()

    @property
    def is_closed(self) -> bool:
        return self._loop.is_closed()

    @property
    def can_be_awaited(self) -> bool:
        """Whether the loop runs while the caller waits.

        Its thread is frozen during interpreter shutdown, and is absent in a forked child. The caller may also be that
        thread itself, because garbage collection runs finalizers in any thread.
        """
        return not sys.is_finalizing() and self._pid == os.getpid() and asyncio._get_running_loop() is not self._loop

    def soon(self, action: Callable[[], object]) -> None:
        """Schedule an action in the loop, before all later calls, without waiting. Does nothing when the loop is
        closed.
        """
        if self._pid == os.getpid():
            with contextlib.suppress(RuntimeError):
                self._loop.call_soon_threadsafe(action)

    def run[T](self, work: Coroutine[Any, Any, T], undo: Callable[[T], None] | None = None) -> T:
        """Wait for a result. An exception in the caller cancels the work; `undo` receives a result that is too late."""
        if not self.can_be_awaited:
            work.close()
            if self._pid != os.getpid():
                raise _stays_with_parent()
            if sys.is_finalizing():
                raise _shutting_down()
            raise RuntimeError("a blocking call cannot run in the client's own thread, for example in a log handler")
        started: list[asyncio.Task[T]] = []
        done = _threads.Signal()

        def start() -> None:
            started.append(self._loop.create_task(work))
            started[0].add_done_callback(lambda _: done.send())

        def give_up() -> None:
            if not started:
                work.close()
            elif not (task := started[0]).cancel() and not task.cancelled() and not task.exception() and undo:
                undo(task.result())

        try:
            self.soon(start)
            while not self.is_closed and not done.wait(_CHECK_INTERVAL):
                if self._pid != os.getpid():  # A waiting greenlet was copied into a forked child.
                    raise _stays_with_parent()
            if started and started[0].done():
                return started[0].result()
        except BaseException:
            self.soon(give_up)
            raise
        if not started:
            work.close()
        raise errors.ClosedError("the client is closed", "CLOSED")

    def close(self, last_work: Callable[[], Awaitable[None]] | None = None, limit: float = 0) -> None:
        """End the thread after `last_work`, which takes at most `limit` seconds.

        The wait is bounded, because the thread may be blocked, for example by a logging lock that the caller holds.
        """

        def begin() -> None:
            self._stopping = self._stopping or self._loop.create_task(self._stop(last_work))

        self.soon(begin)
        if self.can_be_awaited:
            stopped, end = _threads.Signal(), time.monotonic() + limit + _STOP_MARGIN
            self._stopped.append(stopped)
            while not self.is_closed and time.monotonic() < end:
                stopped.wait(_CHECK_INTERVAL)
            if self.is_closed:
                self._join()

    async def _stop(self, last_work: Callable[[], Awaitable[None]] | None) -> None:
        try:
            if last_work:
                await last_work()
            await self._loop.shutdown_asyncgens()
        finally:
            self._loop.call_later(0, self._loop.stop)  # Calls that have just ended still deliver their results.
