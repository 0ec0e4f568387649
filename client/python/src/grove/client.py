"""The client of an ensemble."""

from __future__ import annotations

import asyncio
import base64
import contextlib
import copy
from collections.abc import Callable, Coroutine, Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from types import TracebackType
from typing import Any, TypeVar

import grpc

from grove import errors, operations
from grove._members import Members, is_address
from grove._session import Session
from grove._stream import Stream
from grove._watches import ChangeType, Watch
from grove._window import Pending
from grove.model import AclEntry, Consistency, Created, CreateMode, CreateParents, Naming, Stat, Znode
from grove.operations import Operation
from grove.recipes import Election, Group, Lock
from grove.v1 import common_pb2, session_pb2, tree_pb2, watch_pb2

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Tls:
    """Secures the connections, with files in PEM format, which are read again for each connection.

    `ca` has the certificates of the authorities that sign those of members. `certificate` and `key` are the client's
    own, if the ensemble asks for one.
    """

    ca: str | Path
    certificate: str | Path | None = None
    key: str | Path | None = None

    def __post_init__(self) -> None:
        """Refuse a certificate without a key, and a missing file."""
        if (self.certificate is None) != (self.key is None):
            raise ValueError("a client's certificate and its key are given together or not at all")
        self.credentials()

    def credentials(self) -> grpc.ChannelCredentials:
        """Read the files."""
        own = [Path(file).read_bytes() if file else None for file in (self.key, self.certificate)]
        return grpc.ssl_channel_credentials(Path(self.ca).read_bytes(), *own)


