"""The typed calls, the counter, the cache, and lock handover."""

import asyncio
from typing import Any

import pytest
from opentelemetry import propagate, trace

import grove
import grove.sync
from conftest import line_to
from fake_member import fake_member
from grove import CreateMode, IfExists, operations
from grove.testing import Member
from grove.v1 import session_pb2


def test_creates_with_a_time_to_live_or_if_missing(grove_client: grove.sync.Client) -> None:
    assert grove_client.create("/a", b"1", mode=CreateMode.TTL, ttl=90.5).stat.ttl_ms == 90_500
    assert not grove_client.create("/a", b"2", if_exists=IfExists.KEEP).is_new
    before = grove_client.get("/a")
    grove_client.create("/a", b"3", if_exists=IfExists.SET_DATA)
    assert (before.data, grove_client.get("/a").data) == (b"1", b"3")
    assert grove_client.get("/a", at_zxid=before.stat.mzxid).data == b"1"
    with pytest.raises(grove.BadVersionError):
        grove_client.set("/a", b"4", mzxid=before.stat.mzxid)
    with pytest.raises(ValueError, match="TTL"):
        grove_client.create("/b", mode=CreateMode.TTL, ttl=float("nan"))


def test_lists_and_scans_over_several_pages(grove_client: grove.sync.Client) -> None:
    data = bytes(400_000)
    for name in "abcdef":
        grove_client.create(f"/t/{name}", data, parents=grove.CreateParents.PERSISTENT)
    grove_client.create("/t/a/deep", mode=CreateMode.EPHEMERAL)
    assert [entry.data for entry in grove_client.list_children("/t", with_data=True)] == [data] * 6
    listed = grove_client.list_children("/t", before="f", descending=True, limit=2)
    assert [(entry.path, entry.data) for entry in listed] == [("/t/e", None), ("/t/d", None)]
    assert grove_client.list_children("/t", ephemeral=True) == []
    assert [entry.name for entry in grove_client.scan("/t", with_data=True)] == ["t", "a", "deep", *"bcdef"]
    assert len(list(grove_client.scan("/t", depth=1))) == 7
    assert grove_client.count_descendants("/t") == grove.Descendants(7, 6 * len(data))
    assert grove_client.commit(operations.children("/t/a")) == [["deep"]]
    found, missing = grove_client.read(operations.exists("/t"), operations.get("/none"))
    assert (found.num_children, type(missing)) == (6, grove.NoNodeError)
    with pytest.raises(grove.NotEmptyError):
        grove_client.delete_tree("/t", limit=2)


def test_quotas_and_access_control_lists(grove_client: grove.sync.Client) -> None:
    quota = grove.Quota(hard_count=1)
    grove_client.create("/q", b"abc")
    grove_client.set_quota("/q", quota)
    assert grove_client.quotas() == [grove_client.get_quota("/q")] == [grove.QuotaUsage("/q", quota, 1, 3)]
    with pytest.raises(grove.QuotaExceededError):
        grove_client.create("/q/more")
    grove_client.set_quota("/q", None)
    assert grove_client.quotas() == []
    entry = grove.AclEntry("world", "anyone", "ra")
    assert grove_client.set_acl("/q", [entry], aversion=0).aversion == 1
    assert grove_client.get_acl("/q").entries == (entry,)
    assert grove.Identity("ip", "127.0.0.1") in grove_client.who_am_i()


def test_a_watch_begins_after_a_zxid(grove_client: grove.sync.Client) -> None:
    zxid = grove_client.create("/w").stat.czxid
    grove_client.create("/w/a/b", parents=grove.CreateParents.PERSISTENT)
    with grove_client.watch("/w", recursive=True, depth=1, from_zxid=zxid) as changes:
        assert changes.next().path == "/w/a"
        with pytest.raises(TimeoutError):
            changes.next(timeout=0)


async def test_a_request_carries_the_trace_of_its_caller() -> None:
    span = trace.NonRecordingSpan(trace.SpanContext(1, 2, is_remote=False))

    def blocking(address: str) -> None:
        with grove.sync.Client(address, trace=propagate.inject) as client:
            with trace.use_span(span):
                client.sync()
            client.sync()

    async with fake_member() as member:
        await asyncio.to_thread(blocking, member.address)
        assert [(await member.request("sync")).traceparent for _ in range(2)] == [f"00-{1:032}-{2:016}-00", ""]
        async with grove.Client(member.address, trace=lambda headers: headers["it fails"]) as client:
            await client.sync()


