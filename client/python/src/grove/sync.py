"""The same client without asyncio: `with grove.sync.Client(servers) as client`."""

import functools
from collections.abc import AsyncGenerator, Awaitable, Callable, Coroutine, Generator, Iterable, Sequence
from pathlib import Path
from types import TracebackType
from typing import Any, Concatenate, TypedDict, Unpack

import grove
from grove import _arguments, _servers
from grove._blocking import Engines
from grove._blocking_locks import Held, Lock, Lost
from grove._blocking_recipes import Cache, Counter, Election, Group, Watch
from grove._usage import with_explained_options

__all__ = ["Cache", "Client", "Counter", "Election", "Group", "Held", "Lock", "Lost", "Watch"]


class _Options(TypedDict, total=False):
    session_timeout: float
    request_timeout: float
    name: str
    tls: grove.Tls | None
    user: str | None
    password: str
    learn_members: bool
    token_file: str | Path | None
    token: Callable[[], str | Awaitable[str]] | None
    root: str | None
    lasting: bool
    trace: Callable[[dict[str, str]], object] | None
    zone: str | None


class _CreateOptions(TypedDict, total=False):
    mode: grove.CreateMode
    parents: grove.CreateParents
    acl: Iterable[grove.AclEntry] | None
    ttl: float | None
    if_exists: grove.IfExists
    keep: bool


def _waiting[T, **P](
    method: Callable[Concatenate[Any, P], Coroutine[Any, Any, T]],
) -> Callable[Concatenate[Client, P], T]:
    @functools.wraps(method)
    def call(self: Client, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return self._engines.run(lambda client: method(client, *args, **kwargs))

    return call


def _iterating[T, **P](
    method: Callable[Concatenate[Any, P], AsyncGenerator[T]],
) -> Callable[Concatenate[Client, P], Generator[T]]:
    @functools.wraps(method)
    def call(self: Client, /, *args: P.args, **kwargs: P.kwargs) -> Generator[T]:
        return self._engines.iterate(lambda client: method(client, *args, **kwargs))

    return call


def _holding[**P](method: Callable[Concatenate[Any, P], grove.Lock]) -> Callable[Concatenate[Client, P], Lock]:
    @functools.wraps(method)
    def call(self: Client, /, *args: P.args, **kwargs: P.kwargs) -> Lock:
        return Lock(self._engines, lambda client: method(client, *args, **kwargs))

    return call


@with_explained_options
class Client:
    """A blocking client. The methods of `grove.Client` document the behavior. Thread-safe.

    A background thread keeps the session alive while the application is busy, even under gevent. In a forked child, the
    client opens a separate session on first use; locks, ephemerals and watches stay with the parent.
    """

    def __init__(self, servers: str | Sequence[str], **options: Unpack[_Options]) -> None:
        """Prepare a client with the options of `grove.Client`; `with` or `open` connects it."""
        addresses = _servers.entries(servers)
        self._engines = Engines(lambda: grove.Client(addresses, **options))

    def __enter__(self) -> Client:
        """Open the session."""
        return self.open()

    def open(self) -> Client:
        """Open the session."""
        self._engines.open()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Close the session."""
        self.close()

    def close(self) -> None:
        """End this process's session and stop its background thread. May be called repeatedly."""
        self._engines.close()

    @property
    def session_id(self) -> int:
        """The id of the session; 0 while the client opens a new one."""
        return self._engines.get().client.session_id

    @property
    def is_connected(self) -> bool:
        """Whether a member serves the session now."""
        return self._engines.get().client.is_connected

    @property
    def state(self) -> grove.State:
        """The state of the connection."""
        return grove.State.CONNECTING if self._engines.is_unopened else self._engines.get().client.state

    def lease_remaining(self) -> float:
        """Seconds for which the session is guaranteed to survive."""
        return self._engines.get().client.lease_remaining()

    def states(self) -> Generator[grove.State]:
        """Yield the state of the connection, now and after every change; CLOSED is the last one."""
        state = None
        try:
            for state in self._engines.iterate(grove.Client.states):
                yield state
        except grove.ClosedError:  # The client's thread exited before this generator was advanced.
            if self.state is not grove.State.CLOSED:
                raise
            if state is not grove.State.CLOSED:
                yield grove.State.CLOSED

    def create(self, path: str, data: bytes | None = None, **options: Unpack[_CreateOptions]) -> grove.Created:
        """Create a znode."""
        return self._engines.run(lambda client: client.create(path, data, **options))

    set = _waiting(grove.Client.set)
    add = _waiting(grove.Client.add)
    delete = _waiting(grove.Client.delete)
    delete_tree = _waiting(grove.Client.delete_tree)
    commit = _waiting(grove.Client.commit)
    get = _waiting(grove.Client.get)
    exists = _waiting(grove.Client.exists)
    children = _waiting(grove.Client.children)
    list_children = _waiting(grove.Client.list_children)
    scan = _iterating(grove.Client.scan)
    read = _waiting(grove.Client.read)
    count_descendants = _waiting(grove.Client.count_descendants)
    ephemerals = _waiting(grove.Client.ephemerals)
    get_acl = _waiting(grove.Client.get_acl)
    set_acl = _waiting(grove.Client.set_acl)
    who_am_i = _waiting(grove.Client.who_am_i)
    set_quota = _waiting(grove.Client.set_quota)
    get_quota = _waiting(grove.Client.get_quota)
    quotas = _waiting(grove.Client.quotas)
    sync = _waiting(grove.Client.sync)
    request = _waiting(grove.Client.request)
    lock = _holding(grove.Client.lock)
    read_lock = _holding(grove.Client.read_lock)
    write_lock = _holding(grove.Client.write_lock)
    semaphore = _holding(grove.Client.semaphore)

    def watch(
        self,
        path: str,
        *,
        recursive: bool = False,
        types: Iterable[grove.ChangeType] = (),
        with_data: bool = False,
        depth: int | None = None,
        from_zxid: int | None = None,
    ) -> Watch:
        """Return the changes of a znode, or of it and its descendants, for `for` or `with`."""
        engine = self._engines.get()
        watch = engine.client.watch(
            path, recursive=recursive, types=types, with_data=with_data, depth=depth, from_zxid=from_zxid
        )
        return Watch(engine, watch)

    def election(self, path: str, name: bytes | None = None, *, naming: grove.Naming = grove.Naming.GROVE) -> Election:
        """Return a candidate for the election at this path; `with` waits until it leads."""
        name = _arguments.data(name, "the name")
        return Election(self._engines, lambda client: client.election(path, name, naming=naming))

    def group(self, path: str) -> Group:
        """Return the group at this path."""
        return Group(self._engines, path)

    def counter(self, path: str) -> Counter:
        """Return the counter at this path."""
        return Counter(self._engines, path)

    def cache(self, path: str) -> Cache:
        """Return a cache of the subtree at this path; `with` or `open` loads it."""
        return Cache(self._engines, path)
