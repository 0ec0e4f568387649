"""The same client without asyncio: `with grove.sync.Client(servers) as client`."""

from __future__ import annotations

import copy
from collections.abc import Callable, Coroutine, Generator, Iterable, Sequence
from contextlib import contextmanager, nullcontext
from types import TracebackType
from typing import Any, TypeVar

import grove
from grove._held import Loss
from grove._loop import Loop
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
        self._loop: Loop | None = None

    def __enter__(self) -> Client:
        """Open the session."""
        return self.open()

    def open(self) -> Client:
        """Open the session."""
        if self._loop:
            raise RuntimeError("a client is opened once")
        self._loop = Loop()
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
        if self._loop and not self._loop.is_closed:
            try:
                self._run(self._client.close())
            finally:
                self._loop.close()

    def _run(self, work: Coroutine[Any, Any, T], undo: Callable[[T], None] | None = None) -> T:
        if self._loop is None:
            work.close()
            raise grove.ClosedError("the client is not open", "CLOSED")
        return self._loop.run(work, undo)

    def _soon(self, action: Callable[[], object]) -> None:
        if self._loop:
            self._loop.soon(action)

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

    def watch(
        self, path: str, *, recursive: bool = False, types: Iterable[grove.ChangeType] = (), with_data: bool = False
    ) -> Watch:
        """Return the changes of a znode, or of it and all descendants, for `for` or `with`."""
        return Watch(self, self._client.watch(path, recursive=recursive, types=types, with_data=with_data))

    @contextmanager
    def lock(
        self, path: str, *, timeout: float | None = None, naming: grove.Naming = grove.Naming.GROVE
    ) -> Generator[Held]:
        """Hold a lock during the body. An exception of a signal handler, such as Ctrl-C, leaves no znode behind."""
        attempt = _Attempt(self, self._client.lock(path, timeout=timeout, naming=naming))
        try:
            yield attempt.acquire()
        finally:
            attempt.release()

    def election(self, path: str, name: bytes | None = None, *, naming: grove.Naming = grove.Naming.GROVE) -> Election:
        """Return a candidate for the election at this path; `with` waits until it leads."""
        return Election(self, self._client.election(path, name, naming=naming))

    def group(self, path: str) -> Group:
        """Return the group at this path."""
        return Group(self, self._client.group(path))


class Watch:
    """The changes of a znode, or of a whole subtree: `for change in watch`.

    The loop registers the watch when it begins, and removes it when it ends. With `with` the watch is registered before
    the body, which can then read the state first, without missing a change.
    """

    def __init__(self, client: Client, watch: grove.Watch) -> None:
        """Made by `Client.watch`."""
        self._client = client
        self._watch = watch
        self._is_entered = False

    def __enter__(self) -> Watch:
        """Register the watch."""
        self._client._run(self._watch.__aenter__(), grove.Watch._remove)
        self._is_entered = True
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Remove the watch."""
        self._client._soon(self._watch._remove)

    def __iter__(self) -> Generator[grove.Change]:
        """Yield the changes until the session ends, which raises its error."""
        with nullcontext() if self._is_entered else self:
            while True:
                yield self.next()

    def next(self) -> grove.Change:
        """Wait for the next change of a registered watch."""
        return self._client._run(self._watch.next(), self._watch._put_back)

    def __call__(self) -> grove.Change:
        """Wait for the next change."""
        return self.next()


class Lost:
    """The loss of a lock, with the methods of a `threading.Event`."""

    def __init__(self, loss: Loss) -> None:
        """Made by `Held`."""
        self._loss = loss

    def is_set(self) -> bool:
        """Whether the lock is lost or released."""
        return self._loss.is_set()

    def wait(self, timeout: float | None = None) -> bool:
        """Wait until the lock is lost or released, at most `timeout` seconds; returns whether it is."""
        return self._loss.wait_in_thread(timeout)


class Held(grove.Held):
    """A lock that is held, or a leadership."""

    @property
    def lost(self) -> Lost:  # type: ignore[override]
        """Set when the lease has run out, the znode is gone, or the lock is released. The lock does not come back."""
        return Lost(self._loss)


class _Attempt:
    """One acquisition. `release` is right at whatever place an exception has interrupted `acquire`."""

    def __init__(self, client: Client, lock: grove.Lock) -> None:
        self._client = client
        self._lock = lock
        self._loss: Loss | None = None

    def acquire(self) -> Held:
        held = self._client._run(self._lock.__aenter__())
        self._loss = held._loss
        return Held(held.znode, held.fencing_token, held._loss)

    def release(self) -> None:
        if self._loss:
            self._loss.is_released = True  # The caller knows it before the loop does.
        try:
            self._client._soon(self._lock._release)
        except BaseException:
            self._client._soon(self._lock._release)
            raise


class Election:
    """One of several candidates leads: `with client.election("/x", b"me") as leadership`."""

    def __init__(self, client: Client, election: grove.Election) -> None:
        """Made by `Client.election`."""
        self._client = client
        self._election = election
        self._leading: _Attempt | None = None

    def __enter__(self) -> Held:
        """Wait until this candidate leads."""
        if self._leading:
            raise RuntimeError("this candidate leads already; ask the client for another one")
        attempt = _Attempt(self._client, copy.copy(self._election))
        try:
            leadership = attempt.acquire()
        except BaseException:
            attempt.release()
            raise
        self._leading = attempt
        return leadership

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Resign."""
        attempt, self._leading = self._leading, None
        if attempt:
            attempt.release()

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
