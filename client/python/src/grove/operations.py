"""Operations for `Client.commit`. Their arguments are those of the methods of the same name.

An operation has a copy of its arguments, and can be used any number of times.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from grove import _arguments
from grove._fence import HolderPath, seen
from grove._usage import explained
from grove.model import AclEntry, Created, CreateMode, CreateParents, IfExists, Stat, Znode, acl_message, frozen
from grove.v1 import tree_pb2


@dataclass(frozen=True, slots=True)
class Operation[T]:
    """One operation; created by the functions of this module."""

    name: str
    request: Any
    result: Callable[[Any], T]


@explained
def create(
    path: str,
    data: bytes | None = None,
    *,
    mode: CreateMode = CreateMode.PERSISTENT,
    parents: CreateParents = CreateParents.NO,
    acl: Iterable[AclEntry] | None = None,
    ttl: float | None = None,
    if_exists: IfExists = IfExists.FAIL,
) -> Operation[Created]:
    """Create a znode."""
    request = tree_pb2.CreateRequest(
        path=_arguments.path(path),
        data=frozen(data),
        mode=_arguments.choice("mode", mode, CreateMode),
        create_parents=_arguments.choice("parents", parents, CreateParents),
    )
    if acl is not None:
        request.acl.CopyFrom(acl_message(acl))
    if ttl is not None:
        request.ttl_ms = max(1, round(_arguments.seconds("the TTL", ttl, may_be_infinite=False) * 1000))
    if if_exists is not IfExists.FAIL:
        request.if_exists = _arguments.choice("if_exists", if_exists, IfExists)
    return Operation("create", request, _created)


def _expected(version: int | None, mzxid: int | None) -> dict[str, Any]:
    return {
        "expected_version": _arguments.optional_integer("version", version),
        "expected_mzxid": _arguments.optional_integer("mzxid", mzxid),
    }


def _created(response: tree_pb2.CreateResponse) -> Created:
    has_existed = response.outcome in (tree_pb2.CREATE_OUTCOME_KEPT, tree_pb2.CREATE_OUTCOME_DATA_SET)
    return Created(response.path, Stat.of(response.stat), not has_existed)


@explained
def set(  # noqa: A001
    path: str, data: bytes | None, *, version: int | None = None, mzxid: int | None = None
) -> Operation[Stat]:
    """Set the data of a znode; with `version` or `mzxid`, only if that value matches."""
    request = tree_pb2.SetRequest(path=_arguments.path(path), data=frozen(data), **_expected(version, mzxid))
    return Operation("set", request, lambda response: Stat.of(seen(path, response).stat))


def add(path: str, delta: int) -> Operation[int]:
    """Add to the number in a znode, and return the sum."""
    request = tree_pb2.AddRequest(path=_arguments.path(path), delta=_arguments.integer("delta", delta))
    return Operation("add", request, lambda response: int(seen(path, response).value))


@explained
def delete(path: str, *, version: int | None = None, mzxid: int | None = None) -> Operation[None]:
    """Delete a znode without children."""
    request = tree_pb2.DeleteRequest(path=_arguments.path(path), **_expected(version, mzxid))
    return Operation("delete", request, lambda response: None)


@explained
def delete_tree(path: str, *, version: int | None = None, mzxid: int | None = None, limit: int = 0) -> Operation[int]:
    """Delete a znode with all descendants, and return their number."""
    request = tree_pb2.DeleteTreeRequest(
        path=_arguments.path(path), **_expected(version, mzxid), limit=_arguments.optional_integer("limit", limit)
    )
    return Operation("delete_tree", request, lambda response: int(response.deleted))


@explained
def check(path: str, *, version: int | None = None, mzxid: int | None = None) -> Operation[None]:
    """Make the commit fail if the znode does not exist, or if a given `version` or `mzxid` does not match.

    With `held.znode` and no condition, it also fails if a later holder's znode has the same path.
    """
    if isinstance(path, HolderPath) and version is None and mzxid is None:
        mzxid = path.mzxid
    request = tree_pb2.CheckRequest(path=_arguments.path(path), **_expected(version, mzxid))
    return Operation("check", request, lambda response: None)


def check_not_exists(path: str) -> Operation[None]:
    """Make the commit fail if the znode exists."""
    return Operation(
        "check_not_exists", tree_pb2.CheckNotExistsRequest(path=_arguments.path(path)), lambda response: None
    )


def get(path: str) -> Operation[Znode]:
    """Read a znode, as the operations before this one have left it."""
    return Operation("get", tree_pb2.GetRequest(path=_arguments.path(path)), znode)


def exists(path: str) -> Operation[Stat | None]:
    """Return the metadata of a znode, None if it does not exist."""
    return Operation("exists", tree_pb2.ExistsRequest(path=_arguments.path(path)), stat)


def children(path: str) -> Operation[list[str]]:
    """Return the names of the children, sorted."""
    return Operation(
        "list_children", tree_pb2.ListChildrenRequest(path=_arguments.path(path)), lambda response: list(response.names)
    )


def znode(answer: tree_pb2.GetResponse) -> Znode:
    """Convert the response to `get`."""
    return Znode(answer.data if answer.HasField("data") else None, Stat.of(answer.stat))


def stat(answer: tree_pb2.ExistsResponse) -> Stat | None:
    """Convert the response to `exists`."""
    return Stat.of(answer.stat) if answer.HasField("stat") else None
