"""Routes a call's request to its session, and the response back."""

import asyncio
import copy
import logging
import os
from collections.abc import AsyncGenerator, Callable
from typing import Any, Self

from grove import errors
from grove._link import Link
from grove._session import Session
from grove._window import Observer, Pending, is_write
from grove.operations import Operation
from grove.v1 import session_pb2

Trace = Callable[[dict[str, str]], object]

_LOG = logging.getLogger("grove")
_TRACE_LENGTH_MAX = 512


class Requests:
    """Sends requests, each within a time limit."""

    def __init__(self, request_timeout: float, trace: Trace | None) -> None:
        self._request_timeout: float | None = request_timeout
        self._trace = trace
        self._link: Link | None = None
        self._only_session: Session | None = None

    def _linked(self) -> Link:
        if self._link is None:
            raise errors.ClosedError("the client is not open: use `async with` or `await client.open()`", "CLOSED")
        if self._link.pid != os.getpid():
            text = "this client was opened before a fork and belongs to the parent process: open a new one"
            raise errors.ClosedError(text, "CLOSED")
        return self._link

    def _opened(self) -> Session:
        link = self._linked()
        return self._only_session or link.session

    def _without_timeout(self) -> Self:
        """Return a view of the client whose requests have no timeout."""
        untimed = copy.copy(self)
        untimed._request_timeout = None
        return untimed

    def _of_session(self) -> Self:
        """Return a view of the client whose requests have no timeout, and fail when the current session ends."""
        untimed = self._without_timeout()
        untimed._only_session = self._opened()
        return untimed

    async def _apply[T](
        self, operation: Operation[T], undo: Callable[[T], None] | None = None, observer: Observer | None = None
    ) -> T:
        """Run one operation. If the caller gives up, `undo` receives the result when it arrives."""

        def result(response: session_pb2.Response) -> T:
            return operation.result(getattr(response, operation.name))

        request = session_pb2.Request()
        getattr(request, operation.name).CopyFrom(operation.request)
        return result(
            await self._request(request, undo and (lambda on_late_response: undo(result(on_late_response))), observer)
        )

    async def _pages(self, name: str, listing: Any) -> AsyncGenerator[session_pb2.Response]:
        """Yield each page of a paginated request."""
        while True:
            response = await self._request(session_pb2.Request(**{name: listing}))
            yield response
            listing.page_token = getattr(response, name).next_page_token
            if not listing.page_token:
                return

    async def _request(
        self,
        request: session_pb2.Request,
        on_late_response: Callable[[session_pb2.Response], None] | None = None,
        observer: Observer | None = None,
    ) -> session_pb2.Response:
        """Send a request. This method takes ownership of the request, and may modify it."""
        kept = self._linked().kept
        self._add_trace(request)
        try:
            async with asyncio.timeout(self._request_timeout):
                if kept and not self._only_session and not is_write(request):
                    response = await self._read_in_any_session(request)
                else:
                    observer = observer or (kept.observer(request) if kept else None)
                    response = await self._await_response(
                        Pending(request, on_late_response=on_late_response, observer=observer)
                    )
        except TimeoutError:
            text = f"no answer within {self._request_timeout} s: {self._linked().outage}"
            if request.write_number:
                raise errors.OutcomeUnknownError(text, "OUTCOME_UNKNOWN") from None
            raise errors.RequestTimeoutError(text, "REQUEST_TIMEOUT") from None
        if response.HasField("error"):
            error = errors.of_answer(response.error)
            if error.reason == "INTERNAL" and request.write_number:
                error.metadata = {**error.metadata, "applied": "perhaps"}
            raise error
        return response

    async def _read_in_any_session(self, request: session_pb2.Request) -> session_pb2.Response:
        while True:
            try:
                return await self._await_response(Pending(copy.copy(request)))
            except errors.SessionExpiredError:
                if self._opened().end:
                    raise

    async def _await_response(self, pending: Pending) -> session_pb2.Response:
        pending.is_of_call = self._request_timeout is not None
        try:
            self._opened().send(pending)
        except errors.GroveError:
            pending.settle(None)
            raise
        try:
            return await pending.answer
        except asyncio.CancelledError:
            pending.abandon()
            raise

    def _add_trace(self, request: session_pb2.Request) -> None:
        if not self._trace or request.traceparent:
            return
        headers: dict[str, str] = {}
        try:
            self._trace(headers)
            for name in ("traceparent", "tracestate"):
                if len(value := headers.get(name, "")) <= _TRACE_LENGTH_MAX:
                    setattr(request, name, value)
        except Exception:
            _LOG.exception("event=trace_failed")
