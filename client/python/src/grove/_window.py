"""The requests that wait to be sent and those that wait for a response, in the order of the calls."""

import asyncio
from collections import deque
from collections.abc import Callable

from grove import _root, errors
from grove.v1 import session_pb2

_FRAME_BYTES_MAX = 256 << 10
_READS_IN_FLIGHT_MAX = 1_000
_WEIGHT_IN_FLIGHT_MAX = 4 << 20  # A member would end the stream of a client that exceeds its share of the memory.
_OPERATION_WEIGHT = 100
_WAITING_MAX = 100_000
_LARGE_BYTES = 64 << 10
_STALLS_TO_ISOLATE = 2
_STALLS_MAX = 5
_WRITES = frozenset({"create", "delete", "delete_tree", "set", "set_acl", "set_quota", "add", "commit"})

Observer = Callable[[session_pb2.Response | None], None]
"""A callback that receives a request's response, or None if none will arrive.

It runs before any later response is handled, even if the caller has given up.
"""


def is_write(request: session_pb2.Request) -> bool:
    return request.WhichOneof("operation") in _WRITES


class Pending:
    """A request and the future of its response. The future is cancelled when the caller gives up."""

    __slots__ = ("answer", "is_of_call", "is_of_stream", "is_write", "observer", "on_late_response", "request", "size")

    def __init__(
        self,
        request: session_pb2.Request,
        is_of_stream: bool = False,
        on_late_response: Callable[[session_pb2.Response], None] | None = None,
        observer: Observer | None = None,
    ) -> None:
        self.request = request
        self.answer: asyncio.Future[session_pb2.Response] = asyncio.get_running_loop().create_future()
        self.is_write = is_write(request)
        self.is_of_stream = is_of_stream
        self.is_of_call = False  # True for the application's calls, and False for the library's background work.
        self.size = request.ByteSize()
        self.on_late_response = on_late_response
        self.observer = observer

    def settle(self, response: session_pb2.Response | None) -> None:
        """Call the observer, once."""
        observer, self.observer = self.observer, None
        if observer:
            observer(response)

    def complete(self, response: session_pb2.Response) -> None:
        """The response has arrived. If the caller has given up, `late` receives it, unless it is an error."""
        self.settle(response)
        if not self.answer.done():
            self.answer.set_result(response)
        elif self.on_late_response and not response.HasField("error"):
            self.on_late_response(response)

    def abandon(self) -> None:
        """The caller was cancelled. That can happen after the response has arrived, which `late` then receives."""
        if self.answer.done() and not self.answer.cancelled() and not self.answer.exception():
            self.complete(self.answer.result())

    @property
    def weight(self) -> int:
        """About how many bytes of a member's memory the request takes."""
        operations = len(self.request.commit.operations) + len(self.request.batch_read.operations)
        return self.size + _OPERATION_WEIGHT * operations

    @property
    def is_useless(self) -> bool:
        """Whether the request can be dropped. A write that has a write number cannot: later writes wait for it."""
        return self.answer.done() and not self.request.write_number

    def fail(self, why: errors.GroveError) -> None:
        self.settle(None)
        if self.answer.done():
            return
        applied = {"applied": "perhaps" if self.request.write_number else "no"} if self.is_write else {}
        self.answer.set_exception(errors.GroveError.of(why.reason, str(why), {**why.metadata, **applied}))


