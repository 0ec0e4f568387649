"""The locks of the blocking client. The asyncio client's locks document the behavior."""

import functools
import math
import time
from collections.abc import Callable
from types import TracebackType

import grove
from grove import _arguments, _lazy_bodies
from grove._blocking import Engine, Engines
from grove._blocks import Blocks, block_site
from grove._held import Loss
from grove._loop import Loop
from grove._threads import Signal
from grove._usage import explained_acquire


class Lost:
    """The loss of a lock, with the methods of a `threading.Event`."""

    def __init__(self, loss: Loss) -> None:
        """Created by `Held`."""
        self._loss = loss

    def is_set(self) -> bool:
        """Whether the lock is lost or released."""
        return self._loss.is_set()

    def wait(self, timeout: float | None = None) -> bool:
        """Wait until the lock is lost or released, at most `timeout` seconds; returns `is_set()`.

        The caller's thread reads the clock, so the wait ends with the lease even if the client's thread is blocked.
        """
        timeout = _arguments.time_limit(timeout)
        deadline = math.inf if timeout is None else time.monotonic() + timeout
        signal = Signal()
        try:
            self._loss.signals.add(signal)
            while not self.is_set() and (left := deadline - time.monotonic()) > 0:
                signal.wait(min(left, self._loss.next_check_in()))
        finally:
            self._loss.signals.discard(signal)
        return self.is_set()


class Held(grove.Held):
    """An acquired lock or leadership."""

    def __init__(self, loop: Loop, held: grove.Held) -> None:
        """Created by `Client.lock` and `Election`."""
        super().__init__(held._own, held._loss, held._guard)
        self._loop = loop
        self._lost = Lost(held._loss)

    @property
    def lost(self) -> Lost:  # type: ignore[override]
        """Set when the lease has run out, the znode is gone, or the lock is released. A lost lock is never regained."""
        return self._lost

    def release(self) -> None:  # type: ignore[override]
        """Release this acquisition from any thread, and wait up to 2 s for the confirmation. May be repeated."""
        self._release_soon()
        if self._loop.can_be_awaited and (limit := self._release_limit()):
            removed = Signal()
            self._loop.soon(lambda: self._own.when_removed(removed.send))
            removed.wait(limit)

    def _release_soon(self) -> None:
        self._loss.is_released = True  # Set now, so the caller sees the release before the event loop performs it.
        try:
            self._loop.soon(self._begin_release)
        except BaseException:
            self._loop.soon(self._begin_release)
            raise


class Attempt:
    """One acquisition. `abandon` cleans up correctly wherever an exception has interrupted `acquire`."""

    def __init__(self, engine: Engine, make: Callable[[grove.Client], grove.Lock]) -> None:
        self._loop = engine.loop
        self._lock = make(engine.client)
        self._held: grove.Held | None = None

    def acquire(self) -> Held:
        return Held(self._loop, self._loop.run(self._acquire()))

    async def _acquire(self) -> grove.Held:
        self._held = await self._lock.acquire()
        return self._held

    def abandon(self) -> None:
        self._loop.soon(self._release_if_held)

    def _release_if_held(self) -> None:
        if self._held:
            self._held._begin_release()


class Shared:
    """A lock object that threads can share: each `with` and each `acquire` is a separate contender."""

    def __init__(self, engines: Engines, make: Callable[[grove.Client], grove.Lock]) -> None:
        """Created by `Client`."""
        engines.check(make)
        self._engines = engines
        self._make = make
        self._blocks: Blocks[Held] = Blocks()

    @explained_acquire
    def acquire(self) -> Held:
        """Wait for the lock or the leadership, which lasts until `release` is called on the result."""
        return self._acquire()

    def _acquire(self) -> Held:
        attempt = Attempt(self._engines.get(), self._make)
        try:
            return attempt.acquire()
        except BaseException:
            attempt.abandon()
            raise

    def __enter__(self) -> Held:
        """Wait for the lock or the leadership. An exception from a signal handler leaves no znode behind."""
        site = block_site()
        self._blocks.reject_nesting(site)
        held = self._acquire()
        try:
            self._blocks.enter(site, held)
        except BaseException:
            held._release_soon()
            self._blocks.discard(held)
            raise
        return held

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Release this block's acquisition, in whichever thread the block ends."""
        ended = self._blocks.leave(block_site())
        for held in ended:
            held._release_soon()
        if ended:
            ended[-1].release()  # Waits only for the last release, whose confirmation implies the earlier ones.


class Lock(Shared):
    """A lock or a semaphore, which can also decorate a function."""

    def __call__[T, **P](self, function: Callable[P, T]) -> Callable[P, T]:
        """Hold the lock during each call. Raises `TypeError` for coroutines and generators, which run later."""
        _lazy_bodies.reject_function(function)

        @functools.wraps(function)
        def locked(*args: P.args, **kwargs: P.kwargs) -> T:
            with self:
                result = function(*args, **kwargs)
            _lazy_bodies.reject_result(function, result)
            return result

        return locked
