"""Locks, leader election and groups. They share their znodes with Grove's clients in other languages."""

import asyncio
import contextlib
import functools
import time
from collections.abc import AsyncGenerator, Callable
from types import TracebackType
from typing import Any

from grove import _arguments, errors, operations
from grove._blocks import Blocks, block_site
from grove._calls import Calls
from grove._claim import Claim, Role
from grove._deadline import Deadline, NotFreeError
from grove._held import Held, Loss, OwnZnode, with_retries
from grove._queue import Queue
from grove._usage import explained_acquire
from grove._watches import ChangeType
from grove.model import CreateMode, CreateParents, Naming, Znode
from grove.v1 import tree_pb2

__all__ = ["Election", "Group", "Held", "Lock"]

_POLL_INTERVAL = 0.25


class Lock:
    """A lock that one client holds, granted in the order of the requests: `async with client.lock("/x") as held`.

    Not reentrant. Waiting survives reconnects and leader changes. A wait that times out or is cancelled leaves no znode
    behind. Tasks can share the object: each `async with` and each `acquire` is a separate contender.
    """

    _claim = Claim(Role.LOCK)

    def __init__(
        self,
        client: Calls,
        path: str,
        *,
        timeout: float | None = None,
        data: bytes | None = None,
        naming: Naming = Naming.GROVE,
        claim: Claim | None = None,
    ) -> None:
        """Created by `Client.lock`."""
        self._client = client
        self._path = _arguments.path(path).rstrip("/")
        self._claim = claim or self._claim
        self._prefix = self._claim.prefix(naming)
        self._parents = Claim.parents(naming)
        self._timeout = _arguments.time_limit(timeout)
        self._data = self._claim.data(naming) or _arguments.data(data, "the name")
        self._blocks: Blocks[Held] = Blocks()

    @explained_acquire
    async def acquire(self) -> Held:
        """Wait for the lock, which is held until `release` is called on the result.

        Raises `TimeoutError` when the ensemble says that the lock is not free in time, and `RequestTimeoutError` when
        it has not answered 2 s later. Raises `BadArgumentsError` when the path is in use as another kind: lock,
        election or semaphore.
        """
        client, deadline = self._client._of_session(), Deadline(self._timeout)
        try:
            own = await deadline.limit(self._acquire(client, deadline), self._client._request_timeout)
        except Exception as failure:
            await asyncio.sleep(0)  # Send the znode's deletion before the caller's next request.
            if isinstance(failure, NotFreeError):
                raise TimeoutError(f"{self._path or '/'} is not free") from None
            if isinstance(failure, TimeoutError):
                raise client._linked().outage.timeout(f"no answer about {self._path or '/'} in time") from None
            raise
        loss = Loss(client._opened().lease)
        return Held(own, loss, client._linked().in_background(own.guard(loss)))

    async def __aenter__(self) -> Held:
        """Wait for the lock, like `acquire`."""
        site = block_site()
        self._blocks.reject_nesting(site)
        held = await self.acquire()
        self._blocks.enter(site, held)
        return held

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Release this block's acquisition, like `Held.release`, in whichever task the block ends."""
        ended = self._blocks.leave(block_site())
        for held in ended:
            held._begin_release()
        if ended:
            await ended[-1].release()  # The last release's confirmation implies the earlier ones.

    async def _acquire(self, client: Calls, deadline: Deadline) -> OwnZnode:
        """Create the contender's znode and wait for the lock. On cancellation, the znode is deleted once it exists."""
        path, mode = f"{self._path}/{self._prefix}", CreateMode.EPHEMERAL_SEQUENTIAL
        operation = operations.create(path, self._data, mode=mode, parents=self._parents)
        turns, turn, observer = client._opened().turns, None, None
        if self._claim.role is not Role.READER:  # No queue watch for readers: they wait only for earlier writers.
            turn = turns.add(client._linked().watches.next_id())
            observer = functools.partial(turns.handle_response, turn)
            operation.request.turn.watch_id, operation.request.turn.places = turn.watch_id, self._claim.permits
        created = await client._apply(operation, lambda late: OwnZnode(client, late).abandon(), observer)
        own = OwnZnode(client, created, turn)
        try:
            if not await self._wait_for_grant(client, own, deadline):
                await with_retries(lambda: self._read_until_acquired(client, own, deadline))
            await client._opened().until_lease_valid()
        except BaseException:
            own.abandon()
            raise
        return own

    async def _wait_for_grant(self, client: Calls, own: OwnZnode, deadline: Deadline) -> bool:
        """Wait for the member's notification. Returns False if the contender has to read the queue instead."""
        if not own.turn:
            return False
        while not own.turn.decided.is_set():
            deadline.check()
            await deadline.wait(own.turn.decided.wait())
            if not own.turn.decided.is_set():
                await client.sync()  # A silent member sends no notification either. A missed one arrives before this.
        return own.turn.is_acquired and not own.turn.over.is_set()

    async def _read_until_acquired(self, client: Calls, own: OwnZnode, deadline: Deadline) -> None:
        queue = Queue(client, self._path)
        while awaited := await self._awaited(queue, own):
            deadline.check()
            await deadline.wait(self._until_changed(client, queue, own, awaited))

    async def _until_changed(self, client: Calls, queue: Queue, own: OwnZnode, awaited: str) -> None:
        """Return when the contender may have acquired the lock."""
        if queue.has_unreadable:
            await asyncio.sleep(_POLL_INTERVAL)
        elif self._claim.permits > 1:  # Deleting any other contender can free a permit.
            async with client.watch(self._path or "/", recursive=True, depth=1, types=[ChangeType.DELETED]) as watch:
                while await self._awaited(queue, own) and not queue.has_unreadable:
                    await watch.next()
                    watch._take_all()
        else:
            await queue.wait_behind(awaited, own)

    async def _awaited(self, queue: Queue, own: OwnZnode) -> str | None:
        awaited = await queue.awaited(self._claim, own.path.rpartition("/")[2])
        if not await own.mzxid():
            raise errors.NoNodeError(f"the znode {own.path} was deleted by another client", "NO_NODE")
        return awaited


