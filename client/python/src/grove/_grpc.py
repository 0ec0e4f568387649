"""One gRPC call on its own connection, implemented with asyncio and `h2`.

grpcio is not usable here: its native threads make it hang in a forked child and under gevent.
"""

import asyncio
import base64
import random
import socket
import ssl
import struct
from collections import deque
from collections.abc import Callable, Iterable
from typing import Any, cast
from urllib.parse import unquote

from h2 import events
from h2.config import H2Configuration
from h2.connection import H2Connection
from h2.errors import ErrorCodes
from h2.exceptions import H2Error
from h2.settings import SettingCodes

from grove import _causes, _threads, errors

_PREFIX = struct.Struct(">BI")  # Before each message: whether it is compressed, and its length.
_MESSAGE_BYTES_MAX = 64 << 20
_WINDOW_BYTES = 8 << 20
_FRAME_BYTES_MAX = 256 << 10
_STREAM = 1
_GOAWAY = 7
_NEXT_ADDRESS_AFTER = 0.25
_STATUS = {"4": "DEADLINE_EXCEEDED", "8": "RESOURCE_EXHAUSTED", "12": "UNIMPLEMENTED", "14": "UNAVAILABLE"}


class _Connection(H2Connection):
    """Ignores a graceful GOAWAY, so that the call continues; `h2` itself would reject every later frame."""

    goaway: asyncio.Event

    def _receive_frame(self, frame: Any) -> list[events.Event]:
        if frame.type == _GOAWAY and not frame.error_code and frame.last_stream_id >= _STREAM:
            self.goaway.set()
            return []
        return super()._receive_frame(frame)


class _Buffer:
    """Collects the data of HTTP/2 frames, and copies it only once: into the gRPC message."""

    def __init__(self) -> None:
        self._parts: deque[memoryview] = deque()
        self.size = 0

    def add(self, data: bytes) -> None:
        self._parts.append(memoryview(data))
        self.size += len(data)

    def take(self, size: int) -> bytes:
        self.size -= size
        taken = []
        while size:
            part = self._parts.popleft()
            if len(part) > size:
                self._parts.appendleft(part[size:])
            taken.append(part[:size])
            size -= len(taken[-1])
        return b"".join(taken)


