"""The watches of a client, with the zxid from which each resumes after a reconnect."""

import asyncio
import contextlib
import enum
from collections import deque
from collections.abc import AsyncGenerator, Callable
from dataclasses import dataclass
from types import TracebackType

from grove import errors
from grove._outage import Outage
from grove._window import Pending
from grove.model import Stat
from grove.v1 import session_pb2, watch_pb2

_UNREAD_MAX = 10_000
_UNREAD_BYTES_MAX = 32 << 20


class ChangeType(enum.Enum):
    """What happened to a znode."""

    CREATED = watch_pb2.EVENT_TYPE_NODE_CREATED
    DELETED = watch_pb2.EVENT_TYPE_NODE_DELETED
    DATA_CHANGED = watch_pb2.EVENT_TYPE_NODE_DATA_CHANGED
    CHILDREN_CHANGED = watch_pb2.EVENT_TYPE_NODE_CHILDREN_CHANGED
    RESYNC = watch_pb2.EVENT_TYPE_RESYNC
    """Changes may be missing: read the state again. The watch continues."""


@dataclass(frozen=True, slots=True)
class Change:
    """A change of a znode. `data` and `stat` reflect the change, if the watch has `with_data`."""

    type: ChangeType
    path: str
    zxid: int
    data: bytes | None = None
    stat: Stat | None = None


