"""A Grove lock with failover, from the standard library alone. See "Write a client" in the manual.

Work in short steps, each of which ends before `time.monotonic()` reaches `until`:

    with contextlib.closing(hold(["127.0.0.1:4101", "127.0.0.1:4201"], "/report-lock")) as steps:
        for token, until in steps:
            work(token, until)
"""

from __future__ import annotations

import base64
import contextlib
import json
import time
from collections.abc import Iterator
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from ssl import SSLContext
from typing import Any

RETRY_LIMIT = 60
"""The application's deadline for a call in seconds, for the case that heartbeats succeed and the call does not."""


class GroveError(Exception):
    """A failed call. `reason` is Grove's, or OUTCOME_UNKNOWN if no member served the call in time."""

    def __init__(self, reason: str, message: str, metadata: dict[str, str]) -> None:
        """Describe the failure."""
        super().__init__(f"{reason}: {message}")
        self.reason, self.metadata = reason, metadata


class Session:
    """A session for one thread. It sends heartbeats only during calls, so it expires if that thread hangs."""

    def __init__(self, members: list[str], timeout: str, tls: SSLContext | None = None, auth: str = "") -> None:
        """Prepare a session. `auth` is `digest:USER:SECRET`, the content of a user's `.auth` file."""
        self.timeout, self.lease_end = seconds(timeout), 0.0
        self.credential: object = None
        self._members, self._tls = list(members), tls
        self._headers = {"Content-Type": "application/json"}
        if login := auth.strip().removeprefix("digest:"):
            self._headers["Authorization"] = "Basic " + base64.b64encode(login.encode()).decode()

    def open(self) -> str:
        """Open the session, and return the zxid of the response."""
        opened = self.call("SessionService/OpenSession", timeout=f"{self.timeout:.3f}s")
        self.credential, self.timeout = opened["session"], seconds(opened["timeout"])
        return str(opened["header"]["zxid"])

    def close(self) -> None:
        """End the session, which releases its locks. If this fails, the session expires instead."""
        # The lease ends first, because the next holder may start before the response arrives.
        credential, self.credential, self.lease_end = self.credential, None, 0.0
        if credential:
            with contextlib.suppress(GroveError):
                self.call("SessionService/CloseSession", session=credential)

    def call(self, method: str, **request: Any) -> Any:
        """Make a call that is safe to repeat. Retry it for the session timeout, and longer while the lease lasts."""
        began = time.monotonic()
        not_before = dict.fromkeys(self._members, 0.0)
        while True:
            # This is inside the loop because retries can outlast the session's timeout, such as under a rate limit.
            if self.credential and "Heartbeat" not in method and self.lease_end - time.monotonic() < 0.9 * self.timeout:
                self.call("SessionService/Heartbeat", session=self.credential)
            sent = time.monotonic()
            if member := next((member for member in self._members if not_before[member] <= sent), None):
                try:
                    response, body = self._post(member, method, request)
                except (OSError, HTTPException) as error:
                    problem = f"{member}: {error}"
                else:
                    retry_after = response.getheader("Retry-After", "")
                    if response.status not in (502, 503, 504) and not (response.status == 429 and retry_after):
                        break
                    problem = f"{member}: {body}"
                    not_before[member] = time.monotonic() + (int(retry_after) if retry_after.isdigit() else 0)
                self._members.remove(member)
                self._members.append(member)
            if time.monotonic() >= max(began + self.timeout, min(self.lease_end, began + RETRY_LIMIT)):
                raise GroveError("OUTCOME_UNKNOWN", problem, {})
            time.sleep(0.1)
        is_expired = response.getheader("trailer-grove-reason") == "SESSION_EXPIRED"
        if is_expired and request.get("session") == self.credential:
            self.lease_end = 0.0
        result = parse(response, body)
        if method.endswith(("/OpenSession", "/Heartbeat")):
            self.lease_end = sent + result.get("leaseMs", 0) / 1000
        return result

    def _post(self, member: str, method: str, request: dict[str, Any]) -> tuple[HTTPResponse, str]:
        connection = HTTPSConnection(member, context=self._tls) if self._tls else HTTPConnection(member)
        connection.timeout = seconds(request.get("wait", "0s")) + max(1, self.timeout / 5)
        with contextlib.closing(connection):
            connection.request("POST", f"/grove.v1.{method}", json.dumps(request), self._headers)
            response = connection.getresponse()
            return response, response.read().decode(errors="replace")


class Hold(Iterator[tuple[int, float]]):
    """One acquisition of a lock.

    A generator would be shorter, but garbage collection closes generators. After `next(hold(...))`, that would release
    the lock while the caller still relies on `until`.
    """

    def __init__(self, session: Session, path: str) -> None:
        """Prepare the acquisition, which will open the session."""
        self._session, self._path = session, path
        self._after_zxid = ""
        self._contender: dict[str, Any] = {}
        self._is_closed = False

    def __next__(self) -> tuple[int, float]:
        """Wait for the lock, or check that it is still held. The same request does both."""
        if self._is_closed:
            raise StopIteration
        session = self._session
        self._after_zxid = self._after_zxid or session.open()
        while True:
            wait = session.timeout / 10 if "waitingToken" in self._contender else 0
            request = {"path": self._path, "afterZxid": self._after_zxid, "wait": f"{wait:.3f}s"}
            try:
                self._contender = session.call("LockService/Lock", session=session.credential, **request)
            except GroveError as error:
                # Once there was a contender, NO_NODE means that it was deleted. Beginning again would hide that loss.
                if self._contender or "after_zxid" not in error.metadata:
                    raise
                self._after_zxid = error.metadata["after_zxid"]
            if "fencingToken" in self._contender and time.monotonic() < session.lease_end:
                return int(self._contender["fencingToken"]), session.lease_end

    def close(self) -> None:
        """Release the lock. Without this call, or if it fails, the lock is held until the session expires."""
        self._is_closed = True
        self._session.close()


def hold(members: list[str], path: str, timeout: str = "10s", tls: SSLContext | None = None, auth: str = "") -> Hold:
    """Iterate to get the lock's fencing token, and the `time.monotonic()` until which the lock is held.

    The first iteration waits for the lock. The token never changes: once the lock is lost, iterating raises
    `GroveError`. The reason is NO_NODE if the znode was deleted, SESSION_EXPIRED if the session has ended, and
    OUTCOME_UNKNOWN if the lease could not be renewed.
    """
    return Hold(Session(members, timeout, tls, auth), path)


def parse(response: HTTPResponse, body: str) -> Any:
    """Return the result of a final response, or raise its error."""
    if response.status == 200:
        return json.loads(body)
    if reason := response.getheader("trailer-grove-reason"):
        error = json.loads(body)
        raise GroveError(reason, error["message"], error["details"][0]["debug"].get("metadata", {}))
    raise GroveError(f"HTTP {response.status}", body, {})


def seconds(duration: str) -> float:
    """Parse a duration in JSON's format, such as "0.5s"."""
    return float(duration.removesuffix("s"))
