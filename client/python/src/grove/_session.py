"""One session, kept across streams and members by a single task."""

import asyncio
import contextlib
import logging
import random
import re
import time
from collections.abc import Callable
from dataclasses import dataclass

from google.protobuf.duration_pb2 import Duration

from grove import _root, errors
from grove._lease import Heartbeats, Lease
from grove._members import Members
from grove._outage import Outage
from grove._stream import Stream
from grove._tokens import Supplier, Tokens
from grove._turns import TurnWatches
from grove._watches import Watches
from grove._window import Pending, Window
from grove.v1 import common_pb2, session_pb2

_LOG = logging.getLogger("grove")
_REOPEN_DELAY_MAX = 0.2  # Maximum random delay before a new session, as many sessions may expire at once.
_CONTROL_BYTES_MAX = 128
_GOAWAY_SOON = 1.0
_GOAWAY_PAUSE_MAX = 60.0
_PROXY_LIMIT = "a proxy probably limits the size of requests or responses (in nginx: client_max_body_size)"
# These errors concern the session or the stream, not the request, which is resent.
_ENDS_STREAM = frozenset({"SESSION_EXPIRED", "SESSION_MOVED", "WRITE_OUT_OF_ORDER"})
_RETRYABLE = frozenset({"OVERLOADED", "NO_LEADER", "OUTCOME_UNKNOWN"})
# The member cannot serve this client until an operator changes one of them.
_UNUSABLE = frozenset({"TLS_FAILED", "UNIMPLEMENTED"})
_DENIES_SESSION = frozenset({"SESSION_EXPIRED", "WRONG_SECRET", "AUTH_FAILED"})


@dataclass(frozen=True, slots=True)
class Settings:
    """What all sessions of a client have in common."""

    members: Members
    outage: Outage
    dial: Callable[[str], Stream]
    name: str
    timeout: float
    token: Supplier | None
    root: str
    zone: str


