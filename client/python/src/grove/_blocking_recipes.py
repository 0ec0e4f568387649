"""The watches and recipes of the blocking client. The asyncio client's classes document the behavior."""

import asyncio
import contextlib
from collections.abc import Callable, Generator
from types import TracebackType

import grove
from grove import _arguments
from grove._blocking import Engine, Engines, PerProcess
from grove._blocking_locks import Shared
from grove._outage import ANSWER_GRACE

# A member may have gone silent unnoticed. Shorter waits do not ask, so that polling causes no flood of requests.
_CONFIRMED_WAIT = 1.0


class Watch:
    """The changes of a znode, or of a whole subtree: `for change in watch`.

    The loop registers the watch when it begins, and removes it when it ends. In a `with` statement the watch is
    registered before the body, which can then read the state first, without missing a change.
    """

    def __init__(self, engine: Engine, watch: grove.Watch) -> None:
        """Created by `Client.watch`."""
        self._client = engine.client
        self._loop = engine.loop
        self._watch = watch
        self._is_entered = False

    def __enter__(self) -> Watch:
        """Register the watch."""
        self._loop.run(self._watch.__aenter__(), grove.Watch._remove)
        self._is_entered = True
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Remove the watch."""
        self._loop.soon(self._watch._remove)

    def __iter__(self) -> Generator[grove.Change]:
        """Yield the changes until the client ends, which raises its error."""
        with contextlib.nullcontext() if self._is_entered else self:
            while True:
                yield self.next()

    def next(self, timeout: float | None = None) -> grove.Change:
        """Wait for the next change of a registered watch; raises `TimeoutError` after `timeout` seconds.

        If the client is disconnected by then, or has waited for at least 1 s, it first asks whether it has missed a
        change. It raises `RequestTimeoutError` if that has no answer within 2 s.
        """
        return self._loop.run(self._next(_arguments.time_limit(timeout)), self._watch._put_back)

    async def _next(self, timeout: float | None) -> grove.Change:
        watch = self._watch
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(timeout):
                return await watch.next()
        if not self._client.is_connected or (timeout or 0) >= _CONFIRMED_WAIT:
            try:
                async with asyncio.timeout(ANSWER_GRACE):
                    await self._client._without_timeout().sync()  # The missed changes arrive before its response.
            except TimeoutError:
                raise watch._watches.outage.timeout(f"no answer within {timeout} s") from None
        if watch._unread or watch._failure:
            return await watch.next()
        if not watch._watches.has(watch):
            raise grove.ClosedError("the watch is removed, because its block has ended", "CLOSED")
        raise TimeoutError(f"no change within {timeout} s")

    def __call__(self) -> grove.Change:
        """Wait for the next change."""
        return self.next()


class Election(Shared):
    """A leader election: `with client.election("/x", b"me") as leadership`."""

    _make: Callable[[grove.Client], grove.Election]

    def leader(self) -> bytes | None:
        """Return the current leader's name (empty for an unnamed leader), or None when there is no candidate."""
        return self._engines.run(lambda client: self._make(client).leader())

    def leaders(self) -> Generator[bytes | None]:
        """Yield what `leader` returns, now and after every change of the leader."""
        return self._engines.iterate(lambda client: self._make(client).leaders())


class Group:
    """A set of named members, each of which lasts as long as its session."""

    def __init__(self, engines: Engines, path: str) -> None:
        """Created by `Client.group`."""
        self._engines = engines
        self._path = _arguments.path(path)

    def join(self, name: str, data: bytes | None = None) -> None:
        """Join until `leave` or the end of the session; a client with `lasting=True` rejoins in each new session."""
        self._engines.run(lambda client: client.group(self._path).join(name, data))

    def leave(self, name: str) -> None:
        """Leave; harmless when there is no such member."""
        self._engines.run(lambda client: client.group(self._path).leave(name))

    def members(self) -> list[str]:
        """Return the names of the members, sorted."""
        return self._engines.run(lambda client: client.group(self._path).members())

    def changes(self) -> Generator[list[str]]:
        """Yield the members now, and again after every change; changes in quick succession may be coalesced."""
        return self._engines.iterate(lambda client: client.group(self._path).changes())

    def changes_with_data(self) -> Generator[dict[str, bytes]]:
        """Like `changes`, but yield the data of each member by its name."""
        return self._engines.iterate(lambda client: client.group(self._path).changes_with_data())


class Counter:
    """A shared 64-bit counter."""

    def __init__(self, engines: Engines, path: str) -> None:
        """Created by `Client.counter`."""
        self._engines = engines
        self._path = _arguments.path(path)

    def add(self, delta: int = 1) -> int:
        """Add exactly once, and return the sum."""
        return self._engines.run(lambda client: client.counter(self._path).add(delta))

    def get(self) -> int:
        """Return the value, including every addition that was acknowledged to any client before the call."""
        return self._engines.run(lambda client: client.counter(self._path).get())


class Cache:
    """A subtree in memory: `with client.cache("/config") as cache`. A forked child loads it again at its first use."""

    def __init__(self, engines: Engines, path: str) -> None:
        """Created by `Client.cache`."""
        self._engines = engines
        self._path = _arguments.path(path)
        self._caches: PerProcess[grove.Cache] | None = None
        self._is_closed = False

    def open(self) -> Cache:
        """Load the subtree."""
        if self._caches:
            raise RuntimeError("a cache can be opened only once; create a new one")
        self._caches = PerProcess(self._load(), self._load, self._stop)
        return self

    def _load(self) -> grove.Cache:
        engine = self._engines.get()
        return engine.loop.run(engine.client.cache(self._path).open(), grove.Cache._stop)

    def _stop(self, cache: grove.Cache) -> None:
        self._engines.get().loop.soon(cache._stop)

    def close(self) -> None:
        """Stop updating the cache. May be called repeatedly."""
        self._is_closed = True
        if self._caches and (cache := self._caches.peek()):
            self._stop(cache)

    def __enter__(self) -> Cache:
        """Load the subtree."""
        return self.open()

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Stop updating the cache."""
        self.close()

    def _opened(self) -> grove.Cache:
        if not self._caches or self._is_closed:
            raise grove.ClosedError("the cache is not open", "CLOSED")
        return self._caches.get()

    def snapshot(self) -> grove.Snapshot:
        """Return the current state, for several reads that must be consistent with each other."""
        return self._opened().snapshot()

    def get(self, path: str) -> grove.Znode | None:
        """Return a znode by its full path; None when it does not exist."""
        return self._opened().get(path)

    def children(self, path: str) -> list[str]:
        """Return the names of a znode's children, sorted; empty when it does not exist."""
        return self._opened().children(path)

    def changes(self) -> Generator[grove.Snapshot]:
        """Yield the state now, and again after every change; changes in quick succession may be coalesced."""
        return self._engines.iterate(lambda _: self._opened().changes())
