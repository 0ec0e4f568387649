"""What a contender requests, and how its znode encodes that. All of Grove's client libraries use this encoding."""

import enum
import re
from dataclasses import dataclass

from grove import _arguments
from grove.model import CreateParents, Naming

PERMITS_MAX = 1_000
_SLOTS = re.compile(rb"slots=([1-9][0-9]{0,3})( |\Z)")
_SHARED = b"shared"


class Role(enum.Enum):
    """A contender's role. Each value lists its znode's name prefix for each `Naming`, in order."""

    LOCK = ("lock-", "lock-", "grove__lock__")
    READER = ("lock-", "__READ__", "grove__rlock__")
    WRITER = ("lock-", "__WRIT__", "grove__lock__")
    CANDIDATE = ("candidate-", "latch-", "grove__lock__")


@dataclass(frozen=True, slots=True)
class Claim:
    role: Role
    permits: int = 1

    @staticmethod
    def of(prefix: str, data: bytes | None) -> Claim | None:
        """Return the claim of a znode with Grove's own naming; None for other names."""
        if prefix != "lock-":
            return Claim(Role.CANDIDATE) if prefix == "candidate-" else None
        if slots := _SLOTS.match(data or b""):
            return Claim(Role.LOCK, int(slots[1]))
        return Claim(Role.READER if (data or b"").partition(b" ")[0] == _SHARED else Role.LOCK)

    def prefix(self, naming: Naming) -> str:
        value = naming if isinstance(naming, str) else _arguments.choice("naming", naming, Naming)
        return dict(zip(Naming, self.role.value, strict=True))[Naming(value)]

    def data(self, naming: Naming) -> bytes | None:
        if self.role is Role.READER:
            return _SHARED
        if self.role in (Role.LOCK, Role.WRITER) and Naming(naming) is not Naming.GROVE:
            return b"exclusive"  # Curator fails on a contender without data.
        return b"slots=%d" % self.permits if self.permits > 1 else None

    @staticmethod
    def parents(naming: Naming) -> CreateParents:
        """Return how a missing path is created. A kazoo lock creates its path only once, and fails if it is deleted."""
        return CreateParents.PERSISTENT if Naming(naming) is Naming.KAZOO else CreateParents.CONTAINER

    @property
    def kind(self) -> str:
        """The recipe, worded for error messages. A path serves one kind."""
        if self.role is Role.CANDIDATE:
            return "an election"
        return f"a semaphore with {self.permits} permits" if self.permits > 1 else "a lock"