class Call(asyncio.Protocol):
    """One gRPC call. One task may read while another one writes. All failures are a `GroveError`."""

    def __init__(self, member: str, tls: ssl.SSLContext | None) -> None:
        self._member = member
        self._tls = tls
        self.on_bytes: Callable[[int], None] = lambda count: None
        self._h2 = _Connection(H2Configuration(header_encoding="latin-1"))
        self.goaway = self._h2.goaway = asyncio.Event()
        self._transport: asyncio.Transport | None = None
        self._received = _Buffer()
        self._headers: dict[Any, Any] = {}
        self._is_accepted = False
        self._is_ready = False
        self._end: errors.GroveError | None = None
        self._readable = asyncio.Event()
        self._writable = asyncio.Event()

    async def connect(self) -> None:
        """Resolve the member's name, and return when one of its addresses speaks HTTP/2."""
        if self._is_ready:
            return
        host, _, port = self._member.rpartition(":")
        host = host.strip("[]")
        name = host.removesuffix(".") if self._tls else None  # Certificates omit the trailing dot.
        try:
            connected = await _connect(host, int(port))
            self._is_accepted = True
            await asyncio.get_running_loop().create_connection(
                lambda: self, sock=connected, ssl=self._tls, server_hostname=name
            )
        except (OSError, ValueError) as problem:
            self._broken(problem)
        while not self._is_ready:
            await self._wait_readable()

    def begin(self, method: str, metadata: Iterable[tuple[str, str]] = ()) -> None:
        """Begin the call; the first `write` sends its headers."""
        target = [(":scheme", "https" if self._tls else "http"), (":authority", self._member), (":path", method)]
        content = [("content-type", "application/grpc"), ("te", "trailers")]
        try:
            self._h2.send_headers(_STREAM, [(":method", "POST"), *target, *content, *metadata])
        except H2Error as problem:  # An overloaded proxy may allow no stream at all.
            self._broken(problem)

    async def write(self, message: bytes, is_last: bool = False) -> bool:
        """Send a message. Returns False when the call has ended; `read` then raises the reason."""
        rest = memoryview(_PREFIX.pack(0, len(message)) + message)
        while rest and not self._end:
            size = min(self._h2.local_flow_control_window(_STREAM), self._h2.max_outbound_frame_size)
            if size > 0:
                self._h2.send_data(_STREAM, bytes(rest[:size]), end_stream=is_last and len(rest) <= size)
                rest = rest[size:]
            else:
                self._flush()
                self._writable.clear()
                await self._writable.wait()
        self._flush()
        return not self._end

    async def read(self) -> bytes:
        """Return the next message; raises the reason when the call has ended. Cancelling it abandons the call."""
        while self._received.size < _PREFIX.size:
            await self._wait_readable()
        is_compressed, length = _PREFIX.unpack(self._received.take(_PREFIX.size))
        if is_compressed or length > _MESSAGE_BYTES_MAX:
            self._broken("a message is compressed or too large")
            await self._wait_readable()
        while self._received.size < length:
            await self._wait_readable()
        return self._received.take(length)

    async def _wait_readable(self) -> None:
        if self._end:
            raise self._end
        self._readable.clear()
        await self._readable.wait()

    def close(self) -> None:
        if self._transport:
            self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)
        self._h2.initiate_connection()
        self._h2.update_settings({SettingCodes.INITIAL_WINDOW_SIZE: _WINDOW_BYTES, SettingCodes.ENABLE_PUSH: 0})
        self._h2.update_settings({SettingCodes.MAX_FRAME_SIZE: _FRAME_BYTES_MAX})
        self._h2.max_inbound_frame_size = _FRAME_BYTES_MAX  # Set early: large frames may come with the settings ACK.
        self._h2.increment_flow_control_window(_WINDOW_BYTES)
        self._flush()

    def data_received(self, data: bytes) -> None:
        if self._end:
            return
        self.on_bytes(len(data))
        try:
            for event in self._h2.receive_data(data):
                self._take(event)
        except (H2Error, ValueError) as problem:
            self._broken(f"the response is not gRPC: {problem!r}")
        self._flush()

    def connection_lost(self, exc: Exception | None) -> None:
        self._broken(exc or "the connection was closed")

    def _take(self, event: Any) -> None:
        if isinstance(event, events.DataReceived):
            self._received.add(event.data)
            self._h2.acknowledge_received_data(event.flow_controlled_length, _STREAM)
            self._readable.set()
        elif isinstance(event, events.WindowUpdated):
            self._writable.set()
        elif isinstance(event, events.RemoteSettingsChanged):
            self._is_ready = True
            self._readable.set()
            self._writable.set()
        elif isinstance(event, events.ResponseReceived | events.TrailersReceived):
            self._headers.update(event.headers)
            if self._headers.get(":status") != "200":  # Not gRPC: the body is a proxy's error page.
                self._finish(self._status())
        elif isinstance(event, events.StreamEnded):
            self._finish(self._status())
        elif isinstance(event, events.StreamReset | events.ConnectionTerminated):
            if event.error_code == ErrorCodes.INADEQUATE_SECURITY and not self._tls:
                self._finish(errors._break(f"member {self._member}: {_causes.TLS_REQUIRED}", "TLS_FAILED"))
            else:
                self._broken(f"the call was ended with {event.error_code!r}")

    def _status(self) -> errors.GroveError:
        code = self._headers.get("grpc-status")
        if code is None:
            status = str(self._headers.get(":status"))
            hint = "" if status.startswith("5") or status in ("413", "429") else f"; {_causes.WRONG_PORT}"
            return errors._of_status(self._member, "UNAVAILABLE", f"HTTP status {status}{hint}")
        text = "it closed the stream" if code == "0" else unquote(self._headers.get("grpc-message", ""))
        if _STATUS.get(code) == "UNIMPLEMENTED":
            text += f"; {_causes.WRONG_PORT}"
        details = base64.b64decode(self._headers.get("grpc-status-details-bin", "") + "==")
        return errors._of_status(self._member, _STATUS.get(code, f"status {code}"), text, details)

    def _broken(self, why: Exception | str) -> None:
        is_tls = _causes.is_tls(why)
        is_foreign = self._is_accepted and not self._is_ready and not is_tls
        text = _causes.before_http2(why, bool(self._tls)) if is_foreign else _causes.describe(why)
        self._finish(errors._break(f"member {self._member}: {text}", "TLS_FAILED" if is_tls else "REQUEST_TIMEOUT"))

    def _finish(self, why: errors.GroveError) -> None:
        self._end = self._end or why
        self._readable.set()
        self._writable.set()

    def _flush(self) -> None:
        """Write the pending HTTP/2 data, unless the transport is closing.

        A transport closes before `connection_lost` is called, and uvloop's transport then rejects a write.
        """
        transport = self._transport
        if transport and not self._end and not transport.is_closing() and (data := self._h2.data_to_send()):
            transport.write(data)


async def _connect(host: str, port: int) -> socket.socket:
    """Try the addresses of a name in a random order: the first may belong to a member that cannot serve."""
    resolve = _threads.original("socket", "getaddrinfo")
    try:
        addresses = resolve(host, port, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST)
    except socket.gaierror:
        addresses = await _threads.call("grove-resolver", lambda: resolve(host, port, type=socket.SOCK_STREAM))
    if isinstance(addresses, Exception):
        raise addresses
    return await _first_connection(random.sample(addresses, len(addresses)))


async def _first_connection(addresses: list[Any]) -> socket.socket:
    """Return the first connection that succeeds. A slow attempt continues while the next addresses are tried."""
    attempts: set[asyncio.Task[socket.socket]] = set()
    try:
        while True:
            if addresses:
                attempts.add(asyncio.create_task(_connect_to(*addresses.pop())))
            delay = _NEXT_ADDRESS_AFTER if addresses else None
            done, _ = await asyncio.wait(attempts, timeout=delay, return_when=asyncio.FIRST_COMPLETED)
            for attempt in done:
                attempts.remove(attempt)
                if not attempt.exception() or not (attempts or addresses):
                    return attempt.result()
    finally:
        for attempt in attempts:
            attempt.cancel()
            attempt.add_done_callback(_discard)


def _discard(attempt: asyncio.Task[socket.socket]) -> None:
    if not attempt.cancelled() and not attempt.exception():
        attempt.result().close()


async def _connect_to(family: int, kind: int, protocol: int, _name: str, address: Any) -> socket.socket:
    connection = socket.socket(family, kind, protocol)
    try:
        connection.setblocking(False)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        await asyncio.get_running_loop().sock_connect(connection, address)
    except BaseException:
        connection.close()
        raise
    return connection
