"""Tests the transport against responses from proxies and other servers."""

import asyncio
import contextlib
import socket
from unittest import mock

import pytest
from hpack import Encoder

import grove
from grove import _grpc
from grove._grpc import Call
from grove.testing import Member

SETTINGS = bytes([0, 0, 0, 4, 0, 0, 0, 0, 0])


async def call(member: str, method: str) -> bytes:
    with contextlib.closing(Call(member, None)) as made:
        await made.connect()
        made.begin(method)
        await made.write(b"", is_last=True)
        return await made.read()


@pytest.mark.parametrize("answer", [b"", b"HTTP/1.1 400 Bad Request\r\n\r\n", SETTINGS + bytes(9), SETTINGS])
async def test_another_kind_of_server(answer: bytes) -> None:
    def serve(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        writer.write(answer)
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        with pytest.raises(grove.RequestTimeoutError, match="member 127"):
            await call(f"127.0.0.1:{server.sockets[0].getsockname()[1]}", "/a/B")


async def test_a_status_without_a_message(grove_member: Member) -> None:
    with pytest.raises(grove.GroveError, match="UNIMPLEMENTED"):
        await call(grove_member.servers, "/no.Such/Method")
    with pytest.raises(grove.SessionExpiredError):
        grove_member.expire(1 << 40)


def frame(kind: int, stream: int, body: bytes, flags: int = 0) -> bytes:
    return len(body).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + body


def headers(status: str) -> bytes:
    return frame(1, 1, Encoder().encode([(":status", status)]), flags=4)


def goaway(last_stream: int, error: int) -> bytes:
    return frame(7, 0, last_stream.to_bytes(4, "big") + error.to_bytes(4, "big"))


def begun(settings: bytes = SETTINGS) -> tuple[Call, mock.Mock]:
    made, transport = Call("proxy:1", None), mock.Mock(is_closing=lambda: False)
    made.connection_made(transport)
    made.data_received(settings)
    made.begin("/a/B")
    return made, transport


async def test_a_call_continues_after_a_graceful_goaway() -> None:
    made, _ = begun()
    parts = (b"\0\0", b"", b"\0\0\3a", b"bc\0\0\0\0\0\0\0\0\0\1d")
    made.data_received(goaway(1, 0) + headers("200") + b"".join(frame(0, 1, part) for part in parts))
    assert await made.write(b"more")
    assert [await made.read() for _ in range(3)] == [b"abc", b"", b"d"]


@pytest.mark.parametrize(
    ("answer", "text"),
    [
        (goaway(0, 0), "NO_ERROR"),
        (goaway(1, 11), "ENHANCE_YOUR_CALM"),
        (headers("502") + frame(0, 1, b"<html>"), "HTTP status 502"),
        (headers("200") + frame(0, 1, b"\0\xff\0\0\0"), "too large"),
    ],
)
async def test_the_end_of_a_call_has_its_reason(answer: bytes, text: str) -> None:
    made, _ = begun()
    made.data_received(answer)
    with pytest.raises(grove.RequestTimeoutError, match=text):
        await made.read()


async def test_a_proxy_that_allows_no_stream() -> None:
    made, _ = begun(frame(4, 0, bytes([0, 3, 0, 0, 0, 0])))
    assert not await made.write(b"")


async def test_nothing_is_written_to_a_transport_that_closes() -> None:
    made, transport = begun()
    transport.is_closing, transport.write.side_effect = lambda: True, RuntimeError("as uvloop does")
    await made.write(b"")


async def test_a_slow_connect_can_succeed_after_the_next_address_is_tried(monkeypatch: pytest.MonkeyPatch) -> None:
    attempts, second = [], asyncio.Event()

    async def connect_to(address: str) -> str:
        attempts.append(address)
        if len(attempts) == 2:
            second.set()
            raise OSError("no route")
        await second.wait()
        return address

    monkeypatch.setattr(socket, "getaddrinfo", lambda *_, **__: [("one",), ("two",)])
    monkeypatch.setattr(_grpc, "_connect_to", connect_to)
    monkeypatch.setattr(_grpc, "_NEXT_ADDRESS_AFTER", 0)
    connected: object = await _grpc._connect("name", 1)
    assert connected == attempts[0]
