"""A copy of a subtree in memory, which follows its changes."""

import asyncio
import functools
import logging
from collections.abc import AsyncGenerator, Iterator, Mapping
from types import TracebackType

from grove import _arguments, errors
from grove._calls import Calls
from grove._held import with_retries
from grove._watches import Change, ChangeType, Watch
from grove.model import Entry, Znode
from grove.v1 import session_pb2, tree_pb2

_LOG = logging.getLogger("grove")


class Snapshot(Mapping[str, Znode]):
    """The znodes of a subtree in one state of the ensemble, by their paths. Immutable.

    The metadata of a znode may be as old as its data: changes of its children or its ACL do not refresh it.
    """

    def __init__(self, znodes: dict[str, Znode]) -> None:
        """Created by `Cache`."""
        self._znodes = znodes

    def __getitem__(self, path: str) -> Znode:
        return self._znodes[path]

    def __iter__(self) -> Iterator[str]:
        return iter(self._znodes)

    def __len__(self) -> int:
        return len(self._znodes)

    def children(self, path: str) -> list[str]:
        """Return the names of a znode's children, sorted; empty when it does not exist."""
        return sorted(self._children.get(_arguments.path(path).rstrip("/"), ()))

    @functools.cached_property
    def _children(self) -> dict[str, list[str]]:
        children: dict[str, list[str]] = {}
        for path in self._znodes.keys() - {"/"}:
            parent, _, name = path.rpartition("/")
            children.setdefault(parent, []).append(name)
        return children


class Cache:
    """A subtree in memory: `async with client.cache("/config") as cache`. Its top znode need not exist.

    The cache shows only states that the ensemble has had, so it never shows a partial commit. While disconnected it
    keeps the last state. When it has ended, with its client or for lack of a permission, its methods raise that error.
    """

    def __init__(self, client: Calls, path: str) -> None:
        """Created by `Client.cache`."""
        self._client = client
        self._path = _arguments.path(path)
        self._snapshot = Snapshot({})
        self._zxid = 0
        self._end: errors.GroveError | None = errors.ClosedError("the cache is not open", "CLOSED")
        self._changed = asyncio.Event()
        self._task: asyncio.Task[None] | None = None
        self._watch: Watch | None = None

    async def open(self) -> Cache:
        """Load the subtree. Each request has the client's `request_timeout`."""
        if self._watch:
            raise RuntimeError("a cache can be opened only once; create a new one")
        watch = self._watch = self._client.watch(self._path, recursive=True, with_data=True)._resync_each_session()
        await watch.__aenter__()
        try:
            await with_retries(lambda: self._load(self._client), self._client._request_timeout)
        except BaseException:
            watch._remove()
            raise
        self._end = None
        self._task = self._client._linked().in_background(self._follow(watch))
        self._task.add_done_callback(lambda _: self._stop())
        return self

    async def close(self) -> None:
        """Stop updating the cache. May be called repeatedly."""
        if self._task:
            self._stop()
            await asyncio.wait({self._task})

    def _stop(self) -> None:
        if self._task and self._watch:
            self._task.cancel()
            self._watch._remove()
            self._end = self._end or errors.ClosedError("the cache is closed", "CLOSED")
            self._changed.set()

    async def __aenter__(self) -> Cache:
        """Load the subtree."""
        return await self.open()

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Stop updating the cache."""
        await self.close()

    def snapshot(self) -> Snapshot:
        """Return the current state, for several reads that must be consistent with each other."""
        self._client._linked()  # Raises in a forked child, where the cache would never change.
        if self._end:
            raise errors.GroveError.of(self._end.reason, str(self._end), self._end.metadata)
        return self._snapshot

    def get(self, path: str) -> Znode | None:
        """Return a znode by its full path; None when it does not exist."""
        if (znode := self.snapshot().get(path)) is None:
            self._reject_outside(path)
        return znode

    def children(self, path: str) -> list[str]:
        """Return the names of a znode's children, sorted; empty when it does not exist."""
        self._reject_outside(_arguments.path(path).rstrip("/") or "/")
        return self.snapshot().children(path)

    def _reject_outside(self, path: str) -> None:
        """The cache cannot know whether a znode outside its subtree exists."""
        is_valid = _arguments.path(path) == "/" or _arguments.PATH.fullmatch(path)
        if not is_valid or not f"{path}/".startswith(f"{self._path.rstrip('/')}/"):
            raise _arguments.bad_path(path, f"is not a valid path at or below {self._path}, which this cache holds")

    async def changes(self) -> AsyncGenerator[Snapshot]:
        """Yield the state now, and again after every change; changes in quick succession may be coalesced."""
        while True:
            known = self.snapshot()
            yield known
            while self.snapshot() is known:
                self._changed.clear()
                await self._changed.wait()

    async def _follow(self, watch: Watch) -> None:
        """Apply the watch's changes to the cache, whole writes at a time.

        A response follows all events up to its zxid, so a small read shows up to which zxid all changes have arrived.
        """
        client = self._client._without_timeout()
        changes: list[Change] = []
        try:
            while True:
                changes = changes or [await watch.next()]
                complete = await with_retries(lambda: self._current_zxid(client))
                changes += watch._take_all()
                if any(change.type is not ChangeType.DELETED and not change.stat for change in changes):
                    changes = []  # Reload after a RESYNC, or an event without its data.
                    await with_retries(lambda: self._load(client))
                else:
                    self._apply([change for change in changes if self._zxid < change.zxid <= complete])
                    changes = [change for change in changes if change.zxid > complete]
        except errors.GroveError as problem:
            if not isinstance(problem, errors.ClosedError):
                _LOG.warning("event=cache_ended path=%s reason=%r", self._path, str(problem))
            self._end = problem

    async def _current_zxid(self, client: Calls) -> int:
        return (await client._request(session_pb2.Request(exists=tree_pb2.ExistsRequest(path=self._path)))).zxid

    async def _load(self, client: Calls) -> None:
        znodes, zxid = {}, 0
        try:
            async for page in client._pages("scan", tree_pb2.ScanRequest(path=self._path, with_data=True)):
                zxid = zxid or page.zxid
                for node in page.scan.nodes:
                    entry = Entry._of(node.path, node)
                    znodes[entry.path] = Znode(entry.data, entry.stat)
        except errors.NoNodeError:
            znodes, zxid = {}, 0
        self._zxid = zxid
        self._publish(znodes)

    def _apply(self, changes: list[Change]) -> None:
        if not changes:
            return
        znodes = self._snapshot._znodes.copy()
        for change in changes:
            if change.stat and change.type is not ChangeType.DELETED:
                znodes[change.path] = Znode(change.data, change.stat)
            else:
                znodes.pop(change.path, None)
        self._publish(znodes)

    def _publish(self, znodes: dict[str, Znode]) -> None:
        self._snapshot = Snapshot(znodes)
        self._changed.set()
