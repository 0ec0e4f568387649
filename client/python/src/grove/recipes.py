"""Locks, leader election and groups. They share their znodes with the Java client's."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import AsyncGenerator
from types import TracebackType
from typing import TYPE_CHECKING, Any

from grove import errors, operations
from grove._watches import ChangeType
from grove.model import Created, CreateMode, CreateParents

if TYPE_CHECKING:
    from grove.client import Client

_LOG = logging.getLogger("grove")
_DIGITS = 10
_RETRY_DELAY = 1.0


class Held:
    """A lock that is held, or a leadership."""

    def __init__(self, client: Client, created: Created) -> None:
        """Made by `Lock` and `Election`."""
        self._client = client
        self.znode = created.path
        """Path of the holder's znode: with `operations.check(held.znode)`, a commit fails once the lock is lost."""
        self.fencing_token = created.stat.czxid
        """Grows with every holder. The protected resource refuses a token lower than the highest it has seen."""
        self.lost = asyncio.Event()
        """Set when the lock is no longer certain: the session's lease ran out, or the znode is gone."""

    @property
    def is_certain(self) -> bool:
        """Whether the lock is held now, as far as this client can know."""
        return not self.lost.is_set() and self._client.lease_remaining() > 0

    async def _guard(self) -> None:
        """Set `lost` in time. A reconnect within the lease does no harm, since the session and its znode live on."""
        gone = asyncio.create_task(self._deleted(), name="grove-lock-znode")
        try:
            while not gone.done() and self._client.lease_remaining() > 0:
                await asyncio.wait({gone}, timeout=self._client.lease_remaining())
        finally:
            self.lost.set()
            gone.cancel()
            await asyncio.wait({gone})

    async def _deleted(self) -> None:
        with contextlib.suppress(errors.GroveError):  # The end of the session is the end of the znode.
            async with self._client.watch(self.znode, types=[ChangeType.DELETED]) as changes:
                while await _is_there(self._client, self.znode, self.fencing_token):
                    await changes.next()


