"""Tokens: where they come from, when they are renewed, and which one a stream has sent."""

import asyncio
import base64
import contextlib
import inspect
import json
import logging
import math
import os
import random
import re
import time
from collections.abc import Awaitable, Callable
from pathlib import Path

from grove import _arguments, _text, _threads, errors
from grove._window import Window
from grove.v1 import session_pb2

Supplier = Callable[[], str | Awaitable[str]]

_LOG = logging.getLogger("grove")
_FORM = re.compile(r"[\w-]+\.[\w-]+\.[\w-]*", re.ASCII)
_BYTES_MAX = 128 << 10
_SUPPLIER_LIMIT = 10.0
_THREADS_MAX = 8  # Limits concurrent calls of the token function, since one that hangs keeps its thread.
_DELAY_MIN = 0.25
_RETRY_MAX = 5.0
_INTERVAL_MAX = 60.0


def of_file(file: str | Path) -> Supplier:
    """Return a supplier that reads this file for each use."""
    path = Path(_arguments.instance("token_file", file, str | os.PathLike, "a file name"))
    if not file or _arguments.is_secret(str(file)):
        raise ValueError("token_file must be the name of a file; to pass the token itself, use token=lambda: text")

    def read() -> str:
        try:
            with path.open("rb") as opened:
                content = opened.read(_BYTES_MAX + 1)
            token = _text.decode(content).strip()
        except OSError as problem:
            raise _failure(f"the token file cannot be read: {problem}") from None
        except UnicodeError as problem:
            raise _failure(f"the token file {str(path)!r} does not contain a JWT: {problem}") from None
        if len(content) > _BYTES_MAX or not _FORM.fullmatch(token):
            raise _failure(f"the token file {str(path)!r} does not contain a JWT")
        return token

    return read


class Tokens:
    """A session's newest token, and its authentication state on the current stream."""

    def __init__(self, supplier: Supplier, wake: Callable[[], None]) -> None:
        self._supplier = supplier
        self._wake = wake
        self._calls: list[None] = []
        """One element for each running call of the token function."""
        self._rejected = asyncio.Event()
        self.newest = self._sent = self._accepted = ""
        self._is_due = False  # The newest token was not sent since the token function was last called.
        self.xid = 0
        """The xid of the pending token request, or 0."""

    def continue_from(self, former: Tokens) -> None:
        """Take the token of the session before this one."""
        self.newest, self._calls = former.newest, former._calls

    def restart(self) -> None:
        """A new stream has begun."""
        self._is_due, self.xid, self._accepted = True, 0, ""

    def next_frame(self, window: Window) -> session_pb2.Requests | None:
        """Return the request that sends the newest token, if one is due. It bypasses the queued requests."""
        if not self._is_due or self.xid or self.newest == self._accepted:
            return None
        self._is_due, self.xid, self._sent = False, window.next_xid(), self.newest
        proof = session_pb2.AuthenticateRequest(scheme="jwt", credential=self._sent.encode())
        request = session_pb2.Request(xid=self.xid, authenticate=proof)
        return session_pb2.Requests(requests=[request], acknowledged_write_number=window.acknowledged)

    def record_response(self, is_accepted: bool) -> None:
        """Record whether the member has accepted the token."""
        self.xid = 0
        if is_accepted:
            self._accepted = self._sent
        else:
            self._rejected.set()

    async def renew(self) -> None:
        """Call the token function well before each token expires, and soon after a failure or a rejection. Never
        returns.
        """
        delay, left = _DELAY_MIN, _seconds_left(self.newest)
        while True:
            if left > 0:
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(min(max(left / 3, _DELAY_MIN), _INTERVAL_MAX)):
                        await self._rejected.wait()
            if left > 0 and not self._rejected.is_set():
                delay = _DELAY_MIN
            else:
                await asyncio.sleep(random.uniform(delay / 2, delay))
                delay = min(_RETRY_MAX, 2 * delay)
            try:
                await self.fetch()
                left = _seconds_left(self.newest)
            except errors.GroveError as problem:
                _LOG.warning("event=no_new_token reason=%r", str(problem))
                left = 0

    async def fetch(self) -> None:
        """Call the token function once. After a failure the earlier token still applies."""
        try:
            async with asyncio.timeout(_SUPPLIER_LIMIT):
                self.newest = await self._call_supplier()
        except TimeoutError:
            text = f"the token source has not answered within {_SUPPLIER_LIMIT} s"
            raise errors.RequestTimeoutError(text, "REQUEST_TIMEOUT") from None
        finally:
            self._is_due = True
            self._rejected.clear()
            self._wake()

    async def _call_supplier(self) -> str:
        try:
            token = await self._call_in_thread()
            if isinstance(token, BaseException):
                raise token
            if inspect.isawaitable(token):
                token = await _result(token)
        except errors.AuthFailedError:
            raise
        except Exception as problem:
            raise _failure(f"the token source failed: {problem!r}") from problem
        text = token.removeprefix("\ufeff").strip() if isinstance(token, str) else ""
        if len(text) > _BYTES_MAX or not _FORM.fullmatch(text):
            raise _failure("the token source did not return a JWT as str")
        return text

    def _call_in_thread(self) -> asyncio.Future[object]:
        """Return the supplier's result or exception. An executor thread would delay process exit."""
        if len(self._calls) >= _THREADS_MAX:
            raise _failure(f"{_THREADS_MAX} earlier calls to the token source have not returned")
        self._calls.append(None)

        def call() -> object:
            try:
                return self._supplier()
            finally:
                self._calls.pop()

        return _threads.call("grove-token", call)


async def _result(token: Awaitable[object]) -> object:
    """Await the token, distinguishing a cancellation inside the supplier from a cancellation of the caller."""
    task = asyncio.ensure_future(token)
    try:
        await asyncio.wait({task})
    finally:
        task.cancel()
    if task.cancelled():
        raise _failure("the token source failed: CancelledError()")
    return task.result()


def _failure(text: str) -> errors.GroveError:
    return errors.AuthFailedError(text, "AUTH_FAILED")


def _seconds_left(token: str) -> float:
    """Return the time until a token expires by its own, unverified claim."""
    try:
        return float(json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))["exp"]) - time.time()
    except ValueError, TypeError, KeyError, OverflowError, RecursionError:
        return math.inf  # Unknown expiry; the member decides whether the token is valid.
