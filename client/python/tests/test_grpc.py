"""What is no member, or speaks another protocol, causes a typed error."""

from __future__ import annotations

import asyncio
import contextlib

import pytest

import grove
from conftest import Ensemble
from grove._grpc import Call
from grove.testing import Member

SETTINGS = bytes([0, 0, 0, 4, 0, 0, 0, 0, 0])


async def call(member: str, method: str, tls: grove.Tls | None = None) -> bytes:
    with contextlib.closing(Call(member, tls._context() if tls else None)) as made:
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
        with pytest.raises(grove.RequestTimeoutError, match="UNAVAILABLE"):
            await call(f"127.0.0.1:{server.sockets[0].getsockname()[1]}", "/a/B")


async def test_a_status_without_a_message(grove_member: Member) -> None:
    with pytest.raises(grove.GroveError, match="UNIMPLEMENTED"):
        await call(grove_member.servers, "/no.Such/Method")
    with pytest.raises(grove.SessionExpiredError):
        grove_member.expire(1 << 40)


async def test_tls_on_one_side_only(grove_member: Member, secure: Ensemble) -> None:
    method = "/grove.v1.SessionService/WhoAmI"
    with pytest.raises(grove.TlsError):
        await call(grove_member.servers, method, grove.Tls(secure.folder / "certs/ca.crt"))
    with pytest.raises(grove.RequestTimeoutError):
        await call(secure.servers, method)
