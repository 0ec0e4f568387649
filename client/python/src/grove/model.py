"""Values that the client takes and returns. All are immutable."""

import enum
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field

from grove import _arguments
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
    """Never older than what this client has seen. The member serves the read locally."""
    LINEARIZABLE = common_pb2.CONSISTENCY_LINEARIZABLE
    """Reflects every write that was acknowledged to any client before the read began."""
    STALE = common_pb2.CONSISTENCY_STALE
    """The current state of the member, even without a leader."""


class CreateMode(enum.Enum):
    """Kind, lifetime and naming of a new znode."""

    PERSISTENT = tree_pb2.CREATE_MODE_PERSISTENT
    EPHEMERAL = tree_pb2.CREATE_MODE_EPHEMERAL
    PERSISTENT_SEQUENTIAL = tree_pb2.CREATE_MODE_PERSISTENT_SEQUENTIAL
    EPHEMERAL_SEQUENTIAL = tree_pb2.CREATE_MODE_EPHEMERAL_SEQUENTIAL
    CONTAINER = tree_pb2.CREATE_MODE_CONTAINER
    TTL = tree_pb2.CREATE_MODE_TTL
    """Deleted when it has no children and its data was not set for its time to live."""
    TTL_SEQUENTIAL = tree_pb2.CREATE_MODE_TTL_SEQUENTIAL


class IfExists(enum.Enum):
    """What `create` does when the znode exists."""

    FAIL = tree_pb2.IF_EXISTS_FAIL
    KEEP = tree_pb2.IF_EXISTS_KEEP
    SET_DATA = tree_pb2.IF_EXISTS_SET_DATA


class CreateParents(enum.Enum):
    """How missing ancestors of a new znode are created."""

    NO = tree_pb2.CREATE_PARENTS_NO
    PERSISTENT = tree_pb2.CREATE_PARENTS_PERSISTENT
    CONTAINER = tree_pb2.CREATE_PARENTS_CONTAINER


class Naming(enum.Enum):
    """How a lock or an election names its znodes, which determines the libraries that respect it.

    Grove's contenders wait for those of all three libraries, regardless of this option.
    """

    GROVE = "grove"
    """`lock-N` for a lock, and `candidate-N` for an election."""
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
    ttl_ms: int = field(default=0, compare=False)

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
    """A new znode: its path, with the sequence number if the mode is sequential, and its metadata."""

    path: str
    stat: Stat
    is_new: bool = True
    """False when the znode existed and `if_exists` applied."""


@dataclass(frozen=True, slots=True)
class Entry:
    """A znode in a listing or a scan. `data` is also None when it was not requested."""

    path: str
    data: bytes | None
    stat: Stat

    @property
    def name(self) -> str:
        """The last part of the path."""
        return self.path.rpartition("/")[2]

    @staticmethod
    def _of(path: str, node: tree_pb2.Child | tree_pb2.ScannedNode) -> Entry:
        return Entry(path, node.data if node.HasField("data") else None, Stat.of(node.stat))


@dataclass(frozen=True, slots=True)
class Descendants:
    """A znode's descendant count, and the total data size of the znode and its descendants."""

    count: int
    data_bytes: int


@dataclass(frozen=True, slots=True)
class Quota:
    """Limits of a subtree's znode count and data size. Exceeding a soft limit is reported; a hard limit rejects."""

    soft_count: int | None = None
    soft_bytes: int | None = None
    hard_count: int | None = None
    hard_bytes: int | None = None

    def _message(self) -> tree_pb2.Quota:
        limits = {name: _arguments.optional_integer(name, limit) for name, limit in asdict(self).items()}
        return tree_pb2.Quota(**limits)


@dataclass(frozen=True, slots=True)
class QuotaUsage:
    """A quota, and the number of znodes and the bytes of data that count against it."""

    path: str
    quota: Quota
    count: int
    data_bytes: int

    @staticmethod
    def _of(usage: tree_pb2.QuotaUsage) -> QuotaUsage:
        given = {limit.name: value for limit, value in usage.quota.ListFields()}
        return QuotaUsage(usage.path, Quota(*map(given.get, Quota.__slots__)), usage.count, usage.bytes)


@dataclass(frozen=True, slots=True)
class Identity:
    """Who a client is, within a scheme such as `digest` or `ip`."""

    scheme: str
    id: str


@dataclass(frozen=True, slots=True)
class AclEntry:
    """What an identity may do: `permissions` are letters of `rwcda` (read, write, create, delete, admin)."""

    scheme: str
    id: str
    permissions: str = "rwcda"


@dataclass(frozen=True, slots=True)
class Acl:
    """The ACL of a znode, and its metadata."""

    entries: tuple[AclEntry, ...]
    stat: Stat

    @staticmethod
    def _of(response: tree_pb2.GetAclResponse) -> Acl:
        def entry(message: common_pb2.AclEntry) -> AclEntry:
            letters = "".join(letter for letter, value in _PERMISSIONS.items() if value in message.permissions)
            return AclEntry(message.identity.scheme, message.identity.id, letters)

        return Acl(tuple(map(entry, response.acl.entries)), Stat.of(response.stat))


def frozen(data: bytes | None) -> bytes | None:
    """Return data that the caller can no longer change: a copy of a `bytearray` or another buffer."""
    return _arguments.data(data)


def acl_message(entries: Iterable[AclEntry]) -> common_pb2.Acl:
    """Convert an ACL to the message of the protocol."""
    acl = common_pb2.Acl()
    for entry in _arguments.instance("acl", entries, Iterable, "a list of grove.AclEntry"):
        _arguments.instance("each entry of acl", entry, AclEntry, "a grove.AclEntry")
        message = acl.entries.add(identity=common_pb2.Identity(scheme=entry.scheme, id=entry.id))
        for letter in _arguments.instance("permissions", entry.permissions, Iterable, "letters of rwcda"):
            if letter not in _PERMISSIONS:
                raise ValueError(f"{letter!r} is not a permission; use r, w, c, d and a")
            message.permissions.append(_PERMISSIONS[letter])
    return acl
