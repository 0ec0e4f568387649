"""Client of Grove, a replicated coordination service, for asyncio."""

from grove import operations
from grove._held import Held
from grove._watches import Change, ChangeType, Watch
from grove.client import Client, Tls
from grove.errors import (
    AuthFailedError,
    BadArgumentsError,
    BadVersionError,
    ClosedError,
    GroveError,
    IssuerUnavailableError,
    NoAuthError,
    NodeExistsError,
    NoNodeError,
    NotEmptyError,
    OutcomeUnknownError,
    OverloadedError,
    QuotaExceededError,
    RequestTimeoutError,
    SessionExpiredError,
    TlsError,
    TokenExpiredError,
    TooLargeError,
    UpgradeNotFinishedError,
)
from grove.model import AclEntry, Consistency, Created, CreateMode, CreateParents, Naming, Stat, Znode
from grove.recipes import Election, Group, Lock

__all__ = [
    "AclEntry",
    "AuthFailedError",
    "BadArgumentsError",
    "BadVersionError",
    "Change",
    "ChangeType",
    "Client",
    "ClosedError",
    "Consistency",
    "CreateMode",
    "CreateParents",
    "Created",
    "Election",
    "Group",
    "GroveError",
    "Held",
    "IssuerUnavailableError",
    "Lock",
    "Naming",
    "NoAuthError",
    "NoNodeError",
    "NodeExistsError",
    "NotEmptyError",
    "OutcomeUnknownError",
    "OverloadedError",
    "QuotaExceededError",
    "RequestTimeoutError",
    "SessionExpiredError",
    "Stat",
    "Tls",
    "TlsError",
    "TokenExpiredError",
    "TooLargeError",
    "UpgradeNotFinishedError",
    "Watch",
    "Znode",
    "operations",
]