@pytest.mark.parametrize("is_accepted", [True, False])
async def test_a_counter_misses_no_addition(grove_servers: str, is_accepted: bool) -> None:
    class Client(grove.Client):
        async def add(self, path: str, delta: int) -> int:
            if not is_accepted:
                raise grove.BadArgumentsError("the member cannot parse the number", "BAD_ARGUMENTS")
            return await super().add(path, delta)

    async with Client(grove_servers) as one, Client(grove_servers) as two:
        sums = await asyncio.gather(*(client.counter("/a/n").add() for client in (one, two) * 10))
        assert sorted(sums) == list(range(1, 21))
        for delta in (2**63 - 1, 2**63):
            with pytest.raises(grove.BadArgumentsError):
                await one.counter("/a/n").add(delta)
        assert await two.counter("/a/n").get() == 20


async def test_a_cache_never_shows_a_part_of_a_commit(grove_member: Member, grove_servers: str) -> None:
    root = grove_servers.removeprefix(grove_member.servers)
    async with line_to(grove_member.servers) as line, line.client(root=root) as client:
        async with grove.Client(grove_servers) as writer:
            paths = [f"/{number}" for number in range(20)]
            await writer.commit(*(operations.create(path, b"0") for path in paths))

            async def write() -> None:
                for number in range(1, 41):
                    await writer.commit(*(operations.set(path, b"%20000d" % number) for path in paths))
                    if number % 10 == 0:
                        line.cut()
                        line.mend()

            async with client.cache("/") as cache:
                writing = asyncio.create_task(write())
                async for state in cache.changes():
                    [number] = {int(state[path].data or b"") for path in paths}
                    if number == 40:
                        break
                await writing
                assert cache.children("/") == sorted(path[1:] for path in paths)
        with pytest.raises(grove.ClosedError):
            cache.get("/0")


@pytest.mark.parametrize("permits", [1, 3])
async def test_lock_handover_needs_no_reads(grove_servers: str, permits: int) -> None:
    made: set[str | None] = set()
    holders: list[int] = [0]

    class Client(grove.Client):
        async def _request(self, request: session_pb2.Request, *others: Any, **named: Any) -> session_pb2.Response:
            made.add(request.WhichOneof("operation"))
            return await super()._request(request, *others, **named)

    async with Client(grove_servers) as client:

        async def hold() -> None:
            async with client.semaphore("/x", permits):
                holders.append(holders[-1] + 1)
                await client.sync()
                holders.append(holders[-1] - 1)

        await asyncio.gather(*(hold() for _ in range(10)))
    assert (made, max(holders)) == ({"create", "sync", "delete"}, permits)


@pytest.mark.parametrize("permits", [1, 2])
async def test_after_a_reconnect_contenders_read(grove_member: Member, grove_servers: str, permits: int) -> None:
    root = grove_servers.removeprefix(grove_member.servers)
    async with line_to(grove_member.servers) as line, line.client(root=root) as client:
        holders = [await client.semaphore("/x", permits).__aenter__() for _ in range(permits)]
        waiter = asyncio.create_task(client.semaphore("/x", permits).__aenter__())
        await asyncio.sleep(0)
        await client.sync()
        line.cut()
        line.mend()
        for _ in range(8):  # Each sync lets the waiter complete one more request.
            await client.sync()
        assert not waiter.done()
        await client.delete(holders[0].znode)
        await holders[0].lost.wait()
        assert (await waiter).is_certain


def test_the_blocking_client_has_the_recipes(grove_member: Member, grove_client: grove.sync.Client) -> None:
    client, states = grove_client, grove_client.states()
    with client.read_lock("/rw"), client.read_lock("/rw", timeout=0), client.semaphore("/s", 2) as permit:
        with pytest.raises(TimeoutError), client.write_lock("/rw", timeout=0):
            pytest.fail("a writer beside readers")
        assert next(states) is grove.State.CONNECTED
        grove_member.expire(client.session_id)
        assert permit.lost.wait()
        assert grove.State.EXPIRED in states
    election = client.election("/lead", b"me")
    leaders = election.leaders()
    assert next(leaders) is None
    for _ in range(2):  # Leading again under the same name is also reported as a change.
        with election:
            assert next(leaders) == b"me"
    with client.cache("/n") as cache:
        changes = cache.changes()
        assert next(changes) == {}
        assert client.counter("/n").add(5) == 5
        assert next(changes)["/n"].data == b"5"
    client.close()
    assert list(states)[-1] is grove.State.CLOSED


def test_a_member_that_cannot_start_reports_the_cause() -> None:
    with pytest.raises(RuntimeError, match="set GROVE"):
        Member(launcher="/no/grove").start()
    with pytest.raises(RuntimeError, match="no-such-setting"):
        Member(settings={"no-such-setting": "1"}).start()


def test_a_counter_adds_to_any_number_that_it_reads(grove_client: grove.sync.Client) -> None:
    grove_client.create("/n", b"0" * 63 + b"7\x0c")
    assert grove_client.counter("/n").add(1) == 8