class Election(Lock):
    """A leader election: `async with client.election("/x", b"me") as leadership`."""

    _claim = Claim(Role.CANDIDATE)

    async def leader(self) -> bytes | None:
        """Return the current leader's name (empty for an unnamed leader), or None when there is no candidate."""
        first = await self._first(self._client)
        return (first.data or b"") if first else None

    async def leaders(self) -> AsyncGenerator[bytes | None]:
        """Yield what `leader` returns, now and after every change of the leader; a short leadership may be left out.

        The caller does not become a candidate. The request timeout applies only to the start of the iteration.
        """
        untimed = self._client._without_timeout()
        async with self._client.watch(self._path or "/", recursive=True, depth=1)._resync_each_session() as watch:
            known = None
            while True:
                watch._take_all()
                first = await with_retries(lambda: self._first(untimed))
                # Zxids repeat in an ensemble that was wiped, so the creation time is compared, too.
                current = (first.stat.czxid, first.stat.ctime_ms, first.data or b"") if first else (0, 0, None)
                if current != known:
                    known = current
                    yield current[2]
                await watch.next()

    async def _first(self, client: Calls) -> Znode | None:
        queue = Queue(client, self._path)
        with contextlib.suppress(errors.NoNodeError):
            while names := await queue.contenders():
                if first := await queue.read(names[0]):
                    return first
        return None


