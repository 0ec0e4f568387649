"""Tests lease renewal and expiry, with fake members that misbehave on demand."""

import asyncio
import time

import pytest

import grove
from fake_member import CZXID, fake_member
from grove import _window
from grove._lease import Heartbeats, Lease, Moment
from grove.v1 import common_pb2

SHORT = 1.0


async def use_up_the_lease(client: grove.Client) -> None:
    while client.lease_remaining():
        await client.exists("/")


def test_the_lease_counts_from_the_sending_and_allows_for_clock_rates() -> None:
    lease, now = Lease(1000), Moment.now()
    lease.confirmed(Moment(now.steady - 100, now.wall - 100))
    assert 800 < lease.remaining() <= 880


async def test_a_lock_is_lost_and_removed_without_heartbeats_although_requests_succeed() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=SHORT) as client:
        async with client.lock("/x") as held:
            member.responses_heartbeats = False
            await use_up_the_lease(client)
            assert held.lost.is_set()
            await member.heartbeats.get()
            deletion = (await member.request("delete")).delete
            assert (deletion.path, deletion.expected_mzxid) == (held.znode, CZXID)
        await client.sync()
        assert not any(member.requests.get_nowait().HasField("delete") for _ in range(member.requests.qsize()))


async def test_a_lock_is_not_handed_over_without_a_lease() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=SHORT) as client:
        member.responses_heartbeats = False
        await use_up_the_lease(client)
        await client.sync()
        await member.request("sync")
        locking = asyncio.create_task(client.lock("/x").__aenter__())
        await member.request("exists")
        await client.sync()
        assert not locking.done()
        member.responses_heartbeats = True
        member.reject("NO_LEADER")
        member.rejection = ""
        assert (await locking).fencing_token == CZXID


async def test_the_lease_ends_before_the_session_is_closed() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.responses_close = False
        held = await client.lock("/x").__aenter__()
        waiter = asyncio.create_task(held.lost.wait())
        closing = asyncio.create_task(client.close())
        await member.closes.get()
        client._opened().lease.confirmed(Moment.now())  # Simulates the response to an earlier heartbeat.
        seen = (client.lease_remaining(), held.is_certain, waiter.done())
        member.send(closed={})
        await closing
        assert seen == (0, False, True)


async def test_a_watch_rejected_as_overloaded_does_not_affect_the_stream_or_locks() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.has_room_for_watches = False
        with pytest.raises(grove.OverloadedError):
            await client.watch("/x").__aenter__()
        async with client.lock("/x") as held:
            for _ in range(3):
                await member.request("add_watch")
            assert held.is_certain
            member.czxid += 1
            await held.lost.wait()
        assert member.peers.qsize() == 1


async def test_the_limit_of_a_tenant_rejects_the_request_and_keeps_the_stream() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.full_tenant = "billing"
        with pytest.raises(grove.OverloadedError):
            await client.set("/x", b"")
        with pytest.raises(grove.OverloadedError):
            await client.watch("/x").__aenter__()
        assert member.peers.qsize() == 1


async def test_a_pause_of_the_client_is_not_the_silence_of_its_member() -> None:
    heartbeats = Heartbeats(Moment.now(), interval=60, response_timeout=0.04)
    heartbeats.sending()
    silence = asyncio.create_task(heartbeats.until_silent())
    await asyncio.sleep(0)
    time.sleep(0.05)  # noqa: ASYNC251 - this is the pause
    for _ in range(3):
        await asyncio.sleep(0)
    assert not silence.done()
    await silence


async def test_a_lock_retries_temporarily_rejected_reads() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.read_rejections = [common_pb2.ERROR_REASON_STALE_READ_REFUSED, common_pb2.ERROR_REASON_OVERLOADED]
        async with client.lock("/x") as held:
            member.read_rejections = [common_pb2.ERROR_REASON_OVERLOADED]
            await member.request("add_watch")
            for _ in range(2):
                await member.request("exists")
            assert held.is_certain


async def test_every_call_has_the_request_timeout() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.responses_requests = False
        client._request_timeout = 0.01
        group = client.group("/x")
        for call in (group.members(), anext(group.changes()), client.election("/x").leader()):
            with pytest.raises(grove.RequestTimeoutError):
                await call
        with pytest.raises(grove.RequestTimeoutError):
            await client.watch("/x").__aenter__()
        with pytest.raises(grove.OutcomeUnknownError):
            await group.join("me")


async def test_unread_changes_are_limited_by_their_bytes() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        async with client.watch("/x", with_data=True) as changes:
            for zxid in range(1, 4):
                event = {"watch_ids": [1], "type": grove.ChangeType.DATA_CHANGED.value, "zxid": zxid}
                member.send(items={"items": [{"event": {**event, "node": {"data": bytes(16 << 20)}}}]})
            await client.sync()
            change = await changes.next()
        assert (change.type, change.zxid) == (grove.ChangeType.RESYNC, 3)


async def test_recipes_bypass_a_full_queue(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_window, "_WAITING_MAX", 2)
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        calls = client.sync(), client.sync(), client.sync(), client.lock("/x").__aenter__()
        outcomes = await asyncio.gather(*calls, return_exceptions=True)
        assert [type(outcome) for outcome in outcomes] == [int, int, grove.OverloadedError, grove.Held]


async def test_a_write_with_an_internal_error_may_be_applied() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.responses_requests = False
        writing = asyncio.create_task(client.set("/x", b""))
        error = {"reason": common_pb2.ERROR_REASON_INTERNAL}
        member.send(items={"items": [{"response": {"xid": (await member.request("set")).xid, "error": error}}]})
        with pytest.raises(grove.GroveError) as failure:
            await writing
        assert failure.value.metadata["applied"] == "perhaps"


async def test_the_first_load_of_a_cache_is_repeated() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60) as client:
        member.read_rejections = [common_pb2.ERROR_REASON_COMPACTED]
        async with client.cache("/x"):
            assert not member.read_rejections
