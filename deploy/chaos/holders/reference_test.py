"""Tests of the Python reference client. The script `reference` starts the member and runs them."""

import contextlib
import gc
import io
import json
import os
import ssl
import unittest
from collections.abc import Callable
from http.client import HTTPResponse, parse_headers
from pathlib import Path
from typing import Any
from unittest import mock

from lock import GroveError, Hold, Session, hold

MEMBERS = [os.environ["TEST_MEMBER"]]
TLS = ssl.create_default_context(cafile="grove-certs/ca.crt")
AUTH = Path("secrets/billing.auth").read_text()

Response = tuple[int, str, dict[str, Any]]
"""A status, header lines and a body."""

HELD: Response = (200, "", {"fencingToken": "7"})


class SecureMemberTest(unittest.TestCase):
    """Uses a real member."""

    def setUp(self) -> None:
        """Take a lock, and connect as the administrator."""
        self.path = f"/billing/{self.id()}"
        self.steps = self.contend()
        self.token, _ = next(self.steps)
        admin = ssl.create_default_context(cafile="grove-certs/ca.crt")
        admin.load_cert_chain("grove-certs/admin.crt", "grove-certs/admin.key")
        self.operator = Session(MEMBERS, "30s", admin)

    def contend(self, auth: str = AUTH) -> Hold:
        """Prepare an acquisition, which ends with the test."""
        steps = hold(MEMBERS, self.path, "30s", TLS, auth)
        self.addCleanup(steps.close)
        return steps

    def holders(self) -> Any:
        """Read the lock's holders."""
        return self.operator.call("LockService/GetHolders", path=self.path)["holders"]

    def test_the_token_stays_until_the_release(self) -> None:
        """An undisturbed holder is not notified of a loss."""
        self.assertEqual(next(self.steps)[0], self.token)
        self.steps.close()
        self.assertEqual(self.holders(), [])
        self.assertEqual(list(self.steps), [])

    def test_a_deleted_znode_is_reported(self) -> None:
        """The holder neither continues nor enters the queue again."""
        self.operator.call("TreeService/Delete", path=self.holders()[0]["znode"])
        for _ in range(2):
            self.assertRaisesRegex(GroveError, "NO_NODE", next, self.steps)
        self.assertEqual(self.holders(), [])

    def test_a_killed_session_is_reported(self) -> None:
        """The lease does not cover a kill with `now`."""
        self.operator.call("SessionService/KillSession", sessionId=self.holders()[0]["sessionId"], now=True)
        self.assertRaisesRegex(GroveError, "SESSION_EXPIRED", next, self.steps)

    def test_the_lease_ends_with_the_session(self) -> None:
        """That holds for a closed and for a killed session, but not for the session that kills."""
        closed, killed = Session(MEMBERS, "30s", TLS, AUTH), Session(MEMBERS, "30s", TLS, AUTH)
        for session in (closed, killed, self.operator):
            session.open()
        closed.close()
        credential: Any = killed.credential
        self.operator.call("SessionService/KillSession", sessionId=credential["sessionId"])
        for session in (killed, self.operator):
            self.assertRaises(GroveError, session.call, "SessionService/Heartbeat", session=credential)
        self.assertEqual((closed.lease_end, killed.lease_end), (0, 0))
        self.assertGreater(self.operator.lease_end, 0)

    def test_garbage_collection_does_not_release_the_lock(self) -> None:
        """The caller still relies on the lease."""
        self.steps.close()
        token, _ = next(hold(MEMBERS, self.path, "30s", TLS, AUTH))
        gc.collect()
        self.assertEqual([holder["fencingToken"] for holder in self.holders()], [str(token)])

    def test_a_wrong_credential_is_final(self) -> None:
        """It is not retried until it becomes OUTCOME_UNKNOWN."""
        self.assertRaisesRegex(GroveError, "^AUTH_FAILED", next, self.contend("digest:billing:wrong"))