class Watch:
    """The changes of a znode, or of a whole subtree: `async for change in watch`.

    The loop registers the watch when it begins, and removes it when it ends. With `async with` the watch is registered
    before the body, which can then read the state first, without missing a change. An application that leaves 10,000
    changes or 32 MiB unread receives one RESYNC instead of them.
    """

    def __init__(self, watches: Watches, request: watch_pb2.AddWatchRequest, timeout: float | None) -> None:
        """Created by `Client.watch`."""
        self._watches = watches
        self._request = request
        self._timeout = timeout
        self._unread: deque[Change] = deque()
        self._unread_bytes = 0
        self._changed = asyncio.Event()
        self._failure: errors.GroveError | None = None
        self._registered: asyncio.Future[None] | None = None
        self._is_of_session = False  # The watch ends with the session, even in a client with `lasting=True`.
        self._is_in_session = False  # The current session has registered it.
        self._rereads = False  # The watch gets a RESYNC in each new session.
        # Where to resume: events up to `_zxid` were received, and `_at_zxid` of them had this very zxid.
        self._is_resuming = request.HasField("from_zxid")
        self._from_zxid = request.from_zxid
        self._zxid = 0
        self._at_zxid = 0
        self._to_skip = 0

    async def __aenter__(self) -> Watch:
        """Register the watch; raises `RequestTimeoutError` when no member responds in time."""
        if self._registered is not None:
            raise RuntimeError("a watch can be used only once; create a new one")
        self._registered = asyncio.get_running_loop().create_future()
        self._watches.add(self)
        try:
            async with asyncio.timeout(self._timeout):
                await self._registered
        except BaseException as failure:
            self._remove()
            if isinstance(failure, TimeoutError):
                raise self._watches.outage.timeout(f"the watch was not registered within {self._timeout} s") from None
            raise
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Remove the watch."""
        self._remove()

    def _remove(self) -> None:
        self._watches.remove(self)

    async def __aiter__(self) -> AsyncGenerator[Change]:
        """Yield the changes until the client ends, which raises its error."""
        async with self if self._registered is None else contextlib.nullcontext():
            while True:
                yield await self.next()

    async def next(self) -> Change:
        """Wait for the next change of a registered watch."""
        while not self._unread:
            if self._failure:
                raise self._failure
            if self._registered is None:
                raise RuntimeError("the watch is not registered: use it in `with`, `async with` or a loop")
            self._changed.clear()
            await self._changed.wait()
        change = self._unread.popleft()
        self._unread_bytes -= _size(change)
        return change

    def _resync_each_session(self) -> Watch:
        """Request a RESYNC in each new session, because the client cannot detect a rollback of all members."""
        self._rereads = True
        return self

    def _take_all(self) -> list[Change]:
        """Take the changes that have arrived."""
        changes = list(self._unread)
        self._unread.clear()
        self._unread_bytes = 0
        return changes

    def _put_back(self, change: Change) -> None:
        """Undo `next`, for a caller that was interrupted."""
        self._unread.appendleft(change)
        self._unread_bytes += _size(change)
        self._changed.set()

    def _put(self, change: Change) -> None:
        if len(self._unread) >= _UNREAD_MAX or self._unread_bytes >= _UNREAD_BYTES_MAX:
            self._take_all()
            change = Change(ChangeType.RESYNC, self._request.path, change.zxid)
        self._unread_bytes += _size(change)
        self._unread.append(change)
        self._changed.set()

    def _end(self, why: errors.GroveError) -> None:
        self._failure = why
        self._changed.set()
        if self._registered and not self._registered.done():
            self._registered.set_exception(why)

    def _was_delivered(self, zxid: int) -> bool:
        if zxid < self._zxid:
            return True
        if zxid > self._zxid:
            self._zxid, self._at_zxid, self._to_skip = zxid, 0, 0
        if self._to_skip:
            self._to_skip -= 1
            return True
        self._at_zxid += 1
        return False


def _size(change: Change) -> int:
    return len(change.path) + len(change.data or b"")


def _ignore(response: asyncio.Future[session_pb2.Response]) -> None:
    """Retrieve the exception, which asyncio would otherwise log."""
    if not response.cancelled():
        response.exception()


class Watches:
    """Tracks the watches so that no event is missed.

    All events up to `_complete` were received, since a response follows all events up to its zxid. An event gives no
    such guarantee, because several events may have the same zxid and the stream may break between them. So a watch
    resumes from `_complete` and skips what it has delivered of the next zxid.
    """

    def __init__(self, send: Callable[[session_pb2.Request], Pending | None], outage: Outage) -> None:
        self._send = send
        self.outage = outage
        self._all: dict[int, Watch] = {}
        self._last_id = 0
        self._complete = 0
        self._end: errors.GroveError | None = None

    def next_id(self) -> int:
        """Return an id that no other watch has."""
        self._last_id += 1
        return self._last_id

    def add(self, watch: Watch) -> None:
        """Register a watch, now or as soon as there is a stream."""
        if end := self._end or watch._failure:
            watch._end(end)
            return
        watch._request.watch_id = self.next_id()
        self._all[watch._request.watch_id] = watch
        pending = self._send(session_pb2.Request(add_watch=watch._request))
        if pending:
            self._follow(watch, pending)

    def _follow(self, watch: Watch, pending: Pending) -> None:
        def on_response(response: asyncio.Future[session_pb2.Response]) -> None:
            if response.cancelled() or response.exception():
                return
            if response.result().HasField("error"):
                self._all.pop(watch._request.watch_id, None)
                watch._end(errors.of_answer(response.result().error))
                return
            watch._is_resuming, watch._is_in_session = False, True
            if watch._registered and not watch._registered.done():
                watch._registered.set_result(None)

        pending.answer.add_done_callback(on_response)

    def is_excess(self, pending: Pending, rejection: errors.GroveError) -> bool:
        """Whether a new watch has hit a watch limit. Only that watch fails: a new stream would hit the limit too."""
        watch = self._all.get(pending.request.add_watch.watch_id)
        is_full = rejection.metadata.get("limited_by") in ("watches", "watches_bytes")
        return not (watch and watch._is_in_session) and (is_full or "tenant" in rejection.metadata)

    def remove(self, watch: Watch) -> None:
        """Remove a watch without waiting for the response."""
        if self._all.pop(watch._request.watch_id, None):
            which = watch_pb2.RemoveWatchRequest(watch_id=watch._request.watch_id)
            pending = self._send(session_pb2.Request(remove_watch=which))
            if pending:
                pending.answer.add_done_callback(_ignore)

    def has(self, watch: Watch) -> bool:
        return watch._request.watch_id in self._all

    def complete_up_to(self, zxid: int) -> None:
        """All events up to this zxid were received."""
        self._complete = max(self._complete, zxid)

    def take(self, event: watch_pb2.WatchEvent) -> None:
        """Pass an event to its watches."""
        try:
            kind = ChangeType(event.type)
        except ValueError:
            return  # Ignores an unknown event type from a later version.
        if kind is not ChangeType.RESYNC:
            self.complete_up_to(event.zxid - 1)
        has_node = event.HasField("node")
        data = event.node.data if has_node and event.node.HasField("data") else None
        change = Change(kind, event.path, event.zxid, data, Stat.of(event.node.stat) if has_node else None)
        for watch in filter(None, map(self._all.get, event.watch_ids)):
            if kind is ChangeType.RESYNC:
                watch._zxid, watch._at_zxid, watch._to_skip = event.zxid + 1, 0, 0
            elif watch._was_delivered(event.zxid):
                continue
            watch._put(change)

    def carry_over(self) -> list[Pending]:
        """Return the requests that re-register the watches on a new stream."""
        requests = []
        for watch in self._all.values():
            request = watch_pb2.AddWatchRequest()
            request.CopyFrom(watch._request)
            if watch._is_resuming or (watch._registered and watch._registered.done()):
                moved = max(watch._from_zxid, watch._zxid - 1) if watch._is_resuming else self._complete
                watch._from_zxid = request.from_zxid = moved
                watch._to_skip = watch._at_zxid if watch._zxid > moved else 0
                watch._is_resuming = True
            pending = Pending(session_pb2.Request(add_watch=request), is_of_stream=True)
            self._follow(watch, pending)
            requests.append(pending)
        return requests

    def begin_again(self, zxid: int) -> None:
        """The ensemble was replaced, or is at an earlier zxid than this client has seen: no watch can resume."""
        self._complete = zxid
        for watch in self._all.values():
            watch._from_zxid, watch._zxid, watch._at_zxid = zxid, 0, 0
            watch._put(Change(ChangeType.RESYNC, watch._request.path, zxid))

    def next_session(self) -> None:
        """A new session replaces one that has expired."""
        for watch in self._all.values():
            watch._is_in_session = False
            if watch._rereads:
                watch._put(Change(ChangeType.RESYNC, watch._request.path, self._complete))

    def end_of_session(self, why: errors.GroveError) -> None:
        """End the watches that do not continue in another session."""
        for watch in [watch for watch in self._all.values() if watch._is_of_session]:
            del self._all[watch._request.watch_id]
            watch._end(why)

    def end(self, why: errors.GroveError) -> None:
        """The client has ended, and with it all watches."""
        self._end = why
        for watch in self._all.values():
            watch._end(why)
        self._all.clear()
