"""Requests that break their streams, slow transfers, and GOAWAY."""

import asyncio
from typing import Any

import pytest

import grove
from conftest import line_to
from fake_member import fake_member
from grove._members import Members
from grove._stream import Stream
from grove._window import Pending, Window
from grove.v1.session_pb2 import Request
from test_grpc import goaway


class Client(grove.Client):
    """Records its streams, so that a test can give them frames as a proxy would."""

    def __init__(self, servers: str, **options: Any) -> None:
        super().__init__(servers, **{"session_timeout": 60, **options})
        self.streams: list[Stream] = []

    async def __aenter__(self) -> Client:
        await self.open()
        return self

    def _dial(self, member: str) -> Stream:
        self.streams.append(super()._dial(member))
        return self.streams[-1]


def sent(window: Window) -> list[str]:
    requests = window.next_frame()
    return [request.get.path for request in requests.requests] if requests else []


@pytest.mark.parametrize("is_cancelled", [False, True])
async def test_after_two_streams_without_progress_the_oldest_request_is_sent_alone(is_cancelled: bool) -> None:
    window, (first, second) = Window(""), (Pending(Request(get={"path": path})) for path in "ab")
    window.writes_max = 10
    window.add(first)
    window.add(second)
    for is_break in (False, True, False, True):
        window.attached([])
        assert sent(window) == ["a", "b"]
        assert not window.broken(is_break)
    window.attached([])
    if is_cancelled:
        first.answer.cancel()
    else:
        assert (sent(window), sent(window)) == (["a"], [])
        window.record_response(first)
    assert (sent(window), window.stalled_streams) == (["b"], 0)


def test_the_backoff_grows_with_streams_without_progress() -> None:
    def delay() -> float:
        members.served()
        return members.failed(60, lease=60, stalled_streams=3)

    members = Members(["a:1"])
    assert 0.2 < max(delay() for _ in range(100)) <= 0.4


async def test_streams_rejected_by_the_member_do_not_count_as_broken() -> None:
    async with fake_member() as member, Client(member.address) as client:
        member.responses_requests = False
        writing = asyncio.create_task(client.set("/x", b""))
        for number in range(8):
            await member.request("set")
            member.responses_requests = number == 7
            member.reject("NO_LEADER")
            member.rejection = ""
        await writing


async def test_a_heartbeat_precedes_a_large_request() -> None:
    async with fake_member() as member, Client(member.address) as client:
        for size, heartbeats in ((60_000, 0), (70_000, 1)):
            await client.set("/x", bytes(size))
            assert member.heartbeats.qsize() == heartbeats


async def test_an_upload_may_be_silent_for_half_the_session_timeout() -> None:
    async with fake_member() as member:
        member.responses_heartbeats, member.responses_requests, member.confirmation_limit = False, False, 0.01
        async with Client(member.address, session_timeout=1.2) as client:
            began = asyncio.get_running_loop().time()
            writing = asyncio.create_task(client.set("/x", bytes(70_000)))
            for _ in range(len(client.streams) + 1):
                await member.peers.get()
            assert asyncio.get_running_loop().time() - began > 0.59
            writing.cancel()


@pytest.mark.parametrize(("size", "is_progress"), [(1, False), (70_000, True)])
async def test_control_frames_are_progress_only_during_an_upload(size: int, is_progress: bool) -> None:
    async with fake_member() as member, Client(member.address) as client:
        member.responses_requests = False
        writing = asyncio.create_task(client.set("/x", bytes(size)))
        await member.request("set")
        session = client._linked().session
        assert (session._is_progress(13), session._is_progress(1_000)) == (is_progress, True)
        writing.cancel()


async def test_moves_at_goaway_without_suspension_or_a_hot_loop() -> None:
    async with fake_member() as member, Client(member.address) as client:
        states = client.states()
        await anext(states)
        await member.peers.get()
        for _ in range(2):
            began = asyncio.get_running_loop().time()
            client.streams[-1].call.data_received(goaway(1, 0))
            await member.peers.get()
            await client.sync()
        assert asyncio.get_running_loop().time() - began > 0.4
        assert client.streams[0].call._end
    assert [state async for state in states] == [grove.State.CLOSED]


async def test_keeps_its_stream_after_goaway_while_no_connection_succeeds() -> None:
    async with fake_member() as member, line_to(member.address) as line, Client(line.address) as client:
        line.rejects_new = True
        client.streams[0].call.data_received(goaway(1, 0))
        for _ in range(2):
            line.rejection.clear()
            await line.rejection.wait()
        await client.sync()
        line.rejects_new = False
        assert await member.peers.get() != await member.peers.get()


async def test_a_malformed_retry_delay_is_ignored() -> None:
    async with fake_member() as member, Client(member.address) as client:
        client.streams[0].call._finish(grove.OverloadedError("busy", "OVERLOADED", {"retry_after_ms": "soon"}))
        await client.sync()