class Group:
    """Named members, each of which lasts as long as its session: see `join`, `members` and `changes`."""

    def __init__(self, client: Calls, path: str) -> None:
        """Created by `Client.group`."""
        self._client = client
        self._path = _arguments.path(path).rstrip("/")

    async def join(self, name: str, data: bytes | None = None) -> None:
        """Join until `leave` or the end of the session; a lasting client rejoins in each new session.

        If another session holds the name, as after a restart, it waits for at most twice the session timeout plus 2 s.
        Raises `NodeExistsError` when the name stays taken, or when `leave` ends the wait.
        """
        client, link, path = self._client, self._client._linked(), _arguments.child(self._path, name)
        left = link.joins.setdefault(path, asyncio.Event())
        deadline = time.monotonic() + 2 * link.session.lease.timeout + 2
        if leaving := link.leaves.get(path):
            await asyncio.wait({leaving}, timeout=client._request_timeout)
        mode, parents = CreateMode.EPHEMERAL, CreateParents.PERSISTENT
        while not left.is_set():
            try:
                await client.create(path, data, mode=mode, parents=parents, keep=link.kept is not None)
                return
            except errors.NodeExistsError:
                while not left.is_set() and (stat := await client.exists(path)):
                    if stat.ephemeral_owner in (0, client.session_id) or time.monotonic() > deadline:
                        raise
                    await asyncio.sleep(_POLL_INTERVAL)
        raise errors.NodeExistsError(f"{path} was still taken when this client left", "NODE_EXISTS", {"path": path})

    async def leave(self, name: str) -> None:
        """Leave; harmless unless the client's current session holds the name. Cancelling the call does not stop it."""
        link, path = self._client._linked(), _arguments.child(self._path, name)
        if left := link.joins.pop(path, None):
            left.set()
        if link.kept:
            link.kept.forget(path)
        leaving = link.leaves[path] = asyncio.create_task(
            with_retries(lambda: self._delete_own(path)), name="grove-leave"
        )
        leaving.add_done_callback(lambda _: leaving.cancelled() or leaving.exception())  # Marks the error as retrieved.
        if not (await asyncio.wait({leaving}, timeout=self._client._request_timeout))[0]:
            text = f"no answer within {self._client._request_timeout} s: {link.outage}"
            raise errors.OutcomeUnknownError(text, "OUTCOME_UNKNOWN")
        leaving.result()

    async def _delete_own(self, path: str) -> None:
        """Delete the znode if the current session owns it.

        After an expiry the read is repeated in the new session, or it raises the client's error.
        """
        client = self._client._without_timeout()
        while (stat := await client.exists(path)) and stat.ephemeral_owner == client.session_id != 0:
            with contextlib.suppress(errors.BadVersionError, errors.NoNodeError, errors.SessionExpiredError):
                return await client.delete(path, mzxid=stat.mzxid)
        return None

    async def members(self) -> list[str]:
        """Return the names of the members, sorted."""
        try:
            return await self._client.children(self._path or "/")
        except errors.NoNodeError:
            return []

    def changes(self) -> AsyncGenerator[list[str], Any]:
        """Yield the members now, and again after every change; changes in quick succession may be coalesced.

        A member that restarts under the same name is a change, so a list can equal the previous one. The request
        timeout applies only to the start of the iteration; afterwards it waits as long as the client lives.
        """
        return self._follow(list, with_data=False)

    def changes_with_data(self) -> AsyncGenerator[dict[str, bytes]]:
        """Like `changes`, but yield the data of each member by its name; empty for a member without data.

        Needs the permission to read each member. Setting a member's data is not a change; a cache reports that, too.
        """
        return self._follow(dict, with_data=True)

    async def _follow[T](self, result: Callable[[dict[str, bytes]], T], *, with_data: bool) -> AsyncGenerator[T]:
        untimed = Group(self._client._without_timeout(), self._path)
        async with self._client.watch(self._path or "/")._resync_each_session() as watch:
            known = None
            while True:
                watch._take_all()
                version, members = await with_retries(lambda: untimed._read(with_data))
                if version != known:
                    known = version
                    yield result(members)
                await watch.next()

    async def _read(self, with_data: bool) -> tuple[tuple[object, ...], dict[str, bytes]]:
        """Return a version that changes whenever a member joins or leaves, and the members.

        The parent's pzxid reveals a restarted member without reading the members' znodes, which may be unreadable.
        Zxids repeat in an ensemble that was wiped or restored, so the version also has the creation time and the names.
        """
        request = tree_pb2.ListChildrenRequest(path=self._path or "/", with_data=with_data)
        try:
            pages = [response.list_children async for response in self._client._pages("list_children", request)]
        except errors.NoNodeError:
            return (), {}
        members = {name: b"" for page in pages for name in page.names}
        members.update((child.name, child.data) for page in pages for child in page.children)
        version = (pages[0].stat.pzxid, pages[0].stat.ctime_ms, *members) if members else ()
        return version, members