class Window:
    """The request queue. Numbers writes when first sent, and requeues requests in flight when a stream breaks."""

    def __init__(self, root: str) -> None:
        self._root = root
        self._outgoing: deque[Pending] = deque()
        self._in_flight: dict[int, Pending] = {}
        self._pending_writes: deque[int] = deque()
        self._responded_writes: set[int] = set()
        self._last_xid = 0
        self._last_write = 0
        self._writes_in_flight = 0
        self._weight_in_flight = 0
        self._in_flight_max = _WAITING_MAX
        self._oldest: Pending | None = None  # The oldest request when this stream attached.
        self.stalled_streams = 0  # How many streams in a row broke while `_oldest` waited.
        self.large_xid = 0  # The last large request that was sent.
        self.writes_max = 1
        self.request_bytes_max = 0

    def add(self, pending: Pending) -> None:
        """Queue a request. Recipes bypass the limit on pending requests, so that load cannot delay a lock's release."""
        if pending.is_of_call and len(self._outgoing) + len(self._in_flight) >= _WAITING_MAX:
            raise errors.OverloadedError(f"too many pending requests: {_WAITING_MAX}", "OVERLOADED")
        self._outgoing.append(self._with_root(pending))

    def attached(self, requests: list[Pending]) -> None:
        """A new stream is ready. These requests, which register the watches, go before all others."""
        oldest = next((pending for pending in self._outgoing if not pending.is_useless), None)
        if oldest is not self._oldest:
            self._oldest, self.stalled_streams = oldest, 0
        self._outgoing.extendleft(map(self._with_root, reversed(requests)))

    def _with_root(self, pending: Pending) -> Pending:
        if self._root:
            _root.add(self._root, pending.request)
            pending.size = pending.request.ByteSize()
        return pending

    @property
    def is_empty(self) -> bool:
        """Whether there is nothing to send."""
        return not self._outgoing

    @property
    def has_calls(self) -> bool:
        """Whether a caller waits for a request that was not sent yet."""
        return any(pending.is_of_call and not pending.answer.done() for pending in self._outgoing)

    @property
    def acknowledged(self) -> int:
        """All responses up to this write number have arrived."""
        return self._pending_writes[0] - 1 if self._pending_writes else self._last_write

    def next_frame(self) -> session_pb2.Requests | None:
        """Take the requests that may be sent now."""
        frame = session_pb2.Requests()
        size = 0
        while self._outgoing:
            pending = self._outgoing[0]
            if pending.is_useless:
                self._outgoing.popleft().settle(None)
                if pending is self._oldest:
                    self._oldest, self.stalled_streams = None, 0
                continue
            if (size and size + pending.size > _FRAME_BYTES_MAX) or not self._has_capacity(pending):
                break
            self._outgoing.popleft()
            if pending.size > self.request_bytes_max > 0 and not pending.request.xid:
                metadata = {"actual": str(pending.size), "limit": str(self.request_bytes_max)}
                text = f"the request has {pending.size} bytes, the limit is {self.request_bytes_max}"
                pending.fail(errors.TooLargeError(text, "TOO_LARGE", metadata))
                continue
            self._number(pending)
            self._in_flight[pending.request.xid] = pending
            self._writes_in_flight += pending.is_write
            self._weight_in_flight += pending.weight
            frame.requests.append(pending.request)
            size += pending.size
            self.large_xid = pending.request.xid if pending.size > _LARGE_BYTES else self.large_xid
        if not size:
            return None
        frame.acknowledged_write_number = self.acknowledged
        return frame

    def _has_capacity(self, pending: Pending) -> bool:
        is_held_back = (
            self.stalled_streams >= _STALLS_TO_ISOLATE and pending is not self._oldest and not pending.is_of_stream
        )
        is_full = len(self._in_flight) >= self._in_flight_max or self._weight_in_flight >= _WEIGHT_IN_FLIGHT_MAX
        if is_held_back or is_full:
            return False
        if pending.is_write:
            return self._writes_in_flight < self.writes_max
        return len(self._in_flight) - self._writes_in_flight < min(_READS_IN_FLIGHT_MAX, self.writes_max)

    def next_xid(self) -> int:
        """Return an xid that no other request has."""
        self._last_xid += 1
        return self._last_xid

    def _number(self, pending: Pending) -> None:
        if pending.request.xid:
            return
        pending.request.xid = self.next_xid()
        if pending.is_write:
            self._last_write += 1
            pending.request.write_number = self._last_write
            self._pending_writes.append(self._last_write)

    def find(self, xid: int) -> Pending | None:
        """Return the request in flight with this xid."""
        return self._in_flight.get(xid)

    def record_response(self, pending: Pending) -> None:
        """Record the response to a request in flight."""
        del self._in_flight[pending.request.xid]
        self._weight_in_flight -= pending.weight
        if pending is self._oldest:
            self._oldest, self.stalled_streams = None, 0
        self._in_flight_max = min(_WAITING_MAX, self._in_flight_max + 1)
        if pending.is_write:
            self._writes_in_flight -= 1
            self._responded_writes.add(pending.request.write_number)
            while self._pending_writes and self._pending_writes[0] in self._responded_writes:
                self._responded_writes.remove(self._pending_writes.popleft())

    def overloaded(self) -> None:
        """A member ended the stream because too many requests were in flight: the next stream starts with half."""
        if self._in_flight:
            self._in_flight_max = max(1, min(self._in_flight_max, len(self._in_flight)) // 2)

    def broken(self, is_break: bool) -> Pending | None:
        """The stream has ended: requests in flight are resent. Returns a request that broke too many streams."""
        is_stalled = is_break and self._oldest is not None and self._oldest.request.xid in self._in_flight
        self.stalled_streams += is_stalled
        again = [p for p in self._in_flight.values() if not p.is_of_stream]
        self._in_flight.clear()
        self._writes_in_flight = 0
        self._weight_in_flight = 0
        self._outgoing = deque(p for p in (*again, *self._outgoing) if not p.is_of_stream)
        return self._oldest if is_stalled and self.stalled_streams >= _STALLS_MAX else None

    def end(self, why: errors.GroveError) -> None:
        """The session has ended: fail all requests."""
        for pending in (*self._in_flight.values(), *self._outgoing):
            pending.fail(why)
        self._in_flight.clear()
        self._weight_in_flight = 0
        self._outgoing.clear()
