"""The calls on znodes."""

from collections.abc import AsyncGenerator, Iterable
from typing import Any

from grove import _arguments, errors, operations
from grove._requests import Requests
from grove._usage import with_explained_options
from grove._watches import ChangeType, Watch
from grove.model import (
    Acl,
    AclEntry,
    Consistency,
    Created,
    CreateMode,
    CreateParents,
    Descendants,
    Entry,
    Identity,
    IfExists,
    Quota,
    QuotaUsage,
    Stat,
    Znode,
    acl_message,
)
from grove.operations import Operation
from grove.v1 import common_pb2, session_pb2, tree_pb2, watch_pb2

_FILTERS = {
    None: tree_pb2.CHILD_FILTER_ALL,
    True: tree_pb2.CHILD_FILTER_EPHEMERAL,
    False: tree_pb2.CHILD_FILTER_PERSISTENT,
}
_PAGE_MAX = 10_000


@with_explained_options
class Calls(Requests):
    """The znode operations on which recipes are built. `Client` opens the session and adds the recipes."""

    @property
    def session_id(self) -> int:
        """The id of the session, as in `Stat.ephemeral_owner`; 0 while a lasting client is between two sessions."""
        return self._opened().id

    @property
    def is_connected(self) -> bool:
        """Whether a member serves the session now."""
        return self._opened().is_connected

    def lease_remaining(self) -> float:
        """Seconds for which the session, its ephemerals and locks are guaranteed to survive; 0 without a guarantee."""
        return self._opened().lease.remaining()

    async def create(
        self,
        path: str,
        data: bytes | None = None,
        *,
        mode: CreateMode = CreateMode.PERSISTENT,
        parents: CreateParents = CreateParents.NO,
        acl: Iterable[AclEntry] | None = None,
        ttl: float | None = None,
        if_exists: IfExists = IfExists.FAIL,
        keep: bool = False,
    ) -> Created:
        """Create a znode. Raises `NodeExistsError`, or `NoNodeError` when the parent is missing.

        `ttl` is the time to live in seconds, for the modes that have one. With `keep`, a lasting client recreates the
        ephemeral in each new session, until it deletes the znode itself.
        """
        operation = operations.create(path, data, mode=mode, parents=parents, acl=acl, ttl=ttl, if_exists=if_exists)
        if not _arguments.flag("keep", keep):
            return await self._apply(operation)
        kept = self._linked().kept
        if not kept or mode is not CreateMode.EPHEMERAL or if_exists is not IfExists.FAIL:
            raise ValueError("keep needs a client with lasting=True, CreateMode.EPHEMERAL, and no if_exists")
        with kept.creating(operation.request) as observer:
            return await self._apply(operation, observer=observer)

    async def set(self, path: str, data: bytes | None, *, version: int | None = None, mzxid: int | None = None) -> Stat:
        """Set the data of a znode. Raises `BadVersionError` if a given `version` or `mzxid` does not match."""
        return await self._apply(operations.set(path, data, version=version, mzxid=mzxid))

    async def add(self, path: str, delta: int) -> int:
        """Add to the number in a znode, and return the sum."""
        return await self._apply(operations.add(path, delta))

    async def delete(self, path: str, *, version: int | None = None, mzxid: int | None = None) -> None:
        """Delete a znode without children. Raises `BadVersionError` if a given `version` or `mzxid` does not match."""
        await self._apply(operations.delete(path, version=version, mzxid=mzxid))

    async def delete_tree(
        self, path: str, *, version: int | None = None, mzxid: int | None = None, limit: int = 0
    ) -> int:
        """Delete a subtree atomically, and return its znode count. A subtree with more than `limit` is rejected."""
        return await self._apply(operations.delete_tree(path, version=version, mzxid=mzxid, limit=limit))

    async def commit(self, *commit: Operation[Any]) -> list[Any]:
        """Apply several `operations` atomically; returns the result of each.

        The error is that of the operation that failed; its index is in `metadata["failed_operation"]`.
        """
        request = tree_pb2.CommitRequest()
        for operation in map(_operation, commit):
            getattr(request.operations.add(), operation.name).CopyFrom(operation.request)
        response = await self._request(session_pb2.Request(commit=request))
        results = zip(commit, response.commit.results, strict=True)
        return [operation.result(getattr(result, operation.name)) for operation, result in results]

    async def get(
        self,
        path: str,
        *,
        consistency: Consistency = Consistency.SESSION,
        min_zxid: int = 0,
        at_zxid: int | None = None,
    ) -> Znode:
        """Read a znode, in a state at least as recent as `min_zxid`, or in the historical state at `at_zxid`."""
        request = tree_pb2.GetRequest(path=_arguments.path(path), read=_read(consistency, min_zxid, at_zxid))
        return operations.znode((await self._request(session_pb2.Request(get=request))).get)

    async def exists(
        self,
        path: str,
        *,
        consistency: Consistency = Consistency.SESSION,
        min_zxid: int = 0,
        at_zxid: int | None = None,
    ) -> Stat | None:
        """Return the metadata of a znode, or None when it does not exist."""
        request = tree_pb2.ExistsRequest(path=_arguments.path(path), read=_read(consistency, min_zxid, at_zxid))
        return operations.stat((await self._request(session_pb2.Request(exists=request))).exists)

    async def children(
        self,
        path: str,
        *,
        consistency: Consistency = Consistency.SESSION,
        min_zxid: int = 0,
        at_zxid: int | None = None,
    ) -> list[str]:
        """Return the names of all children, sorted, as of one zxid."""
        request = tree_pb2.ListChildrenRequest(path=_arguments.path(path), read=_read(consistency, min_zxid, at_zxid))
        return await self._all_children(request)

    async def _all_children(self, request: tree_pb2.ListChildrenRequest) -> list[str]:
        return [name async for page in self._pages("list_children", request) for name in page.list_children.names]

    async def list_children(
        self,
        path: str,
        *,
        with_data: bool = False,
        after: str = "",
        before: str = "",
        descending: bool = False,
        ephemeral: bool | None = None,
        limit: int | None = None,
        consistency: Consistency = Consistency.SESSION,
        min_zxid: int = 0,
        at_zxid: int | None = None,
    ) -> list[Entry]:
        """Return children with their metadata, sorted by name, as of one zxid.

        `after` and `before` are bounds of the names. `ephemeral` selects only the ephemerals, or, if False, only the
        other children.
        """
        if limit is not None and _arguments.integer("limit", limit) < 1:
            raise ValueError("the limit must be at least 1")
        request = tree_pb2.ListChildrenRequest(
            path=_arguments.path(path),
            with_stat=True,
            with_data=_arguments.flag("with_data", with_data),
            after=_arguments.instance("after", after, str | None, "a str"),
            before=_arguments.instance("before", before, str | None, "a str"),
            order=tree_pb2.CHILD_ORDER_DESCENDING
            if _arguments.flag("descending", descending)
            else tree_pb2.CHILD_ORDER_ASCENDING,
            filter=_FILTERS[None if ephemeral is None else _arguments.flag("ephemeral", ephemeral)],
            page_size=min(limit or 0, _PAGE_MAX),
            read=_read(consistency, min_zxid, at_zxid),
        )
        entries: list[Entry] = []
        async for page in self._pages("list_children", request):
            entries += (Entry._of(f"{path.rstrip('/')}/{child.name}", child) for child in page.list_children.children)
            if limit and len(entries) >= limit:
                break
        return entries[:limit]

    async def scan(
        self,
        path: str,
        *,
        with_data: bool = False,
        depth: int | None = None,
        consistency: Consistency = Consistency.SESSION,
        min_zxid: int = 0,
        at_zxid: int | None = None,
    ) -> AsyncGenerator[Entry]:
        """Yield a znode and its descendants down to `depth` levels, as of one zxid: a parent before its children."""
        read = _read(consistency, min_zxid, at_zxid)
        request = tree_pb2.ScanRequest(
            path=_arguments.path(path),
            depth=_arguments.optional_integer("depth", depth),
            with_data=_arguments.flag("with_data", with_data),
            read=read,
        )
        async for page in self._pages("scan", request):
            for node in page.scan.nodes:
                yield Entry._of(node.path, node)

    async def read(
        self,
        *reads: Operation[Any],
        consistency: Consistency = Consistency.SESSION,
        min_zxid: int = 0,
        at_zxid: int | None = None,
    ) -> list[Any]:
        """Run several `get` and `exists` `operations` at one zxid; returns the result or the error of each."""
        request = tree_pb2.BatchReadRequest(read=_read(consistency, min_zxid, at_zxid))
        for operation in map(_operation, reads):
            if operation.name not in ("get", "exists"):
                raise ValueError(f"{operation.name} is allowed only in a commit; read accepts get and exists")
            getattr(request.operations.add(), operation.name).CopyFrom(operation.request)
        results = (await self._request(session_pb2.Request(batch_read=request))).batch_read.results
        return [
            errors.of_answer(result.error) if result.HasField("error") else read.result(getattr(result, read.name))
            for read, result in zip(reads, results, strict=True)
        ]

    async def count_descendants(
        self, path: str, *, consistency: Consistency = Consistency.SESSION, min_zxid: int = 0
    ) -> Descendants:
        """Return a znode's descendant count, and the total data size of the znode and its descendants."""
        request = tree_pb2.CountDescendantsRequest(path=_arguments.path(path), read=_read(consistency, min_zxid))
        response = (await self._request(session_pb2.Request(count_descendants=request))).count_descendants
        return Descendants(response.descendants, response.data_bytes)

    async def ephemerals(self, path: str = "/") -> list[str]:
        """Return the paths of this session's ephemerals at and below a path, sorted."""
        pages = self._pages("list_ephemerals", tree_pb2.ListEphemeralsRequest(path=_arguments.path(path)))
        return [found async for page in pages for found in page.list_ephemerals.paths]

    async def get_acl(self, path: str) -> Acl:
        """Read the ACL of a znode."""
        return Acl._of(
            (
                await self._request(session_pb2.Request(get_acl=tree_pb2.GetAclRequest(path=_arguments.path(path))))
            ).get_acl
        )

    async def set_acl(self, path: str, acl: Iterable[AclEntry], *, aversion: int | None = None) -> Stat:
        """Set the ACL of a znode. Raises `BadVersionError` if a given `aversion` does not match."""
        request = tree_pb2.SetAclRequest(
            path=_arguments.path(path),
            acl=acl_message(acl),
            expected_aversion=_arguments.optional_integer("aversion", aversion),
        )
        return Stat.of((await self._request(session_pb2.Request(set_acl=request))).set_acl.stat)

    async def who_am_i(self) -> list[Identity]:
        """Return this client's authenticated identities, and its address."""
        response = (await self._request(session_pb2.Request(who_am_i=session_pb2.WhoAmIRequest()))).who_am_i
        return [Identity(identity.scheme, identity.id) for identity in response.identities]

    async def set_quota(self, path: str, quota: Quota | None) -> None:
        """Set the quota of a path, which need not exist; None removes it."""
        _arguments.instance("quota", quota, Quota | None, "a grove.Quota or None")
        request = tree_pb2.SetQuotaRequest(path=_arguments.path(path), quota=quota._message() if quota else None)
        await self._request(session_pb2.Request(set_quota=request))

    async def get_quota(self, path: str) -> QuotaUsage:
        """Read a quota and its usage. Raises `NoNodeError` when the path has no quota."""
        response = await self._request(
            session_pb2.Request(get_quota=tree_pb2.GetQuotaRequest(path=_arguments.path(path)))
        )
        return QuotaUsage._of(response.get_quota.usage)

    async def quotas(self, path: str = "/") -> list[QuotaUsage]:
        """Return the quotas at and below a path, sorted."""
        pages = self._pages("list_quotas", tree_pb2.ListQuotasRequest(path=_arguments.path(path)))
        return [QuotaUsage._of(usage) async for page in pages for usage in page.list_quotas.quotas]

    async def sync(self) -> int:
        """Make the member catch up with all acknowledged writes; returns the zxid of its state."""
        return (await self._request(session_pb2.Request(sync=tree_pb2.SyncRequest()))).zxid

    async def request(self, request: session_pb2.Request) -> session_pb2.Response:
        """Make any request of the protocol; see `session.proto`.

        The client numbers and resends it like any other request. For watches, use `watch`.
        """
        _arguments.instance("request", request, session_pb2.Request, "a grove.v1.session_pb2.Request")
        if request.WhichOneof("operation") in (None, "add_watch", "remove_watch", "authenticate"):
            raise ValueError("the request is not a znode operation")
        own = session_pb2.Request()
        own.CopyFrom(request)  # Copied, because the caller may modify the request before it is resent.
        own.xid = own.write_number = 0  # Reused numbers would return an earlier write's response.
        return await self._request(own)

    def watch(
        self,
        path: str,
        *,
        recursive: bool = False,
        types: Iterable[ChangeType] = (),
        with_data: bool = False,
        depth: int | None = None,
        from_zxid: int | None = None,
    ) -> Watch:
        """Return the changes of a znode, or of it and its descendants down to `depth`, for `async for` or `async with`.

        The znode need not exist. Missed changes are delivered after a reconnect. With `from_zxid`, the watch starts
        with the changes after that zxid. A RESYNC replaces changes that the member no longer has. `types` selects types
        of changes.
        """
        recursive = _arguments.flag("recursive", recursive)
        types = _arguments.instance("types", types, Iterable, "a list of grove.ChangeType")
        from_zxid = _arguments.optional_integer("from_zxid", from_zxid)
        mode = watch_pb2.WATCH_MODE_PERSISTENT_RECURSIVE if recursive else watch_pb2.WATCH_MODE_PERSISTENT
        selected = watch_pb2.WatchFilter(
            types=[_arguments.choice("each of types", kind, ChangeType) for kind in types],
            with_data=_arguments.flag("with_data", with_data),
            depth=_arguments.optional_integer("depth", depth),
        )
        request = watch_pb2.AddWatchRequest(path=_arguments.path(path), mode=mode, filter=selected, from_zxid=from_zxid)
        watch = Watch(self._linked().watches, request, self._request_timeout)
        watch._is_of_session = self._only_session is not None
        if self._only_session and self._only_session.end:
            watch._end(self._only_session.end)
        return watch


def _operation(value: Operation[Any]) -> Operation[Any]:
    return _arguments.instance("each argument", value, Operation, "an operation from grove.operations")


def _read(consistency: Consistency, min_zxid: int, at_zxid: int | None = None) -> common_pb2.ReadOptions:
    return common_pb2.ReadOptions(
        consistency=_arguments.choice("consistency", consistency, Consistency),
        min_zxid=_arguments.optional_integer("min_zxid", min_zxid),
        at_zxid=_arguments.optional_integer("at_zxid", at_zxid),
    )
