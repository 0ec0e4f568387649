import asyncio
import copy

import grpc
import pytest

import grove
from conftest import Ensemble
from grove import operations
from grove.v1.common_pb2 import NODE_KIND_CONTAINER, NODE_KIND_PERSISTENT
from grove.v1.tree_pb2 import GetRequest, GetResponse


async def contend(client: grove.Client, path: str, data: bytes | None = None, times: int = 1) -> list[str]:
    """Create the znodes of another library's contenders."""
    create = operations.create(
        path, data, mode=grove.CreateMode.EPHEMERAL_SEQUENTIAL, parents=grove.CreateParents.PERSISTENT
    )
    return [created.path for created in await client.commit(*[create] * times)]


async def is_free(client: grove.Client, path: str) -> bool:
    try:
        async with client.lock(path, timeout=0):
            return True
    except TimeoutError:
        return False


async def test_a_lock_has_one_holder_at_a_time(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        holders = 0
        tokens = []

        async def work(client: grove.Client) -> None:
            nonlocal holders
            async with client.lock("/locks/a") as held:
                holders += 1
                assert holders == 1
                assert held.is_certain
                tokens.append(held.fencing_token)
                await client.exists("/")
                holders -= 1

        await asyncio.gather(*(work(client) for client in (one, two) * 5))
        assert tokens == sorted(set(tokens))
        assert len(tokens) == 10


async def test_giving_up_leaves_no_znode(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        async with one.lock("/locks/b") as held:
            with pytest.raises(TimeoutError):
                async with two.lock("/locks/b", timeout=0.2):
                    pytest.fail("two holders")
            await two.sync()
            assert await two.children("/locks/b") == [held.znode.removeprefix("/locks/b/")]
        async with two.lock("/locks/b"):
            pass


async def test_cancelling_at_any_await_leaves_no_contender(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:

        async def hold() -> None:
            async with client.lock("/locks/d"):
                await asyncio.Event().wait()

        for responses in range(6):
            holder = asyncio.create_task(hold())
            await asyncio.sleep(0)
            for _ in range(responses):  # Each read lets the holder complete one more request.
                await client.exists("/")
            holder.cancel()
            await asyncio.wait({holder})
        async with client.lock("/locks/d") as held:
            assert await client.children("/locks/d") == [held.znode.removeprefix("/locks/d/")]


async def test_cancelling_just_after_the_response_leaves_no_contender(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        contender = asyncio.create_task(client.lock("/locks/e").__aenter__())
        await asyncio.sleep(0)
        while not client._opened().window.acknowledged:  # noqa: ASYNC110 - runs between the answer and its receiver
            await asyncio.sleep(0)
        contender.cancel()
        await asyncio.wait({contender})
        assert await client.children("/locks/e") == []


async def test_a_released_lock_is_not_certain(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        async with client.lock("/locks/f") as held:
            assert held.is_certain
        assert not held.is_certain


async def test_a_holder_is_notified_when_its_lock_is_lost(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two, one.lock("/locks/c") as held:
        await two.delete(held.znode)
        await held.lost.wait()
        assert not held.is_certain


async def test_the_check_of_a_former_holder_fails_when_its_name_repeats(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        former = one.lock("/fence")
        old = await former.__aenter__()
        await one.set(old.znode, b"1")
        await one.commit(operations.check(old.znode), operations.add(old.znode, 1))
        await one.commit(old.check())
        await two.delete_tree("/fence")
        async with two.lock("/fence") as new:
            assert new.znode == old.znode
            for check in (old.check(), operations.check(old.znode), operations.check(copy.deepcopy(old.znode))):
                with pytest.raises(grove.BadVersionError):
                    await one.commit(check)
            await one.commit(operations.check(old.znode, version=0))
            await old.lost.wait()
            await former.__aexit__(None, None, None)
            await one.sync()
            assert await two.commit(new.check()) == [None]
            await one.set(old.znode, b"of the former holder")
            with pytest.raises(grove.BadVersionError):
                await one.commit(operations.check(old.znode))


@pytest.mark.parametrize(
    "prefix", ["_c_1-lock-", "_c_1-latch-", "f0__lock__", "f0__rlock__", "_c_1-__READ__", "z__WRIT__", "my-candidate-"]
)
async def test_waits_for_the_contenders_of_other_libraries(ensemble: Ensemble, prefix: str) -> None:
    async with ensemble.client() as client:
        path = f"/foreign{prefix}"
        [foreign] = await contend(client, f"{path}/{prefix}", b"slots=2")
        assert not await is_free(client, path)
        election = client.election(path, b"me")
        assert await election.leader() == b"slots=2"
        leading = asyncio.create_task(election.__aenter__())
        await client.delete(foreign)
        await leading
        assert await election.leader() == b"me"


@pytest.mark.parametrize("prefix", ["a__lock__", "z__lock__", "lock-"])
async def test_finds_the_holder_among_many_other_children(ensemble: Ensemble, prefix: str) -> None:
    async with ensemble.client() as client:
        path = f"/many{prefix}"
        [holder] = await contend(client, f"{path}/{prefix}")
        await contend(client, f"{path}/other-", times=40)
        await client.create(f"{path}/lock-0000000020")
        await client.create(f"{path}/lock-0000000021x", mode=grove.CreateMode.EPHEMERAL)
        assert not await is_free(client, path)
        await client.delete(holder)
        assert await is_free(client, path)


@pytest.mark.parametrize("between", [0, 40])
@pytest.mark.parametrize(
    ("prefix", "data", "asks", "kinds"),
    [
        ("candidate-", None, "lock", "an election.*a lock"),
        ("lock-", b"slots=2", "lock", "a semaphore.*a lock"),
        ("lock-", None, "election", "a lock.*an election"),
        ("lock-", b"slots=2 me", "election", "a semaphore.*an election"),
    ],
)
async def test_rejects_a_path_that_another_kind_uses(
    ensemble: Ensemble, prefix: str, data: bytes | None, asks: str, kinds: str, between: int
) -> None:
    async with ensemble.client() as client:
        path = f"/kinds-{client.session_id}"
        await contend(client, f"{path}/{prefix}", data)
        await contend(client, f"{path}/{'lock' if asks == 'lock' else 'candidate'}-", times=between + 1)
        with pytest.raises(grove.BadArgumentsError, match=f"{path} .*{kinds}"):
            await getattr(client, asks)(path).__aenter__()
        assert len(await client.children(path)) == between + 2


async def test_names_its_znodes_for_other_libraries(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        prefixes = []
        for naming in grove.Naming:
            for contender in (client.lock("/naming", naming=naming), client.election("/naming", naming=naming)):
                async with contender as held:
                    prefixes.append(held.znode.removeprefix("/naming/")[:-10])
        assert prefixes == ["lock-", "candidate-", "lock-", "latch-", "grove__lock__", "grove__lock__"]


@pytest.mark.parametrize(
    ("naming", "reader", "writer", "data"),
    [
        (grove.Naming.GROVE, "lock-", "lock-", None),
        (grove.Naming.CURATOR, "__READ__", "__WRIT__", b"exclusive"),
        (grove.Naming.KAZOO, "grove__rlock__", "grove__lock__", b"exclusive"),
    ],
)
async def test_readers_of_all_namings_hold_together(
    ensemble: Ensemble, naming: grove.Naming, reader: str, writer: str, data: bytes | None
) -> None:
    async with ensemble.client() as client:
        async with client.read_lock("/sides", naming=naming) as held, client.read_lock("/sides", timeout=0):
            assert held.znode[:-10] == f"/sides/{reader}"
        async with client.write_lock("/sides", naming=naming) as held:
            assert (held.znode[:-10], (await client.get(held.znode)).data) == (f"/sides/{writer}", data)
            with pytest.raises(TimeoutError):
                await client.read_lock("/sides", timeout=0).__aenter__()


@pytest.mark.parametrize("naming", list(grove.Naming))
async def test_only_a_path_that_is_shared_with_kazoo_is_persistent(ensemble: Ensemble, naming: grove.Naming) -> None:
    path = f"/kind-{naming.name}"
    async with (
        ensemble.client() as client,
        client.lock(path, naming=naming),
        grpc.aio.insecure_channel(ensemble.servers.partition(",")[0]) as member,
    ):
        response = await member.unary_unary("/grove.v1.TreeService/Get")(GetRequest(path=path).SerializeToString())
    expected = NODE_KIND_PERSISTENT if naming is grove.Naming.KAZOO else NODE_KIND_CONTAINER
    assert GetResponse.FromString(response).stat.kind == expected


async def test_the_next_candidate_leads(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        election = two.election("/election", b"two")
        assert await election.leader() is None
        async with one.election("/election", b"one") as first:
            await two.sync()
            assert await election.leader() == b"one"
        async with election as second:
            assert await election.leader() == b"two"
            assert second.fencing_token > first.fencing_token


async def test_group_changes_report_the_current_members(ensemble: Ensemble) -> None:
    async with ensemble.client() as one:
        changes = one.group("/group").changes()
        first = await anext(changes)
        assert first == []
        first.append("b")  # The caller may modify the list.
        async with ensemble.client() as two:
            await two.group("/group").join("b")
            assert await anext(changes) == ["b"]
            with pytest.raises(grove.NodeExistsError):
                await two.group("/group").join("b")
        assert await anext(changes) == []
        await changes.aclose()
        await one.group("/group").leave("b")


async def test_tasks_that_share_a_semaphore_release_their_own_permits(grove_servers: str) -> None:
    async with grove.Client(grove_servers) as client:
        limit = client.semaphore("/x", 3)
        async with limit as own:
            with pytest.raises(RuntimeError, match="not reentrant"):
                await limit.__aenter__()
            handed_over = await asyncio.create_task(limit.__aenter__())
        assert (own.is_certain, handed_over.is_certain) == (False, True)
        await limit.__aexit__(None, None, None)
        assert await client.ephemerals() == []


@pytest.mark.parametrize("permits", [1, 2])
async def test_waits_for_a_contender_that_it_may_not_read(grove_servers: str, permits: int) -> None:
    async with grove.Client(grove_servers) as client:
        [hidden] = await contend(client, "/x/lock-", b"slots=%d" % permits)
        await client.set_acl(hidden, [grove.AclEntry("world", "anyone", "a")])
        if permits > 1:
            await contend(client, "/x/lock-", b"slots=2")
        waiter = asyncio.create_task(client.semaphore("/x", permits).__aenter__())
        while len(await client.children("/x")) <= permits:
            pass
        client._opened().turns.broken()  # Forces the waiter to read, as after a reconnect.
        for _ in range(12):  # Each sync lets the waiter complete one more request.
            await client.sync()
        assert not waiter.done()
        await client.delete(hidden)
        assert (await waiter).is_certain


async def test_a_lock_with_foreign_naming_has_data(grove_servers: str) -> None:
    async with grove.Client(grove_servers) as client, client.lock("/x", naming=grove.Naming.CURATOR) as held:
        assert (await client.get(held.znode)).data == b"exclusive"


async def test_leave_ends_a_waiting_join_and_spares_the_holder(grove_servers: str) -> None:
    async with grove.Client(grove_servers) as holder, grove.Client(grove_servers, session_timeout=600) as client:
        await holder.group("/g").join("a")
        await holder.create("/g/persistent")
        with pytest.raises(grove.NodeExistsError):
            await client.group("/g").join("persistent")
        joining = asyncio.create_task(client.group("/g").join("a"))
        for _ in range(4):
            await client.sync()
        assert not joining.done()
        await client.group("/g").leave("a")
        assert await holder.ephemerals() == ["/g/a"]
        await holder.group("/g").leave("a")
        with pytest.raises(grove.NodeExistsError):
            await joining


async def test_a_join_follows_a_leave_that_was_called_before(grove_servers: str) -> None:
    async with grove.Client(grove_servers) as client:
        group = client.group("/g")
        await group.join("a")
        await asyncio.gather(group.leave("a"), group.join("a", b"again"))
        assert (await client.get("/g/a")).data == b"again"
