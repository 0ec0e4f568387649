import asyncio
import socket
from typing import Any

import pytest

import grove
from conftest import SESSION_TIMEOUT, Ensemble, line_to
from grove import operations
from grove.v1.session_pb2 import Request
from grove.v1.tree_pb2 import SetRequest

PARENTS = grove.CreateParents.PERSISTENT


async def test_reads_what_it_has_written(ensemble: Ensemble) -> None:
    async with ensemble.client() as client, ensemble.client() as other:
        created = await client.create("/basic/a", b"1", parents=PARENTS)
        assert created.path == "/basic/a"
        assert (await client.set("/basic/a", b"2", version=0)).version == 1
        for consistency in grove.Consistency:
            assert (await client.get("/basic/a", consistency=consistency)).data == b"2"
        assert (await other.get("/basic/a", consistency=grove.Consistency.LINEARIZABLE)).data == b"2"
        await client.create("/basic/none")
        assert (await client.get("/basic/none")).data is None
        assert await client.children("/basic") == ["a", "none"]
        await client.delete("/basic/a")
        assert await client.exists("/basic/a") is None
        assert await client.delete_tree("/basic") == 2


async def test_errors_have_types_and_later_writes_work(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        await client.create("/errors")
        with pytest.raises(grove.NodeExistsError) as raised:
            await client.create("/errors")
        assert raised.value.metadata["path"] == "/errors"
        with pytest.raises(grove.NoNodeError):
            await client.get("/errors/none")
        with pytest.raises(grove.BadVersionError):
            await client.set("/errors", b"", version=7)
        with pytest.raises(grove.BadArgumentsError):
            await client.create("bad//path")
        for size in (2_000_000, 20_000_000):
            with pytest.raises(grove.TooLargeError):
                await client.set("/errors", bytes(size))
        assert (await client.set("/errors", b"x")).version == 1


async def test_commit_applies_all_or_nothing(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        created, read, none = await client.commit(
            operations.create("/commit", b"1"), operations.get("/commit"), operations.exists("/commit/a")
        )
        assert (created.path, read.data, none) == ("/commit", b"1", None)
        with pytest.raises(grove.BadVersionError) as raised:
            await client.commit(operations.create("/commit/a"), operations.check("/commit", version=9))
        assert raised.value.metadata["failed_operation"] == "1"
        assert await client.children("/commit") == []


async def test_values_of_the_caller_are_neither_changed_nor_kept(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        data: Any = bytearray(b"1")
        await client.create("/values", data)
        operation, election = operations.set("/values", data), client.election("/values-election", data)
        data[:] = b"2"
        for _ in range(2):
            await client.commit(operation)
        async with election:
            assert await election.leader() == b"1"
        request = Request(xid=1, write_number=1, set=SetRequest(path="/values", data=b"1"))
        for _ in range(2):
            await client.request(request)
        assert (request.xid, request.write_number) == (1, 1)
        znode = await client.get("/values")
        assert (znode.data, znode.stat.version) == (b"1", 4)


async def test_close_during_a_reconnect_ends_the_session(ensemble: Ensemble) -> None:
    async with line_to(ensemble.servers.split(",")[0]) as line, line.client() as client, ensemble.client() as other:
        await client.create("/closed", mode=grove.CreateMode.EPHEMERAL)
        line.cut()
        await line.rejection.wait()
        closing = asyncio.create_task(client.close())
        for _ in range(3):  # Lets several connection attempts fail.
            line.rejection.clear()
            await line.rejection.wait()
        line.mend()
        await closing
        assert await other.exists("/closed", consistency=grove.Consistency.LINEARIZABLE) is None


async def test_ephemerals_end_with_the_session(ensemble: Ensemble) -> None:
    async with ensemble.client() as other:
        async with ensemble.client() as client:
            created = await client.create("/ephemeral", mode=grove.CreateMode.EPHEMERAL)
            assert created.stat.ephemeral_owner == client.session_id
            assert 0 < client.lease_remaining() <= SESSION_TIMEOUT
        assert client.lease_remaining() == 0
        assert await other.exists("/ephemeral", consistency=grove.Consistency.LINEARIZABLE) is None
        with pytest.raises(grove.ClosedError):
            await client.get("/")


async def test_watch_resumes_without_a_gap(ensemble: Ensemble) -> None:
    address = ensemble.servers.split(",")[0]
    async with line_to(address) as line, line.client() as client, ensemble.client() as other:
        await client.create("/watched")
        async with client.watch("/watched", recursive=True, with_data=True) as changes:
            await other.create("/watched/a", b"1")
            first = await changes.next()
            assert (first.type, first.path, first.data) == (grove.ChangeType.CREATED, "/watched/a", b"1")
            line.cut()
            for number in range(20):
                await other.set("/watched/a", b"%d" % number)
            line.mend()
            zxids = [(await changes.next()).zxid for _ in range(20)]
            assert zxids == sorted(set(zxids))
            assert zxids[-1] == (await client.get("/watched/a")).stat.mzxid


async def test_a_client_that_only_watches_keeps_its_session(ensemble: Ensemble) -> None:
    async with ensemble.client() as other, grove.Client(ensemble.servers, session_timeout=5) as client:
        await other.create("/busy")
        async with client.watch("/busy") as changes:
            before = client.lease_remaining()
            while (now := client.lease_remaining()) <= before:  # Until a heartbeat is acknowledged.
                before = now
                await other.set("/busy", b"")
                await changes.next()


async def test_loop_over_changes_removes_its_watch(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:

        async def first() -> grove.Change:
            async for change in client.watch("/looped"):
                return change
            raise AssertionError("the loop has ended")

        task = asyncio.create_task(first())
        await asyncio.sleep(0)  # Lets the task register its watch before the next request.
        await client.create("/looped")
        assert (await task).type is grove.ChangeType.CREATED


async def test_opening_can_be_cancelled() -> None:
    with socket.create_server(("127.0.0.1", 0)) as silent:
        address = f"127.0.0.1:{silent.getsockname()[1]}"
        opening = asyncio.create_task(grove.Client(address).open())
        await asyncio.sleep(0)
        opening.cancel()
        with pytest.raises(asyncio.CancelledError):
            await opening


@pytest.mark.parametrize("servers", ["", "host", "host:0", "host:99999", "a:1,,b:2", "http://a:1"])
def test_rejects_invalid_addresses(servers: str) -> None:
    with pytest.raises(ValueError, match="address"):
        grove.Client(servers)


async def cancel_at_every_await(task: asyncio.Task[None]) -> None:
    """Cancel the task repeatedly, like an anyio cancel scope."""
    while task.cancel():  # noqa: ASYNC110 - one cancellation in each iteration of the loop
        await asyncio.sleep(0)
    assert task.cancelled()


async def test_cleanup_survives_repeated_cancellation(grove_servers: str) -> None:
    ready = asyncio.Event()

    async def use(client: grove.Client) -> None:
        async with client.lock("/x"), client.cache("/c"), client.watch("/w"):
            await client.group("/g").join("me")
            try:
                ready.set()
                await asyncio.Event().wait()
            finally:
                await client.group("/g").leave("me")

    async def with_own_client() -> None:
        async with grove.Client(grove_servers, session_timeout=600) as own:
            await own.create("/own", mode=grove.CreateMode.EPHEMERAL)
            await use(own)

    async with grove.Client(grove_servers) as client:
        for work in (use(client), with_own_client()):
            ready.clear()
            task = asyncio.create_task(work)
            await ready.wait()
            await cancel_at_every_await(task)
            for _ in range(3):  # Several round trips, because leaving the group reads before it deletes.
                await client.sync()
            assert not client._linked().watches._all
            assert await client.ephemerals() == []
        async with asyncio.timeout(5), client.watch("/own") as changes:  # Much less than the session timeout.
            if await client.exists("/own"):
                await changes.next()