class Client:
    """A session with an ensemble, and all that can be done in it.

    Requests take effect in the order of the calls, also when many are awaited at once. A write is applied exactly once,
    whatever breaks between; reads never go back in time. A call waits at most `request_timeout` seconds, while the
    client moves from member to member; cancelling it gives up the answer, not a write that was already sent.

    Use it with `async with`, in one event loop. Not thread-safe.
    """

    def __init__(
        self,
        servers: str | Sequence[str],
        *,
        session_timeout: float = 10.0,
        request_timeout: float = 30.0,
        name: str = "python",
        tls: Tls | None = None,
        user: str | None = None,
        password: str = "",
        learn_members: bool = True,
    ) -> None:
        """Prepare a client; `async with` or `open` connects it.

        `servers` are the members, `host:port`, as a list or separated by commas. The session ends `session_timeout`
        seconds after the client has disappeared. `user` and `password` prove an identity of scheme `digest`. With
        `learn_members`, the client also tries the addresses that the ensemble names for its members.
        """
        addresses = [a.strip() for a in (servers.split(",") if isinstance(servers, str) else servers)]
        for address in addresses:
            if not is_address(address):
                raise ValueError(f"{address!r} is no address of a member, host:port")
        if not addresses:
            raise ValueError("at least one member is needed")
        if not (session_timeout > 0 and request_timeout > 0):
            raise ValueError("timeouts are positive numbers of seconds")
        self._addresses = list(dict.fromkeys(addresses))
        self._learn_members = learn_members
        self._session_timeout = session_timeout
        self._request_timeout: float | None = request_timeout
        self._name = name
        self._tls = tls
        self._credentials = tls.credentials() if tls else None
        self._metadata: tuple[tuple[str, str], ...] = ()
        if user is not None:
            proof = base64.b64encode(f"{user}:{password}".encode()).decode()
            self._metadata = (("authorization", f"Basic {proof}"),)
        self._session: Session | None = None
        self._background: set[asyncio.Task[None]] = set()

    async def open(self) -> Client:
        """Open the session. Raises `RequestTimeoutError` when no member does it in time."""
        if self._session:
            raise RuntimeError("a client is opened once")
        members = Members(self._addresses, self._learn_members)
        self._session = session = Session(members, self._dial, self._name, self._session_timeout)
        try:
            async with asyncio.timeout(self._request_timeout):
                await asyncio.shield(session.opened)
        except BaseException as failure:
            problem = session.problem
            await self.close()
            if isinstance(failure, TimeoutError):
                raise errors.RequestTimeoutError(f"no session in time: {problem}", "REQUEST_TIMEOUT") from None
            raise
        return self

    async def close(self) -> None:
        """End the session, and with it its ephemerals. Requests that were made before are still answered.

        Without a member it tries to reach one, for at most the session's timeout and `request_timeout`; then it logs a
        warning and leaves the session to expire. No task or connection is left. May be called repeatedly.
        """
        if self._session:
            limit = self._session.lease.timeout
            try:
                await self._session.close(min(limit, (self._request_timeout or limit) * 0.9))
            finally:
                for task in self._background:
                    task.cancel()
            if self._background:
                await asyncio.wait(self._background)

    async def __aenter__(self) -> Client:
        """Open the session."""
        return await self.open()

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Close the session."""
        await self.close()

    def _dial(self, member: str) -> Stream:
        if self._tls:
            with contextlib.suppress(OSError):  # A file that is being renewed: the last ones still apply.
                self._credentials = self._tls.credentials()
        return Stream(member, self._credentials, self._metadata)

    def _opened(self) -> Session:
        if self._session is None:
            raise errors.ClosedError("the client is not open: use `async with` or `await client.open()`", "CLOSED")
        return self._session

    @property
    def session_id(self) -> int:
        """The id of the session, as in `Stat.ephemeral_owner`."""
        return self._opened().id

    @property
    def is_connected(self) -> bool:
        """Whether a member serves the session now."""
        return self._opened().is_connected

    def lease_remaining(self) -> float:
        """Seconds for which the session, its ephemerals and locks certainly live on; 0 when nothing is certain."""
        return self._opened().lease.remaining()

    async def create(
        self,
        path: str,
        data: bytes | None = None,
        *,
        mode: CreateMode = CreateMode.PERSISTENT,
        parents: CreateParents = CreateParents.NO,
        acl: Iterable[AclEntry] | None = None,
    ) -> Created:
        """Create a znode. Raises `NodeExistsError`, or `NoNodeError` when the parent is missing."""
        return await self._write(operations.create(path, data, mode=mode, parents=parents, acl=acl))

    async def set(self, path: str, data: bytes | None, *, version: int | None = None) -> Stat:
        """Set the data of a znode. With `version`, raises `BadVersionError` when it has another one."""
        return await self._write(operations.set(path, data, version=version))

    async def delete(self, path: str, *, version: int | None = None, mzxid: int | None = None) -> None:
        """Delete a znode without children, with a condition only in this version or last set at this zxid."""
        await self._write(operations.delete(path, version=version, mzxid=mzxid))

    async def delete_tree(self, path: str) -> int:
        """Delete a znode with all descendants, in one step; returns how many."""
        return await self._write(operations.delete_tree(path))

    async def commit(self, *commit: Operation[Any]) -> list[Any]:
        """Apply several `operations`, all or none; returns the result of each.

        The error is that of the operation that failed; its index is in `metadata["failed_operation"]`.
        """
        request = tree_pb2.CommitRequest()
        for operation in commit:
            getattr(request.operations.add(), operation.name).CopyFrom(operation.request)
        response = await self._request(session_pb2.Request(commit=request))
        results = zip(commit, response.commit.results, strict=True)
        return [operation.result(getattr(result, operation.name)) for operation, result in results]

    async def get(self, path: str, *, consistency: Consistency = Consistency.SESSION, min_zxid: int = 0) -> Znode:
        """Read a znode, in a state that is at least that of `min_zxid`."""
        request = tree_pb2.GetRequest(path=path, read=_read(consistency, min_zxid))
        return operations.znode((await self._request(session_pb2.Request(get=request))).get)

    async def exists(
        self, path: str, *, consistency: Consistency = Consistency.SESSION, min_zxid: int = 0
    ) -> Stat | None:
        """Return the metadata of a znode, or None when it does not exist."""
        request = tree_pb2.ExistsRequest(path=path, read=_read(consistency, min_zxid))
        return operations.stat((await self._request(session_pb2.Request(exists=request))).exists)

    async def children(
        self, path: str, *, consistency: Consistency = Consistency.SESSION, min_zxid: int = 0
    ) -> list[str]:
        """Return the names of all children, sorted, from one state."""
        return await self._all_children(tree_pb2.ListChildrenRequest(path=path, read=_read(consistency, min_zxid)))

    async def _all_children(self, request: tree_pb2.ListChildrenRequest) -> list[str]:
        names: list[str] = []
        while True:
            page = (await self._request(session_pb2.Request(list_children=request))).list_children
            names.extend(page.names)
            if not page.next_page_token:
                return names
            request.page_token = page.next_page_token

    async def sync(self) -> int:
        """Let the member catch up with all acknowledged writes; returns the zxid of its state."""
        return (await self._request(session_pb2.Request(sync=tree_pb2.SyncRequest()))).zxid

    async def request(self, request: session_pb2.Request) -> session_pb2.Response:
        """Make any request of the protocol, for what has no method here, such as quotas; see `session.proto`.

        The client numbers it, and sends it again where needed, like its own. Watches are for `watch`.
        """
        if request.WhichOneof("operation") in (None, "add_watch", "remove_watch", "authenticate"):
            raise ValueError("this is no request for an operation on znodes")
        own = session_pb2.Request()
        own.CopyFrom(request)  # It may be sent again after the caller has changed it.
        own.xid = own.write_number = 0  # With the numbers of an earlier write, it would get that write's answer.
        return await self._request(own)

    def watch(
        self, path: str, *, recursive: bool = False, types: Iterable[ChangeType] = (), with_data: bool = False
    ) -> Watch:
        """Return the changes of a znode, or of it and all descendants, for `async for` or `async with`.

        The znode need not exist. After a reconnect the missed changes follow; where they are no longer known, a change
        of type RESYNC says so. `types` selects some types of changes.
        """
        mode = watch_pb2.WATCH_MODE_PERSISTENT_RECURSIVE if recursive else watch_pb2.WATCH_MODE_PERSISTENT
        selected = watch_pb2.WatchFilter(types=[kind.value for kind in types], with_data=with_data)
        request = watch_pb2.AddWatchRequest(path=path, mode=mode, filter=selected)
        return Watch(self._opened().watches, request, self._request_timeout)

    def lock(self, path: str, *, timeout: float | None = None, naming: Naming = Naming.GROVE) -> Lock:
        """Return a lock at this path, for `async with`, which takes at most `timeout` seconds to get it.

        With a timeout of 0 it takes a free lock and waits for no holder; its requests have `request_timeout`.
        """
        return Lock(self, path, timeout=timeout, naming=naming)

    def election(self, path: str, name: bytes | None = None, *, naming: Naming = Naming.GROVE) -> Election:
        """Return a candidate for the election at this path; `async with` waits until it leads."""
        return Election(self, path, data=name, naming=naming)

    def group(self, path: str) -> Group:
        """Return the group at this path."""
        return Group(self, path)

    def _patient(self) -> Client:
        """Return the same client, whose requests wait as long as the session lives."""
        patient = copy.copy(self)
        patient._request_timeout = None
        return patient

    def _in_background(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Run something that no caller waits for, until the client is closed."""
        task = asyncio.create_task(work, name="grove-background")
        self._background.add(task)
        task.add_done_callback(self._background.discard)
        return task

    async def _write(self, operation: Operation[T], undo: Callable[[T], None] | None = None) -> T:
        """Apply one write. If the caller gives up, `undo` receives the result when it arrives."""

        def result(response: session_pb2.Response) -> T:
            return operation.result(getattr(response, operation.name))

        request = session_pb2.Request()
        getattr(request, operation.name).CopyFrom(operation.request)
        return result(await self._request(request, undo and (lambda late: undo(result(late)))))

    async def _request(
        self, request: session_pb2.Request, late: Callable[[session_pb2.Response], None] | None = None
    ) -> session_pb2.Response:
        session = self._opened()
        pending = Pending(request, late=late)
        session.send(pending)
        try:
            async with asyncio.timeout(self._request_timeout):
                response = await pending.answer
        except asyncio.CancelledError:
            pending.abandon()
            raise
        except TimeoutError:
            detail = "" if session.is_connected else f": {session.problem}"
            text = f"no answer within {self._request_timeout} s{detail}"
            if request.write_number:
                raise errors.OutcomeUnknownError(text, "OUTCOME_UNKNOWN") from None
            raise errors.RequestTimeoutError(text, "REQUEST_TIMEOUT") from None
        if response.HasField("error"):
            raise errors.of_answer(response.error)
        return response


def _read(consistency: Consistency, min_zxid: int) -> common_pb2.ReadOptions:
    return common_pb2.ReadOptions(consistency=consistency.value, min_zxid=min_zxid)