class RetryTest(unittest.TestCase):
    """Uses scripted members and a simulated clock."""

    def setUp(self) -> None:
        """Replace the network and the clock."""
        self.now = 0.0
        self.calls: list[tuple[float, str, str, dict[str, Any]]] = []
        self.on_lock: Callable[[str], Response] = lambda member: HELD
        self.is_reachable = True
        patches = contextlib.ExitStack()
        self.addCleanup(patches.close)
        patches.enter_context(mock.patch("lock.time", monotonic=lambda: self.now, sleep=self.sleep))
        patches.enter_context(mock.patch.object(Session, "_post", self.post))

    def sleep(self, seconds: float) -> None:
        """Advance the clock."""
        self.now += seconds
        self.assertLess(self.now, 100, "the client retries forever")

    def post(self, member: str, method: str, request: dict[str, Any]) -> tuple[HTTPResponse, str]:
        """Respond as a member would."""
        self.calls.append((self.now, member, method.split("/")[1], request))
        self.assertLess(len(self.calls), 1000, "the client retries forever")
        if not self.is_reachable:
            raise ConnectionRefusedError
        opened = {"session": {"sessionId": "1"}, "timeout": "10s", "leaseMs": 9800, "header": {"zxid": "5"}}
        status, headers, body = self.on_lock(member) if method.endswith("/Lock") else (200, "", opened)
        getheader = parse_headers(io.BytesIO(headers.encode())).get
        return mock.Mock(status=status, getheader=getheader), json.dumps(body)

    def times(self, method: str) -> list[float]:
        """Return when a method was called."""
        return [time for time, _, called, _ in self.calls if called == method]

    def test_heartbeats_continue_under_a_rate_limit(self) -> None:
        """They do not wait for Retry-After, and Lock does."""
        self.on_lock = lambda member: (429, "Retry-After: 15", {}) if self.now == 0 else HELD
        _, until = next(hold(["a"], "/lock"))
        self.assertEqual([int(time) for time in self.times("Lock")], [0, 15])
        self.assertGreater(len(self.times("Heartbeat")), 5)
        self.assertGreater(until, self.now + 8)

    def test_temporary_errors_lead_to_the_next_member(self) -> None:
        """Every repeat is the same request, and later calls stay with the member that responded."""
        errors: dict[str, Response] = {"a": (502, "", {}), "b": (503, "", {}), "c": (429, "Retry-After: 9", {})}
        self.on_lock = lambda member: errors.get(member, HELD)
        steps = hold(["a", "b", "c", "d"], "/lock")
        next(steps)
        next(steps)
        locks = [(member, request["afterZxid"]) for _, member, method, request in self.calls if method == "Lock"]
        self.assertEqual(locks, [(member, "5") for member in "abcdd"])
        self.assertLess(self.now, 1)

    def test_an_exceeded_quota_is_final(self) -> None:
        """It has status 429 too, but no Retry-After."""
        self.on_lock = lambda member: error(429, "QUOTA_EXCEEDED")
        self.assertRaisesRegex(GroveError, "^QUOTA_EXCEEDED", next, hold(["a"], "/lock"))
        self.assertEqual(len(self.times("Lock")), 1)

    def test_an_outage_is_reported_after_a_session_timeout(self) -> None:
        """Until then, the client keeps trying, because the session may survive the end of its lease."""
        steps = hold(["a", "b"], "/lock")
        next(steps)
        self.now, self.is_reachable = 3, False
        self.assertRaisesRegex(GroveError, "OUTCOME_UNKNOWN", next, steps)
        self.assertAlmostEqual(self.now, 13, delta=0.2)

    def test_retries_end_though_heartbeats_succeed(self) -> None:
        """Otherwise a call could hang for as long as the session lives."""
        self.on_lock = lambda member: (503, "", {})
        self.assertRaisesRegex(GroveError, "OUTCOME_UNKNOWN", next, hold(["a"], "/lock"))
        self.assertAlmostEqual(self.now, 60, delta=0.2)

    def test_a_token_that_arrives_after_the_lease_is_confirmed_first(self) -> None:
        """The session may have expired meanwhile."""

        def late(member: str) -> Response:
            self.now = max(self.now, 20)
            return HELD

        self.on_lock = late
        self.assertGreater(next(hold(["a"], "/lock"))[1], 20)
        self.assertEqual([method for _, _, method, _ in self.calls], ["OpenSession", "Lock", "Heartbeat", "Lock"])

    def test_an_acquisition_without_a_contender_begins_again(self) -> None:
        """A member that has restored a snapshot rejects older zxids."""
        responses = [HELD, error(404, "NO_NODE", after_zxid="6")]
        self.on_lock = lambda member: responses.pop()
        self.assertEqual(next(hold(["a"], "/lock"))[0], 7)
        self.assertEqual(self.calls[-1][3]["afterZxid"], "6")


def error(status: int, reason: str, **metadata: str) -> Response:
    """Return a member's final error."""
    body = {"message": "", "details": [{"debug": {"reason": reason, "metadata": metadata}}]}
    return status, f"trailer-grove-reason: {reason}", body


if __name__ == "__main__":
    unittest.main()
