"""An acquired lock: how its holder learns of the loss, and how its znode is removed."""

import asyncio
import contextlib
import logging
import time
from collections.abc import Awaitable, Callable

from grove import errors, operations
from grove._calls import Calls
from grove._fence import HolderPath
from grove._lease import Lease
from grove._threads import Signal
from grove._turns import TurnWatch
from grove._watches import ChangeType
from grove.model import Created

_LOG = logging.getLogger("grove")
_TRANSIENT = frozenset({"STALE_READ_REFUSED", "OVERLOADED", "NO_LEADER", "COMPACTED"})
_FIRST_DELAY = 0.05
_DELAY_MAX = 1.0
_CHECK_INTERVAL = 1.0  # The lease is polled this often, because timers stop while the machine is suspended.
_RELEASE_WAIT_MAX = 2.0


class Loss(asyncio.Event):
    """An event whose `is_set` checks the lease directly, so it is correct even while the event loop is blocked."""

    def __init__(self, lease: Lease) -> None:
        super().__init__()
        self._lease = lease
        self._lapses = lease.lapses
        self.is_released = False
        self.signals: set[Signal] = set()
        """The signals that wake the threads waiting for the loss of the lock."""
        lease.at_end.add(self.set)

    def is_set(self) -> bool:
        """Whether the lock is lost or released. Thread-safe."""
        lease = self._lease
        return super().is_set() or self.is_released or not lease.remaining() or lease.lapses != self._lapses

    def set(self) -> None:
        if not super().is_set():
            super().set()
            self._lease.at_end.discard(self.set)
            for signal in self.signals.copy():
                signal.send()

    def next_check_in(self) -> float:
        """Seconds after which a waiter has to call `is_set` again."""
        return min(_CHECK_INTERVAL, self._lease.remaining())

    def clear(self) -> None:
        """Do nothing: a lost lock is never regained."""


class Held:
    """An acquired lock or leadership."""

    def __init__(self, own: OwnZnode, loss: Loss, guard: asyncio.Task[None]) -> None:
        """Created by `Lock` and `Election`."""
        self._own = own
        self._loss = loss
        self._guard = guard
        self.znode: str = HolderPath.of(own.path, own.czxid)
        """Path of the holder's znode. Passing this very object to `operations.check` is the same as calling `check`."""
        self.fencing_token: int = own.czxid
        """Increases with every holder. The protected resource rejects a token lower than the highest it has seen."""

    @property
    def lost(self) -> asyncio.Event:
        """Set when the lease has run out, the znode is gone, or the lock is released. A lost lock is never regained."""
        return self._loss

    @property
    def is_certain(self) -> bool:
        """Whether the lock is held now, as far as this client can know."""
        return not self._loss.is_set()

    def check(self) -> operations.Operation[None]:
        """Return the condition that makes a commit fail once the holder's znode is gone."""
        return operations.check(self.znode)

    async def release(self) -> None:
        """Release this acquisition from any task. May be repeated, and is harmless when the lock is lost.

        It waits up to 2 s for the confirmation, so that the application can exit afterwards. The release continues
        after that time, and after a cancellation. Later writes of this client follow the release.
        """
        self._begin_release()
        await asyncio.wait({self._guard})
        if self._own.removal:
            await asyncio.wait({self._own.removal}, timeout=self._release_limit())

    def _begin_release(self) -> None:
        self._loss.set()  # Set here, as the `guard` task does nothing if it is cancelled before it starts.
        if not self._own.removal:  # Otherwise the `guard` task is already ending.
            self._own.abandon()
            self._guard.cancel()

    def _release_limit(self) -> float:
        """Seconds to wait for a release's confirmation; 0 without a lease, when no member would confirm it."""
        return min(_RELEASE_WAIT_MAX, self._loss._lease.remaining())


class OwnZnode:
    """The znode of a contender. Its czxid identifies it, since sequence numbers restart with a new parent."""

    def __init__(self, client: Calls, created: Created, turn: TurnWatch | None = None) -> None:
        self._client = client
        self.turn = turn
        self.removal: asyncio.Task[None] | None = None
        self.path = created.path
        self.czxid = created.stat.czxid

    async def mzxid(self) -> int | None:
        """Return the zxid at which the data was last set; None when the znode is gone."""
        stat = await self._client.exists(self.path)
        return stat.mzxid if stat and stat.czxid == self.czxid else None

    async def guard(self, loss: Loss) -> None:
        """Set `loss` as soon as the lease runs out or the znode is gone, then delete the znode for the next contender.

        A reconnect within the lease does not lose the lock.
        """
        gone = asyncio.create_task(self._until_gone(), name="grove-lock-znode")
        try:
            while not gone.done() and not loss.is_set():
                await asyncio.wait({gone}, timeout=loss.next_check_in())
        finally:
            loss.set()
            self.abandon()
            gone.cancel()
            await asyncio.wait({gone})

    async def _until_gone(self) -> None:
        if self.turn:
            await self.turn.over.wait()
            if self.turn.is_deleted:
                return
        with contextlib.suppress(errors.GroveError):  # The znode is gone when the session ends.
            await with_retries(self._watch)

    async def _watch(self) -> None:
        """Return when the znode is gone. While a watch limit is reached, each call polls the znode once."""
        try:
            async with self._client.watch(self.path, types=[ChangeType.DELETED]) as changes:
                while await with_retries(self.mzxid):
                    await changes.next()
        except errors.OverloadedError:
            if await self.mzxid():
                raise

    def abandon(self) -> None:
        """Delete the znode in the background, retrying until the deletion succeeds or the session ends."""
        if not self.removal and not self._client._opened().end:
            self.removal = self._client._linked().in_background(self._remove())

    def when_removed(self, action: Callable[[], None]) -> None:
        """Call the action when the deletion that `abandon` began has ended, or immediately if none was needed."""
        if self.removal:
            self.removal.add_done_callback(lambda _: action())
        else:
            action()

    async def _remove(self) -> None:
        mzxid: int | None = self.czxid
        while mzxid and not self._client._opened().end:
            try:
                try:
                    await self._client.delete(self.path, mzxid=mzxid)
                    return
                except errors.BadVersionError:  # Another client set the data, or the name was reused.
                    mzxid = await self.mzxid()
            except errors.NoNodeError, errors.SessionExpiredError, errors.ClosedError:
                return
            except errors.GroveError as problem:
                _LOG.warning("event=delete_retried path=%s reason=%r", self.path, str(problem))
                await asyncio.sleep(_DELAY_MAX)


async def with_retries[T](reads: Callable[[], Awaitable[T]], limit: float | None = None) -> T:
    """Run a recipe's reads, and retry them while the member's rejection is transient."""
    delay, began = _FIRST_DELAY, time.monotonic()
    while True:
        try:
            return await reads()
        except errors.GroveError as problem:
            if problem.reason not in _TRANSIENT or (limit and time.monotonic() - began > limit):
                raise
            _LOG.info("event=read_retried reason=%r", str(problem))
        await asyncio.sleep(delay)
        delay = min(_DELAY_MAX, 2 * delay)
