"""Values that the client takes and returns. All are immutable."""

from __future__ import annotations

import enum
from collections.abc import Iterable
from dataclasses import dataclass

from grove.v1 import common_pb2, tree_pb2

_PERMISSIONS = {
    "r": common_pb2.PERMISSION_READ,
    "w": common_pb2.PERMISSION_WRITE,
    "c": common_pb2.PERMISSION_CREATE,
    "d": common_pb2.PERMISSION_DELETE,
    "a": common_pb2.PERMISSION_ADMIN,
}


class Consistency(enum.Enum):
    """How fresh a read must be."""

    SESSION = common_pb2.CONSISTENCY_SESSION
    """Never older than what this client has seen. One member answers alone."""
    LINEARIZABLE = common_pb2.CONSISTENCY_LINEARIZABLE
    """Reflects every write that any client had acknowledged before the read began."""
    STALE = common_pb2.CONSISTENCY_STALE
    """The current state of the member, even without a leader."""


class CreateMode(enum.Enum):
    """Kind, lifetime and naming of a new znode."""

    PERSISTENT = tree_pb2.CREATE_MODE_PERSISTENT
    EPHEMERAL = tree_pb2.CREATE_MODE_EPHEMERAL
    PERSISTENT_SEQUENTIAL = tree_pb2.CREATE_MODE_PERSISTENT_SEQUENTIAL
    EPHEMERAL_SEQUENTIAL = tree_pb2.CREATE_MODE_EPHEMERAL_SEQUENTIAL
    CONTAINER = tree_pb2.CREATE_MODE_CONTAINER


class CreateParents(enum.Enum):
    """How missing ancestors of a new znode are created."""

    NO = tree_pb2.CREATE_PARENTS_NO
    PERSISTENT = tree_pb2.CREATE_PARENTS_PERSISTENT
    CONTAINER = tree_pb2.CREATE_PARENTS_CONTAINER


class Naming(enum.Enum):
    """How a lock or an election names its znodes, which decides whose contenders wait for it.

    Grove's contenders wait for those of all three libraries, whatever this option says.
    """

    GROVE = "grove"
    """`lock-N` and `candidate-N`: the only names that earlier versions of Grove's clients see."""
    CURATOR = "curator"
    """`lock-N`, which InterProcessMutex and LeaderSelector respect, and `latch-N`, which LeaderLatch respects."""
    KAZOO = "kazoo"
    """`grove__lock__N`, which kazoo's Lock and Election respect."""


@dataclass(frozen=True, slots=True)
class Stat:
    """The metadata of a znode; common.proto describes each field."""

    czxid: int
    mzxid: int
    pzxid: int
    ctime_ms: int
    mtime_ms: int
    version: int
    cversion: int
    aversion: int
    ephemeral_owner: int
    data_length: int
    num_children: int

    @staticmethod
    def of(stat: common_pb2.Stat) -> Stat:
        """Convert the message of the protocol."""
        return Stat(*(getattr(stat, name) for name in Stat.__slots__))


@dataclass(frozen=True, slots=True)
class Znode:
    """Data and metadata of a znode. No data and empty data are different values."""

    data: bytes | None
    stat: Stat


@dataclass(frozen=True, slots=True)
class Created:
    """A new znode: its path, with the number where the mode is sequential, and its metadata."""

    path: str
    stat: Stat


@dataclass(frozen=True, slots=True)
class AclEntry:
    """What an identity may do: `permissions` are letters of `rwcda` (read, write, create, delete, admin)."""

    scheme: str
    id: str
    permissions: str = "rwcda"


def frozen(data: bytes | None) -> bytes | None:
    """Return data that the caller can no longer change: a copy of a `bytearray` or another buffer."""
    return data if data is None or isinstance(data, bytes) else bytes(memoryview(data))


def acl_message(entries: Iterable[AclEntry]) -> common_pb2.Acl:
    """Convert an access control list to the message of the protocol."""
    acl = common_pb2.Acl()
    for entry in entries:
        message = acl.entries.add(identity=common_pb2.Identity(scheme=entry.scheme, id=entry.id))
        for letter in entry.permissions:
            if letter not in _PERMISSIONS:
                raise ValueError(f"{letter!r} is no permission; they are r, w, c, d and a")
            message.permissions.append(_PERMISSIONS[letter])
    return acl
