"""Tests a client with `lasting=True`, which opens a new session after an expiry."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterator
from contextlib import asynccontextmanager

import pytest

import grove
from conftest import SESSION_TIMEOUT, Line, line_to
from fake_member import fake_member
from grove import ChangeType, CreateMode, State, operations
from grove.testing import Member
from grove.v1 import session_pb2


class Scene:
    """A lasting client behind a proxy, and a second client."""

    def __init__(self, member: Member, line: Line, client: grove.Client, other: grove.Client) -> None:
        self._member = member
        self.line = line
        self.client = client
        self.other = other

    @asynccontextmanager
    async def expiry(self) -> AsyncIterator[None]:
        """During the body the session has expired, and the client does not know it yet."""
        states = self.client.states()
        assert await anext(states) is State.CONNECTED
        self.line.cut()
        assert await anext(states) is State.SUSPENDED
        self._member.expire(self.client.session_id)
        yield
        self.line.drops_responses = False
        self.line.mend()
        assert [await anext(states), await anext(states)] == [State.EXPIRED, State.CONNECTED]
        await states.aclose()


@asynccontextmanager
async def scene(member: Member, servers: str) -> AsyncIterator[Scene]:
    async with (
        line_to(member.servers) as line,
        line.client(lasting=True, root=servers.removeprefix(member.servers)) as client,
        grove.Client(servers, session_timeout=SESSION_TIMEOUT) as other,
    ):
        yield Scene(member, line, client, other)


async def until(values: AsyncGenerator[object], expected: object) -> None:
    while await anext(values) != expected:
        pass


async def test_a_session_that_times_out_is_replaced(grove_member: Member) -> None:
    async with line_to(grove_member.servers) as line, grove.Client(grove_member.servers) as other:
        async with grove.Client(line.address, session_timeout=2, learn_members=False, lasting=True) as client:
            members = other.group("/timed-out").changes()
            await client.group("/timed-out").join("me")
            await until(members, ["me"])
            line.cut()
            await until(members, [])
            line.mend()
            await until(members, ["me"])
        await members.aclose()


async def test_a_non_lasting_client_ends_with_its_session(grove_member: Member, grove_servers: str) -> None:
    async with grove.Client(grove_servers) as client, client.cache("/") as cache:
        states, changes = client.states(), cache.changes()
        await anext(states), await anext(changes)
        grove_member.expire(client.session_id)
        assert [state async for state in states][-2:] == [State.EXPIRED, State.CLOSED]
        for call in (client.get("/"), anext(changes)):
            with pytest.raises(grove.SessionExpiredError):
                await call
        with pytest.raises(ValueError, match="lasting=True"):
            await client.create("/x", mode=CreateMode.EPHEMERAL, keep=True)


async def test_watches_caches_and_observers_continue_after_expiry(grove_member: Member, grove_servers: str) -> None:
    async with scene(grove_member, grove_servers) as s, s.client.watch("/a") as watch, s.client.cache("/a") as cache:
        leaders = s.client.election("/lead").leaders()
        assert await anext(leaders) is None
        await s.client.create("/a", b"0")
        async with s.expiry():
            await s.other.set("/a", b"1")
            await s.other.election("/lead", b"other").__aenter__()
            reading = asyncio.create_task(s.client.get("/a"))
        assert (await reading).data == b"1"
        async for state in cache.changes():
            if "/a" in state and state["/a"].data == b"1":
                break
        await s.other.delete("/a")
        seen = [(await watch.next()).type for _ in range(3)]
        assert seen == [ChangeType.CREATED, ChangeType.DATA_CHANGED, ChangeType.DELETED]
        await until(cache.changes(), {})
        assert await anext(leaders) == b"other"
        await leaders.aclose()


async def test_too_many_missed_changes_lead_to_a_resync(grove_member: Member, grove_servers: str) -> None:
    async with scene(grove_member, grove_servers) as s, s.client.cache("/") as cache:
        async with s.client.watch("/", recursive=True) as watch:
            async with s.expiry():
                await s.other.commit(*(operations.create(f"/{number}") for number in range(1100)))
            assert (await watch.next()).type is ChangeType.RESYNC
        async for state in cache.changes():
            assert len(state) in (1, 1101)
            if len(state) > 1:
                break


async def test_kept_ephemerals_are_recreated_unless_the_application_deleted_them(
    grove_member: Member, grove_servers: str
) -> None:
    async with scene(grove_member, grove_servers) as s:
        group = s.client.group("/g")
        for name in ("changed", "left", "late", "refused", "committed", "taken"):
            await group.join(name, b"old")
        await s.client.create("/g/plain", mode=CreateMode.EPHEMERAL)
        await s.client.group("/tree").join("below")
        await s.client.set("/g/changed", b"new")
        await group.leave("left")
        await s.client.delete_tree("/tree")
        await s.client.commit(operations.delete("/g/committed"))
        with pytest.raises(grove.BadVersionError):
            await s.client.delete("/g/refused", version=7)
        async with s.expiry():
            await s.other.group("/g").join("taken")
            leaving = asyncio.create_task(group.leave("late"))
        await leaving
        assert await s.client.ephemerals() == ["/g/changed", "/g/refused"]
        assert (await s.client.get("/g/changed")).data == b"new"
        async with s.client.watch("/g/taken", types=[ChangeType.CREATED], with_data=True) as watch:
            await s.other.group("/g").leave("taken")
            assert (await watch.next()).data == b"old"


async def test_kept_ephemerals_are_recreated_with_the_clients_latest_data(
    grove_member: Member, grove_servers: str
) -> None:
    async with scene(grove_member, grove_servers) as s:
        paths = ("/added", "/committed", "/created")
        for path in paths:
            await s.client.create(path, b"1", mode=CreateMode.EPHEMERAL, keep=True)
        await s.client.add("/added", 2)
        await s.client.commit(operations.set("/committed", b"10"), operations.add("/committed", -15))
        await s.client.create("/created", b"new", mode=CreateMode.EPHEMERAL, if_exists=grove.IfExists.SET_DATA)
        async with s.expiry():
            reads = asyncio.gather(*map(s.client.get, paths))  # The reads are resent after the znodes are recreated.
        assert [znode.data for znode in await reads] == [b"3", b"-5", b"new"]


async def test_locks_are_lost_and_not_reacquired(grove_member: Member, grove_servers: str) -> None:
    async with scene(grove_member, grove_servers) as s:
        async with s.client.lock("/x") as held:
            waiters = [asyncio.create_task(lock("/x").__aenter__()) for lock in (s.client.lock, s.client.read_lock)]
            await asyncio.sleep(0)
            assert len(await s.client.children("/x")) == 3
            async with s.expiry():
                pass
            assert held.lost.is_set()
            for waiter in waiters:
                with pytest.raises(grove.SessionExpiredError):
                    await waiter
            assert await s.client.ephemerals() == []
        async with s.client.lock("/x", timeout=0) as again:
            assert again.is_certain
            assert not held.is_certain


async def test_a_pending_write_is_not_resent_in_a_new_session(grove_member: Member, grove_servers: str) -> None:
    async with scene(grove_member, grove_servers) as s, s.other.watch("/n") as watch:
        await s.client.create("/n")
        s.line.drops_responses = True
        sent = asyncio.create_task(s.client.add("/n", 1))
        assert [(await watch.next()).type for _ in range(2)] == [ChangeType.CREATED, ChangeType.DATA_CHANGED]
        async with s.expiry():
            unsent = asyncio.create_task(s.client.add("/n", 10))
        for write, applied in ((sent, "perhaps"), (unsent, "no")):
            with pytest.raises(grove.SessionExpiredError) as failure:
                await write
            assert failure.value.metadata["applied"] == applied
        assert await s.client.add("/n", 0) == 1


async def test_an_ensemble_with_another_id_leads_to_a_resync() -> None:
    async with fake_member() as member:
        member.ensemble_id = "first"
        async with (
            grove.Client(member.address, session_timeout=60, lasting=True) as client,
            client.watch("/x") as watch,
        ):
            member.ensemble_id = "second"
            member.reject("SESSION_EXPIRED")
            member.rejection = ""
            assert (await watch.next()).type is ChangeType.RESYNC


async def test_an_ensemble_at_an_earlier_zxid_leads_to_a_resync() -> None:
    async with (
        fake_member() as member,
        grove.Client(member.address, session_timeout=60, lasting=True) as client,
        client.watch("/x") as watch,
    ):
        await member.request("add_watch")
        event = {"watch_ids": [1], "type": ChangeType.CREATED.value}
        member.send(items={"items": [{"event": {**event, "zxid": 50}}]})
        assert (await watch.next()).zxid == 50
        member.reject("SESSION_EXPIRED")
        member.rejection = ""
        assert (await watch.next()).type is ChangeType.RESYNC
        assert (await member.request("add_watch")).add_watch.from_zxid == 0
        member.send(items={"items": [{"event": {**event, "zxid": 2}}]})
        assert (await watch.next()).zxid == 2


async def test_a_cache_reloads_in_a_new_session() -> None:
    async with (
        fake_member() as member,
        grove.Client(member.address, session_timeout=60, lasting=True) as client,
        client.cache("/x"),
    ):
        await member.request("scan")
        member.reject("SESSION_EXPIRED")
        member.rejection = ""
        assert (await member.request("scan")).scan.path == "/x"


async def test_session_expired_error_for_another_session_does_not_end_the_client(grove_member: Member) -> None:
    async with grove.Client(grove_member.servers) as client:
        async with grove.Client(grove_member.servers) as other:
            request = session_pb2.Request(list_ephemerals={"session_id": other.session_id})
        with pytest.raises(grove.SessionExpiredError):
            await client.request(request)
        await client.sync()


async def test_closes_between_two_sessions(grove_member: Member, grove_servers: str) -> None:
    async with grove.Client(grove_servers, lasting=True) as client:
        await client.group("/g").join("me")
        states = client.states()
        await anext(states)
        grove_member.expire(client.session_id)
        await until(states, State.EXPIRED)
    assert [state async for state in states] == [State.CLOSED]


async def test_a_kept_ephemeral_is_recreated_with_its_last_acl(grove_member: Member, grove_servers: str) -> None:
    async with scene(grove_member, grove_servers) as s:
        entry = grove.AclEntry("world", "anyone", "ra")
        await s.client.create("/x", mode=CreateMode.EPHEMERAL, keep=True)
        await s.client.set_acl("/x", [entry])
        async with s.expiry():
            pass
        assert (await s.client.get_acl("/x")).entries == (entry,)


async def test_a_cancelled_join_is_not_kept(grove_member: Member, grove_servers: str) -> None:
    async with scene(grove_member, grove_servers) as s, s.other.watch("/g/a") as watch:
        s.line.drops_responses = True
        joining = asyncio.create_task(s.client.group("/g").join("a"))
        await watch.next()
        joining.cancel()
        s.line.drops_responses = False
        s.line.cut()
        s.line.mend()
        assert await s.client.ephemerals() == ["/g/a"]
        async with s.expiry():
            pass
        assert await s.client.ephemerals() == []


async def test_close_between_two_sessions_completes_earlier_calls(grove_member: Member, grove_servers: str) -> None:
    async with grove.Client(grove_servers, lasting=True) as client:
        states = client.states()
        await anext(states)
        grove_member.expire(client.session_id)
        await until(states, State.EXPIRED)
        created, _ = await asyncio.gather(client.create("/x"), client.close())
        assert created.path == "/x"


async def test_a_new_session_survives_bad_arguments_and_a_watch_rejected_as_overloaded() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60, lasting=True) as client:
        watch = await client.watch("/x").__aenter__()
        member.reject("SESSION_EXPIRED")
        member.rejection, member.has_room_for_watches = "BAD_ARGUMENTS", False
        for _ in range(3):
            await member.peers.get()
        member.rejection = ""
        with pytest.raises(grove.OverloadedError):
            await watch.next()
        await client.sync()


async def test_a_new_session_avoids_a_learned_address_that_is_behind() -> None:
    async with fake_member() as own, fake_member() as behind:
        own.members = [behind.address]
        async with grove.Client(own.address, session_timeout=60, lasting=True) as client:
            own.send(heartbeat_ack={"zxid": 50})
            await client.sync()
            own.reject("SESSION_EXPIRED")
            own.rejection = "NO_LEADER"
            for _ in range(2):
                await behind.peers.get()
            assert client.state is State.EXPIRED


async def test_observers_notice_new_znodes_with_the_same_zxids_after_a_wipe() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=60, lasting=True) as client:
        member.children = ["candidate-0000000000"]
        leaders, members = client.election("/x").leaders(), client.group("/x").changes()
        before = await anext(leaders), await anext(members)
        member.ctime_ms += 1
        member.reject("SESSION_EXPIRED")
        member.rejection = ""
        assert (await anext(leaders), await anext(members)) == before
        await leaders.aclose()
        await members.aclose()
