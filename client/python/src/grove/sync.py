"""The same client without asyncio: `with grove.sync.Client(servers) as client`."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Callable, Coroutine, Generator, Iterable, Sequence
from contextlib import contextmanager
from types import TracebackType
from typing import Any, TypeVar

import grove
from grove.operations import Operation
from grove.v1 import session_pb2

T = TypeVar("T")


class Client:
    """A session whose methods wait for their result. Those of `grove.Client` say what they do. Thread-safe.

    A thread of its own keeps the session alive while the program does something else.
    """

    def __init__(self, servers: str | Sequence[str], **options: Any) -> None:
        """Prepare a client with the options of `grove.Client`; `with` or `open` connects it."""
        self._client = grove.Client(servers, **options)
        self._loop: asyncio.AbstractEventLoop | None = None
        self._thread: threading.Thread | None = None

    def __enter__(self) -> Client:
        """Open the session."""
        return self.open()

    def open(self) -> Client:
        """Open the session."""
        if self._loop:
            raise RuntimeError("a client is opened once")
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, name="grove", daemon=True)
        self._thread.start()
        try:
            self._run(self._client.open())
        except BaseException:
            self.close()
            raise
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Close the session."""
        self.close()

    def close(self) -> None:
        """End the session and the thread. May be called repeatedly."""
        if self._loop and self._thread and not self._loop.is_closed():
            try:
                self._run(self._client.close())
                self._run(self._loop.shutdown_asyncgens())
            finally:
                self._loop.call_soon_threadsafe(self._loop.stop)
                self._thread.join()
                self._loop.close()

    def _run(self, work: Coroutine[Any, Any, T]) -> T:
        if self._loop is None or self._loop.is_closed():
            work.close()
            raise grove.ClosedError("the client is not open", "CLOSED")
        future = asyncio.run_coroutine_threadsafe(work, self._loop)
        try:
            return future.result()
        except BaseException:
            future.cancel()  # Ctrl-C gives up the request, too.
            raise

    @property
    def session_id(self) -> int:
        """The id of the session."""
        return self._client.session_id

    @property
    def is_connected(self) -> bool:
        """Whether a member serves the session now."""
        return self._client.is_connected

    def lease_remaining(self) -> float:
        """Seconds for which the session certainly lives on."""
        return self._client.lease_remaining()

    def create(self, path: str, data: bytes | None = None, **options: Any) -> grove.Created:
        """Create a znode."""
        return self._run(self._client.create(path, data, **options))

    def set(self, path: str, data: bytes | None, *, version: int | None = None) -> grove.Stat:
        """Set the data of a znode."""
        return self._run(self._client.set(path, data, version=version))

    def delete(self, path: str, *, version: int | None = None, mzxid: int | None = None) -> None:
        """Delete a znode without children."""
        self._run(self._client.delete(path, version=version, mzxid=mzxid))

    def delete_tree(self, path: str) -> int:
        """Delete a znode with all descendants."""
        return self._run(self._client.delete_tree(path))

    def commit(self, *commit: Operation[Any]) -> list[Any]:
        """Apply several operations, all or none."""
        return self._run(self._client.commit(*commit))

    def get(
        self, path: str, *, consistency: grove.Consistency = grove.Consistency.SESSION, min_zxid: int = 0
    ) -> grove.Znode:
        """Read a znode."""
        return self._run(self._client.get(path, consistency=consistency, min_zxid=min_zxid))

    def exists(
        self, path: str, *, consistency: grove.Consistency = grove.Consistency.SESSION, min_zxid: int = 0
    ) -> grove.Stat | None:
        """Return the metadata of a znode, or None."""
        return self._run(self._client.exists(path, consistency=consistency, min_zxid=min_zxid))

    def children(
        self, path: str, *, consistency: grove.Consistency = grove.Consistency.SESSION, min_zxid: int = 0
    ) -> list[str]:
        """Return the names of all children."""
        return self._run(self._client.children(path, consistency=consistency, min_zxid=min_zxid))

    def sync(self) -> int:
        """Let the member catch up with all acknowledged writes; returns the zxid of its state."""
        return self._run(self._client.sync())

    def request(self, request: session_pb2.Request) -> session_pb2.Response:
        """Make any request of the protocol."""
        return self._run(self._client.request(request))

    @contextmanager
    def watch(
        self, path: str, *, recursive: bool = False, types: Iterable[grove.ChangeType] = (), with_data: bool = False
    ) -> Generator[Callable[[], grove.Change]]:
        """Register a watch for the body, which calls the result to wait for the next change."""
        watch = self._client.watch(path, recursive=recursive, types=types, with_data=with_data)
        self._run(watch.__aenter__())
        try:
            yield lambda: self._run(watch.next())
        finally:
            self._run(watch.__aexit__(None, None, None))

    @contextmanager
    def lock(self, path: str, *, timeout: float | None = None) -> Generator[grove.Held]:
        """Hold a lock during the body. Look at `held.is_certain`, since `held.lost` can be awaited in asyncio only."""
        lock = self._client.lock(path, timeout=timeout)
        held = self._run(lock.__aenter__())
        try:
            yield held
        finally:
            self._run(lock.__aexit__(None, None, None))

    def election(self, path: str, name: bytes | None = None) -> Election:
        """Return a candidate for the election at this path; `with` waits until it leads."""
        return Election(self, self._client.election(path, name))

    def group(self, path: str) -> Group:
        """Return the group at this path."""
        return Group(self, self._client.group(path))


class Election:
    """One of several candidates leads: `with client.election("/x", b"me") as leadership`."""

    def __init__(self, client: Client, election: grove.Election) -> None:
        """Made by `Client.election`."""
        self._client = client
        self._election = election

    def __enter__(self) -> grove.Held:
        """Wait until this candidate leads."""
        return self._client._run(self._election.__aenter__())

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Resign."""
        self._client._run(self._election.__aexit__(kind, error, trace))

    def leader(self) -> bytes | None:
        """Return the name of the present leader; None when there is no candidate."""
        return self._client._run(self._election.leader())


class Group:
    """Named members, each there as long as its session."""

    def __init__(self, client: Client, group: grove.Group) -> None:
        """Made by `Client.group`."""
        self._client = client
        self._group = group

    def join(self, name: str, data: bytes | None = None) -> None:
        """Join until `leave` or the end of the session. Raises `NodeExistsError` when the name is taken."""
        self._client._run(self._group.join(name, data))

    def leave(self, name: str) -> None:
        """Leave; harmless when there is no such member."""
        self._client._run(self._group.leave(name))

    def members(self) -> list[str]:
        """Return the names of the members, sorted."""
        return self._client._run(self._group.members())

    def changes(self) -> Generator[list[str]]:
        """Yield the members now, and again after every change; several quick ones may lead to one list."""
        changes = self._group.changes()  # The loop closes it, and so its watch, when this generator is gone.

        async def following() -> list[str]:
            return await anext(changes)

        while True:
            yield self._client._run(following())