class Lock:
    """A lock that one client holds, granted in the order of the requests: `async with client.lock("/x") as held`.

    Not reentrant. Waiting survives reconnects and changes of the leader. What gives up waiting leaves no znode behind.
    """

    _prefix = "lock-"

    def __init__(self, client: Client, path: str, *, timeout: float | None = None, data: bytes | None = None) -> None:
        """Made by `Client.lock`."""
        self._client = client
        self._path = path.rstrip("/")
        self._timeout = timeout
        self._data = data
        self._own: tuple[Held, asyncio.Task[None]] | None = None

    async def __aenter__(self) -> Held:
        """Wait for the lock; raises `TimeoutError` when it is not free in time."""
        if self._own:
            raise RuntimeError("this lock is not reentrant; ask the client for another one")
        async with asyncio.timeout(self._timeout):
            created = await self._queue()
            try:
                await self._wait_for_turn(created)
            except BaseException:
                self._abandon(created.path, created.stat.czxid)
                raise
        held = Held(self._client, created)
        self._own = held, asyncio.create_task(held._guard(), name="grove-lock")
        return held

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Release the lock. Later writes of this client take effect after the release."""
        if self._own:
            (held, guard), self._own = self._own, None
            held.lost.set()  # A guard that is cancelled before its start does not.
            self._abandon(held.znode, held.fencing_token)
            guard.cancel()
            await asyncio.wait({guard})

    def _abandon(self, path: str, czxid: int) -> None:
        """Delete an own znode without waiting, however long it takes. Only the end of the session can be earlier."""
        self._client._in_background(_remove(self._client, path, czxid))

    async def _queue(self) -> Created:
        """Create the own znode. When the caller gives up meanwhile, it is deleted as soon as it exists."""
        path, mode = f"{self._path}/{self._prefix}", CreateMode.EPHEMERAL_SEQUENTIAL
        operation = operations.create(path, self._data, mode=mode, parents=CreateParents.CONTAINER)
        return await self._client._write(operation, lambda late: self._abandon(late.path, late.stat.czxid))

    async def _wait_for_turn(self, created: Created) -> None:
        name = created.path.removeprefix(f"{self._path}/")
        while before := await self._before(name):
            path = f"{self._path}/{before}"
            async with self._client.watch(path, types=[ChangeType.DELETED]) as changes:
                if await self._client.exists(path):
                    await changes.next()
        if not await _is_there(self._client, created.path, created.stat.czxid):
            raise errors.NoNodeError(f"the znode {created.path} was deleted by another client", "NO_NODE")

    async def _before(self, name: str) -> str | None:
        """Return the contender just before this one: one name is read, as long as numbers are sorted like text."""
        if len(name) == len(self._prefix) + _DIGITS:
            nearest = await self._client._last_child(self._path, self._prefix, name)
            return nearest if nearest and nearest.startswith(self._prefix) else None
        earlier = [n for n in await self._contenders() if _number(n) < _number(name)]
        return earlier[-1] if earlier else None

    async def _contenders(self) -> list[str]:
        """Return the names of all contenders, as they take turns."""
        return sorted((n for n in await self._client.children(self._path) if n.startswith(self._prefix)), key=_number)


async def _is_there(client: Client, path: str, czxid: int) -> bool:
    """Whether this is still the same znode: numbers start again when the parent was deleted."""
    stat = await client.exists(path)
    return stat is not None and stat.czxid == czxid


async def _remove(client: Client, path: str, czxid: int) -> None:
    """Delete an own znode, even if another client has set its data. The caller does not wait for it."""
    mzxid = czxid
    while True:
        try:
            await client.delete(path, mzxid=mzxid)
            return
        except (errors.NoNodeError, errors.SessionExpiredError, errors.ClosedError):
            return
        except errors.BadVersionError:
            stat = await client.exists(path)
            if stat is None or stat.czxid != czxid:
                return
            mzxid = stat.mzxid
        except errors.GroveError as problem:
            _LOG.warning("event=delete_retried path=%s reason=%r", path, str(problem))
            await asyncio.sleep(_RETRY_DELAY)


def _number(name: str) -> int:
    return int(name.rpartition("-")[2])


class Election(Lock):
    """One of several candidates leads: `async with client.election("/x", b"me") as leadership`."""

    _prefix = "candidate-"

    async def leader(self) -> bytes | None:
        """Return the name of the present leader; None when there is no candidate."""
        while True:
            try:
                names = await self._contenders()
                return (await self._client.get(f"{self._path}/{names[0]}")).data if names else None
            except errors.NoNodeError:
                if await self._client.exists(self._path) is None:
                    return None


class Group:
    """Named members, each there as long as its session: see `join`, `members` and `changes`."""

    def __init__(self, client: Client, path: str) -> None:
        """Made by `Client.group`."""
        self._client = client
        self._path = path.rstrip("/")

    async def join(self, name: str, data: bytes | None = None) -> None:
        """Join until `leave` or the end of the session. Raises `NodeExistsError` when the name is taken."""
        mode, parents = CreateMode.EPHEMERAL, CreateParents.PERSISTENT
        await self._client.create(f"{self._path}/{name}", data, mode=mode, parents=parents)

    async def leave(self, name: str) -> None:
        """Leave; harmless when there is no such member."""
        with contextlib.suppress(errors.NoNodeError):
            await self._client.delete(f"{self._path}/{name}")

    async def members(self) -> list[str]:
        """Return the names of the members, sorted."""
        try:
            return await self._client.children(self._path)
        except errors.NoNodeError:
            return []

    async def changes(self) -> AsyncGenerator[list[str], Any]:
        """Yield the members now, and again after every change; several quick ones may lead to one list."""
        async with self._client.watch(self._path) as watch:
            known: list[str] | None = None
            while True:
                members = await self.members()
                if members != known:
                    known = members
                    yield members
                await watch.next()
