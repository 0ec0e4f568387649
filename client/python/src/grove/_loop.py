"""The event loop of a blocking client, in a thread of its own."""

from __future__ import annotations

import asyncio
import contextlib
import threading
from collections.abc import Callable, Coroutine
from queue import Empty, SimpleQueue
from typing import Any, TypeVar

from grove import errors

T = TypeVar("T")
_LOOK_INTERVAL = 1.0  # A call that another thread's `close` overtakes never gets an answer.


class Loop:
    """Runs coroutines for other threads.

    A signal handler can raise an exception at any place in the main thread. So the calling thread takes no lock that
    the loop needs, as it would with `concurrent.futures`.
    """

    def __init__(self) -> None:
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, name="grove", daemon=True)
        self._thread.start()

    @property
    def is_closed(self) -> bool:
        return self._loop.is_closed()

    def soon(self, action: Callable[[], object]) -> None:
        """Call something in the loop, before all later calls, without waiting. Does nothing when the loop is closed."""
        with contextlib.suppress(RuntimeError):
            self._loop.call_soon_threadsafe(action)

    def run(self, work: Coroutine[Any, Any, T], undo: Callable[[T], None] | None = None) -> T:
        """Wait for a result. An exception in the caller cancels the work; `undo` receives a result that is too late."""
        started: list[asyncio.Task[T]] = []
        done: SimpleQueue[asyncio.Task[T]] = SimpleQueue()

        def start() -> None:
            started.append(self._loop.create_task(work))
            started[0].add_done_callback(done.put)

        def give_up() -> None:
            if not started:
                work.close()
            elif not (task := started[0]).cancel() and not task.cancelled() and not task.exception() and undo:
                undo(task.result())

        try:
            self.soon(start)
            while not (self.is_closed and done.empty()):
                try:
                    task = done.get(timeout=_LOOK_INTERVAL)
                except Empty:
                    continue
                return task.result()
        except BaseException:
            self.soon(give_up)
            raise
        if not started:
            work.close()
        raise errors.ClosedError("the client is closed", "CLOSED")

    def close(self) -> None:
        """End the thread."""
        try:
            self.run(self._loop.shutdown_asyncgens())
        finally:
            self.soon(self._loop.stop)
            self._thread.join()
            self._loop.close()