class Session:
    """Sends the requests of one client in order, each write exactly once, at whichever member serves it.

    Each stream has its own connection. When it breaks, the next stream attaches to the session, re-registers the
    watches, and resends the pending requests with their original numbers.
    """

    def __init__(
        self, settings: Settings, watches: Watches, changed: Callable[[], None], former: Session | None = None
    ) -> None:
        """Start a session. `former` is the expired session that it replaces, if any.

        `changed` is called after each change of `is_connected`, and when the session ends.
        """
        self._members = settings.members
        self._outage = settings.outage
        self._address = settings.members.current  # The member of the current stream.
        self._dial = settings.dial
        self._changed = changed
        self._is_first = former is None
        self._open = session_pb2.Open(client_name=settings.name, timeout=duration(settings.timeout), zone=settings.zone)
        self._credential: common_pb2.SessionCredential | None = None
        self._cluster: str = former._cluster if former else ""
        self._ensemble_id: str = former._ensemble_id if former else ""
        self.lease = Lease(settings.timeout)
        self._successor: Stream | None = None  # The connection to which the session moves after a GOAWAY.
        self._goaway_pause = 0.0
        self._root = settings.root
        self.window = Window(settings.root)
        self.watches = watches
        self.turns = TurnWatches()
        self.last_zxid: int = former.last_zxid if former else 0
        self.is_connected = False
        self.end: errors.GroveError | None = None
        self._unusable = 0  # Consecutive attempts that failed for a reason in `_UNUSABLE`.
        self._closing_since: int | None = None
        self._wake = asyncio.Event()
        self._tokens: Tokens | None = Tokens(settings.token, self._wake.set) if settings.token else None
        if self._tokens and former and former._tokens:
            self._tokens.continue_from(former._tokens)
        self._rejection: errors.GroveError | None = None  # Why the client itself ends the session.
        self.opened: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self.task = asyncio.create_task(self._run(), name="grove-session")

    @property
    def id(self) -> int:
        return self._credential.session_id if self._credential else 0

    def send(self, pending: Pending) -> None:
        """Queue a request for sending."""
        if self.end:
            pending.fail(self.end)
        elif self._closing_since is not None:
            pending.fail(errors.ClosedError("the client is being closed", "CLOSED"))
        else:
            self.window.add(pending)
            self._wake.set()

    def send_of_stream(self, request: session_pb2.Request) -> Pending | None:
        """Send a request that concerns the current stream only; None when there is no stream."""
        if not self.is_connected:
            return None
        pending = Pending(request, is_of_stream=True)
        self.window.add(pending)
        self._wake.set()
        return pending

    async def until_lease_valid(self) -> None:
        """Wait until the lease has time left; raises when the session ends before."""
        while not self.lease.remaining():
            if self.end:
                raise errors.GroveError.of(self.end.reason, str(self.end), self.end.metadata)
            self.lease.changed.clear()
            await self.lease.changed.wait()

    def begin_closing(self) -> None:
        """Let pending requests complete, then close the session. An unopened session opens only for waiting calls."""
        if self._closing_since is None:
            self._closing_since = self._members.failures
            self._wake.set()
        if not self._credential and not self.window.has_calls:
            self.task.cancel()

    async def until_closed(self, limit: float) -> None:
        """Wait for the end after `begin_closing`, and end the task whatever happens."""
        await asyncio.wait({self.task}, timeout=limit)
        self.task.cancel()
        await asyncio.wait({self.task})
        if not self.end:  # The task was cancelled before its start.
            self._finish(errors.ClosedError("the client is closed", "CLOSED"))

    async def _run(self) -> None:
        end: errors.GroveError = errors.ClosedError("the client is closed", "CLOSED")
        is_left_open = True
        renewal: asyncio.Task[None] | None = None
        try:
            if not self._is_first:
                await asyncio.sleep(random.uniform(0, _REOPEN_DELAY_MAX))
            if self._tokens:
                await self._fetch_token(self._tokens)
                renewal = asyncio.create_task(self._tokens.renew(), name="grove-tokens")
            while not self._gives_up_closing():
                self._address = self._successor.member if self._successor else self._members.current
                self._outage.waiting(self._address)
                try:
                    if await self._serve(self._successor or self._dial(self._address)):
                        is_left_open = False
                        return
                    self.window.broken(is_break=False)
                    continue
                except errors.GroveError as failure:
                    problem = failure
                _LOG.info("event=stream_ended reason=%r", str(problem))
                self._outage.failed(self._address, problem)
                self._report_suspension()
                if self._rejection or self._is_final(problem):
                    is_everywhere = problem.reason in _UNUSABLE  # Every address has failed, each for its own reason.
                    end = errors.GroveError.of(problem.reason, str(self._outage)) if is_everywhere else problem
                    is_left_open = False
                    return
                if problem.reason == "OVERLOADED":
                    self.window.overloaded()
                if (culprit := self.window.broken(problem._is_break)) and await self._give_up(culprit):
                    is_left_open = False
                    return
                retry_after = re.fullmatch("[0-9]{1,9}", problem.metadata.get("retry_after_ms", ""))
                delay = self._members.failed(self.lease.timeout, self.lease.remaining(), self.window.stalled_streams)
                await asyncio.sleep(max(delay, int(retry_after[0]) / 1000 if retry_after else 0))
        except errors.GroveError as failure:  # The first token could not be fetched.
            end = failure
        except Exception as bug:
            _LOG.exception("event=client_defect")
            end = errors.GroveError(f"internal error in the client: {bug!r}")
        finally:
            if is_left_open and self._credential:
                _LOG.warning("event=session_left_to_expire session=%d reason=%r", self.id, str(self._outage))
            if self._successor:
                self._successor.close()
            self._finish(self._rejection or end)
            if renewal:
                renewal.cancel()
                await asyncio.wait({renewal})

    def _report_suspension(self) -> None:
        if self.opened.done() and self._closing_since is None:
            self._changed()

    async def _give_up(self, culprit: Pending) -> bool:
        """Fail a request that breaks every stream. A write ends the session, since no later write can pass it."""
        breaks = self.window.stalled_streams
        text = f"the request ({culprit.size} bytes) broke {breaks} connections in a row; {_PROXY_LIMIT}"
        _LOG.warning("event=request_given_up session=%d reason=%r", self.id, text)
        if not culprit.is_write:
            culprit.fail(errors.TooLargeError(text, "TOO_LARGE"))
            return False
        self._rejection = errors.SessionExpiredError(text, "SESSION_EXPIRED")
        self.lease.ended()
        request = session_pb2.CloseSessionRequest(session=self._credential)
        token = self._tokens.newest if self._tokens else ""
        with contextlib.suppress(errors.GroveError):  # If closing fails, the session expires.
            await self._dial(self._members.current).unary("CloseSession", request, self.lease.timeout / 3, token)
        return True

    async def _fetch_token(self, tokens: Tokens) -> None:
        """A failing token source is fatal only for the first session; a later session has its predecessor's token."""
        self._outage.waiting("", "the token source has not answered yet")
        try:
            await tokens.fetch()
        except errors.GroveError:
            if self._is_first:
                raise

    def _gives_up_closing(self) -> bool:
        """Whether `close` has tried every address, and the session would expire about now anyway."""
        if self._closing_since is None or self.lease.remaining():
            return False
        return self._members.failures - self._closing_since > self._members.round_length

    def _is_final(self, problem: errors.GroveError) -> bool:
        self._unusable = self._unusable + 1 if problem.reason in _UNUSABLE else 0
        if self._credential:
            return problem.reason in _DENIES_SESSION
        is_misconfigured = self._unusable >= self._members.round_length or problem.reason == "BAD_ARGUMENTS"
        return (self._is_first and is_misconfigured) or problem.reason == "AUTH_FAILED"

    def _finish(self, end: errors.GroveError) -> None:
        if end.reason == "WRONG_SECRET":
            end = errors.SessionExpiredError(str(end), "SESSION_EXPIRED")
        self.end = end
        self.lease.ended()
        self.window.end(end)
        self.watches.end_of_session(end)
        self.turns.broken()
        if not self.opened.done():
            self.opened.set_exception(end)
            self.opened.exception()  # Stops asyncio from logging the error if `open` no longer waits.
        self._changed()

    async def _serve(self, stream: Stream) -> bool:
        """Open a stream and use it. Returns True if the session is closed, False after a GOAWAY; raises otherwise."""
        self._successor, window = None, self.window
        tasks: list[asyncio.Task[None]] = []
        try:
            heartbeats = await self._attach(stream)
            stream.call.on_bytes = lambda count: heartbeats.record_progress() if self._is_progress(count) else None
            tasks = [
                asyncio.create_task(self._read(stream, heartbeats), name="grove-reader"),
                asyncio.create_task(self._write(stream, heartbeats), name="grove-writer"),
                asyncio.create_task(heartbeats.until_silent(lambda: window.find(window.large_xid)), name="grove-quiet"),
                asyncio.create_task(self._connect_successor(stream), name="grove-handover"),
            ]
            reader, _, silence, handover = tasks
            await asyncio.wait({reader, silence, handover}, return_when=asyncio.FIRST_COMPLETED)
            if self._closing_since is not None:  # Stay on this stream: a Close frame may be in flight on it.
                await asyncio.wait({reader, silence}, return_when=asyncio.FIRST_COMPLETED)
            if not reader.done() and silence.done():
                raise errors._break(f"member {stream.member} is not responding")
            (reader if reader.done() else handover).result()
            return reader.done()
        finally:
            self.is_connected = False
            self.turns.broken()
            stream.close()
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)

    def _is_progress(self, count: int) -> bool:
        """Whether a socket read of `count` bytes shows that the member is alive. A proxy sends control frames even if
        its member is dead, so control frames count only during an upload.
        """
        return count > _CONTROL_BYTES_MAX or bool(self.window.find(self.window.large_xid) and self.lease.remaining())

    async def _connect_successor(self, old: Stream) -> None:
        """Wait for a GOAWAY, then open the next connection while the old stream stays in use.

        Repeated GOAWAYs cause a backoff.
        """
        began = time.monotonic()
        await old.call.goaway.wait()
        pause = self._goaway_pause if time.monotonic() - began < _GOAWAY_SOON else 0
        self._goaway_pause = min(_GOAWAY_PAUSE_MAX, 2 * pause or _GOAWAY_SOON / 2)
        while True:
            await asyncio.sleep(pause)
            with contextlib.suppress(errors.GroveError, TimeoutError), contextlib.ExitStack() as unused:
                stream = unused.enter_context(contextlib.closing(self._dial(self._members.current)))
                async with asyncio.timeout(self.lease.timeout / 3):
                    await stream.call.connect()
                self._successor, _ = stream, unused.pop_all()
                return
            pause = self._members.failed(self.lease.timeout, lease=0)

    async def _attach(self, stream: Stream) -> Heartbeats:
        """Open or attach the session."""
        first = session_pb2.ConnectRequest(open=self._open)
        if self._credential:
            first.attach.CopyFrom(session_pb2.Attach(session=self._credential, last_zxid_seen=self.last_zxid))
            first.attach.zone = self._open.zone
        limits = self._members.limits(self.lease.timeout, bool(self._credential), self.lease.remaining())
        try:
            opened, sent = await stream.open(first, *limits)
        except errors.GroveError as problem:
            if problem.reason in _DENIES_SESSION and not self._members.trusts_rejection(self.lease.remaining() > 0):
                raise stream.failure("does not know the session, and may belong to another ensemble") from None
            raise
        if self._members.is_learned and self._is_other_timeline(opened.header):
            raise stream.failure(f"belongs to another ensemble ({opened.header.cluster}), not to {self._cluster}")
        confirmation_limit = _seconds(opened.confirmation_limit)
        if confirmation_limit <= 0:  # Such a member would extend the lease without the leader.
            raise stream.too_old()
        self._opened(opened)
        self.lease.confirmed(sent)
        self._follow_zone(stream, opened.zone_advice)
        if self._tokens:
            self._tokens.restart()
            self._outage.waiting(stream.member, f"member {stream.member} has not accepted the token yet")
        else:
            self._ready()
        return Heartbeats(sent, self.lease.timeout / 3, confirmation_limit)

    def _is_other_timeline(self, header: common_pb2.ResponseHeader) -> bool:
        """Whether the ensemble has another name or ID, or a lower zxid than the client has seen.

        The client accepts such an ensemble only at a configured address. An empty ID is unknown.
        """
        is_other_id = len({self._ensemble_id, header.ensemble} - {""}) > 1
        is_behind = not self._credential and header.zxid < self.last_zxid
        return is_other_id or is_behind or self._cluster not in ("", header.cluster)

    def _opened(self, response: session_pb2.Opened) -> None:
        if self._is_other_timeline(response.header):
            self.last_zxid = response.header.zxid
            self.watches.begin_again(self.last_zxid)
        self._credential = self._credential or response.session
        self._cluster = response.header.cluster
        self._ensemble_id = response.header.ensemble
        self.lease.timeout = _seconds(response.timeout)
        self.window.writes_max = max(1, response.writes_in_flight_max)
        self.window.request_bytes_max = response.request_bytes_max
        self._members.served()
        self._members.learn(response.members)
        if self._closing_since is not None:
            self._closing_since = 0
        self._saw(response.header.zxid)

    def _follow_zone(self, stream: Stream, advice: common_pb2.ZoneAdvice) -> None:
        if self._members.advise(advice.members, advice.inside, self.lease.timeout) and self._closing_since is None:
            raise stream.failure("is outside of the client's zone")

    def _ready(self) -> None:
        """The stream is authenticated, and accepts requests."""
        if self.is_connected or self._rejection:
            return
        self.window.attached(self.watches.carry_over())
        self.is_connected = True
        self._outage.connected(self._address)
        if not self.opened.done():
            self.opened.set_result(None)
        self._changed()

    def _handle_token_response(self, tokens: Tokens, response: session_pb2.Response) -> None:
        """After a rejection the stream stays open, and keeps the session alive."""
        tokens.record_response(not response.HasField("error"))
        if not response.HasField("error"):
            self._ready()
            return
        problem = errors.of_answer(response.error)
        if not self.is_connected:
            self._outage.failed(self._address, problem)
        self._report_suspension()
        _LOG.warning("event=token_refused reason=%r", str(problem))
        if problem.reason == "TOKEN_EXPIRED" and self._is_first and not self.opened.done():
            self._rejection, self._closing_since = problem, 0

    async def _read(self, stream: Stream, heartbeats: Heartbeats) -> None:
        """Process the frames of the member until it closes the session or ends the stream."""
        while True:
            frame = await stream.read()
            heartbeats.record_progress()
            match frame.WhichOneof("frame"):
                case "items":
                    for item in frame.items.items:
                        self._take(item)
                    self._wake.set()
                case "heartbeat_ack":
                    self._acknowledged(frame.heartbeat_ack)
                    if sent := heartbeats.acknowledge():
                        self.lease.confirmed(sent)
                    self._follow_zone(stream, frame.heartbeat_ack.zone_advice)
                case "contact_changed":  # No supported member sends this frame.
                    raise stream.too_old()
                case "closed":
                    if self._closing_since is None:
                        raise errors.SessionExpiredError("the session was closed by another client", "SESSION_EXPIRED")
                    return

    def _acknowledged(self, response: session_pb2.HeartbeatAck) -> None:
        self._saw(response.zxid)
        if self.is_connected:  # Watches are registered on a stream only once it is connected.
            self.watches.complete_up_to(response.zxid)
        if response.members:
            self._members.learn(response.members)

    def _take(self, item: session_pb2.Item) -> None:
        if self._root:
            _root.remove(self._root, item)
        if item.HasField("event"):
            self._saw(item.event.zxid)
            self.turns.take(item.event)
            self.watches.take(item.event)
            return
        response = item.response
        if self._tokens and self._tokens.xid and response.xid == self._tokens.xid:
            self._handle_token_response(self._tokens, response)
            return
        pending = self.window.find(response.xid)
        if pending is None:
            return
        if response.HasField("error"):
            error = errors.of_answer(response.error)
            # A write that a tenant limit rejects is not resent, because it has used up its write number.
            is_repeated = pending.is_write and "tenant" not in error.metadata
            is_retryable = (is_repeated or pending.is_of_stream) and error.reason in _RETRYABLE
            is_of_another = error.reason == "SESSION_EXPIRED" and pending.request.list_ephemerals.session_id != 0
            ends_stream = error.reason in _ENDS_STREAM and not is_of_another
            if ends_stream or (is_retryable and not self.watches.is_excess(pending, error)):
                raise error
        self.window.record_response(pending)
        self._saw(response.zxid)
        self.watches.complete_up_to(response.zxid)
        pending.complete(response)

    def _saw(self, zxid: int) -> None:
        self.last_zxid = max(self.last_zxid, zxid)

    async def _write(self, stream: Stream, heartbeats: Heartbeats) -> None:
        """Send a heartbeat whenever one is due, requests as they come, and Close at the end."""
        try:
            while True:
                self._wake.clear()
                large_xid = self.window.large_xid
                if heartbeats.due_in() <= 0:
                    frame = self._heartbeat(heartbeats)
                elif requests := self._next_requests():
                    if self.window.large_xid != large_xid:  # A large request: renew the lease before its transfer.
                        await stream.write(self._heartbeat(heartbeats))
                    frame = session_pb2.ConnectRequest(requests=requests)
                elif self._closing_since is not None and self._has_nothing_to_send():
                    self.lease.ended()  # Others may get this session's locks before the Close is confirmed.
                    frame = session_pb2.ConnectRequest(close=session_pb2.Close())
                else:
                    timer = asyncio.get_running_loop().call_later(heartbeats.due_in(), self._wake.set)
                    try:
                        await self._wake.wait()
                    finally:
                        timer.cancel()
                    continue
                if not await stream.write(frame) or frame.HasField("close"):
                    return
        except Exception:
            _LOG.exception("event=client_defect")  # Without heartbeats, the stream will time out.

    def _heartbeat(self, heartbeats: Heartbeats) -> session_pb2.ConnectRequest:
        heartbeats.sending()
        beat = session_pb2.Heartbeat(acknowledged_write_number=self.window.acknowledged)
        return session_pb2.ConnectRequest(heartbeat=beat)

    def _next_requests(self) -> session_pb2.Requests | None:
        if self._tokens and (requests := self._tokens.next_frame(self.window)):
            return requests
        return self.window.next_frame() if self.is_connected else None

    def _has_nothing_to_send(self) -> bool:
        """Whether the Close frame may be sent: no request is pending, or the stream has no valid token.

        Closing does not wait for a valid token, only for the response to a token that was already sent.
        """
        return self.window.is_empty if self.is_connected else not (self._tokens and self._tokens.xid)


def _seconds(span: Duration) -> float:
    return span.seconds + span.nanos / 1e9


def duration(seconds: float) -> Duration:
    """Convert seconds to the message of the protocol."""
    return Duration(seconds=int(seconds), nanos=int(seconds % 1 * 1e9))
