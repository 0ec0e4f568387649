"""The errors of the client. Catch `GroveError` for all of them, or the class of one reason."""

import contextlib
from collections.abc import Mapping
from typing import ClassVar

from google.protobuf.message import DecodeError
from google.rpc import error_details_pb2, status_pb2

from grove.v1 import common_pb2

_PREFIX = "ERROR_REASON_"


class GroveError(Exception):
    """An operation has failed, for the `reason` that the protocol names; `metadata` has the details, such as `path`."""

    _classes: ClassVar[dict[str, type[GroveError]]] = {}
    _is_break = False

    def __init__(self, message: str, reason: str = "INTERNAL", metadata: Mapping[str, str] | None = None) -> None:
        """Create an error; applications do this in tests only."""
        super().__init__(message)
        self.reason = reason
        self.metadata: Mapping[str, str] = dict(metadata or {})

    def __init_subclass__(cls, reason: str) -> None:
        """Register the class of a reason."""
        cls._classes[reason] = cls

    @staticmethod
    def of(reason: str, message: str, metadata: Mapping[str, str] | None = None) -> GroveError:
        """Return an error of the class that belongs to the reason."""
        return GroveError._classes.get(reason, GroveError)(message, reason, metadata)


class BadArgumentsError(GroveError, reason="BAD_ARGUMENTS"):
    """A path, a value or a combination is not allowed. Nothing was done."""


class NoNodeError(GroveError, reason="NO_NODE"):
    """The znode, or the parent of a new one, does not exist."""


class NodeExistsError(GroveError, reason="NODE_EXISTS"):
    """The znode exists."""


class NotEmptyError(GroveError, reason="NOT_EMPTY"):
    """The znode has children."""


class BadVersionError(GroveError, reason="BAD_VERSION"):
    """Another client has changed the znode."""


class NoAuthError(GroveError, reason="NO_AUTH"):
    """The ACL or, at a closed path, the caller's roles do not allow the operation."""


class AuthFailedError(GroveError, reason="AUTH_FAILED"):
    """The credential was not accepted, or the token cannot be read. It ends the client."""


class TokenExpiredError(GroveError, reason="TOKEN_EXPIRED"):
    """The token has expired. Nothing was done."""


class IssuerUnavailableError(GroveError, reason="ISSUER_UNAVAILABLE"):
    """The member cannot fetch the token's signing key from the issuer now. Nothing was done; retry later."""


class UpgradeNotFinishedError(GroveError, reason="UPGRADE_NOT_FINISHED"):
    """The request needs a higher feature level: run `grove upgrade finish`. Nothing was done."""


class TooLargeError(GroveError, reason="TOO_LARGE"):
    """A request or its data exceeds a limit. Nothing was done."""


class QuotaExceededError(GroveError, reason="QUOTA_EXCEEDED"):
    """A quota would be exceeded. Nothing was done."""


class OverloadedError(GroveError, reason="OVERLOADED"):
    """Too many requests are waiting. Nothing was done; retry later."""


class RequestTimeoutError(GroveError, reason="REQUEST_TIMEOUT"):
    """No response in time. The request changed nothing."""


class OutcomeUnknownError(GroveError, reason="OUTCOME_UNKNOWN"):
    """No response to a write in time. The client keeps retrying: it is applied once, unless the session ends first."""


class SessionExpiredError(GroveError, reason="SESSION_EXPIRED"):
    """The session has ended, and its ephemerals are deleted. `metadata["applied"]` is `no` or `perhaps` for a write."""


class ClosedError(GroveError, reason="CLOSED"):
    """The client is closed."""


class TlsError(GroveError, reason="TLS_FAILED"):
    """No member could be reached: only one side uses TLS, or a certificate is not accepted."""


def of_answer(error: common_pb2.Error) -> GroveError:
    """Convert the error of one request."""
    try:
        reason = common_pb2.ErrorReason.Name(error.reason).removeprefix(_PREFIX)
    except ValueError:
        reason = "INTERNAL"  # An unknown reason, from a member of a later version.
    metadata = dict(error.metadata)
    if error.HasField("failed_operation"):
        metadata["failed_operation"] = str(error.failed_operation)
    return GroveError.of(reason, error.message, metadata)


def _of_status(member: str, code: str, text: str, details: bytes = b"") -> GroveError:
    with contextlib.suppress(DecodeError):
        status = status_pb2.Status.FromString(details)
        for detail in status.details:
            info = error_details_pb2.ErrorInfo()
            if detail.Unpack(info) and info.domain == "grove":
                return GroveError.of(info.reason, f"member {member}: {status.message}", dict(info.metadata))
    reason = "OVERLOADED" if code == "RESOURCE_EXHAUSTED" else "REQUEST_TIMEOUT"
    if any(word in text.lower() for word in ("ssl", "tls", "tsi_", "certificate")):
        reason = "TLS_FAILED"
    return _break(f"member {member}: {code}: {text}", reason)


def _break(message: str, reason: str = "REQUEST_TIMEOUT") -> GroveError:
    """Return the error of a stream that neither the member nor the client ended on purpose."""
    error = GroveError.of(reason, message)
    error._is_break = True
    return error
