"""Tests of the client root (chroot) beyond the shared scenarios, which also run with a root."""

import pytest

import grove
from conftest import Ensemble, line_to
from grove import operations as op
from grove.v1.session_pb2 import Request


@pytest.mark.parametrize(
    ("servers", "root", "cause"),
    [
        ("a:1/x,b:1/y", None, "two different roots"),
        ("a:1/x", "/y", "two different roots"),
        ("a:1", "x", "not a valid path"),
        *((f"a:1{root}", None, "not a valid path") for root in ("//", "/x//y", "/x/..", "/./x", "/x\0", "/🌳")),
        ("/x", None, "is not host:port"),
    ],
)
def test_rejects_a_bad_root(servers: str, root: str | None, cause: str) -> None:
    with pytest.raises(ValueError, match=cause):
        grove.Client(servers, root=root)


async def test_the_ways_to_name_a_root(ensemble: Ensemble) -> None:
    a, b, _ = ensemble.servers.split(",")
    async with grove.Client(f"{a}/") as whole:
        await whole.create("/typed", b"data")
    for servers, root in [(f"{a},{b}/typed", None), (f"{a}/typed/, {b}/typed", "/typed"), (a, "/typed/")]:
        async with grove.Client(servers, root=root) as client:
            assert (await client.get("/")).data == b"data"


async def test_no_path_leaves_the_root(ensemble: Ensemble) -> None:
    async with ensemble.client() as whole, ensemble.client(root="/wall/in") as client:
        with pytest.raises(grove.NoNodeError, match=r"no znode \(above the root\) /wall .*root is /wall/in"):
            await client.create("/")
        create = op.create("/own", b"/wall/in/own", parents=grove.CreateParents.PERSISTENT)
        assert (await client.commit(create))[0].path == (await whole.commit(create))[0].path == "/own"
        assert (await client.get("/own")).data == (await whole.get("/wall/in/own")).data == b"/wall/in/own"
        own = await client.create("/", mode=grove.CreateMode.EPHEMERAL_SEQUENTIAL)
        await whole.sync()
        assert await whole.exists(f"/wall/in{own.path}")
        assert (await client.request(Request(list_ephemerals={}))).list_ephemerals.paths == [own.path]
        for path in ("", "2", "//", "/..", "/../in"):
            for request in (Request(create={"path": path}), Request(scan={"path": path})):
                with pytest.raises(grove.BadArgumentsError):
                    await client.request(request)
        with pytest.raises(grove.BadArgumentsError, match="path '/a//b' has an empty name"):
            await client.get("/a//b")
        with pytest.raises(grove.BadArgumentsError, match="path '/a/' ends with '/'"):
            await client.get("/a/")
        with pytest.raises(grove.BadArgumentsError, match="can't be deleted") as rejection:
            await client.commit(op.check("/"), op.delete_tree("/"))
        assert rejection.value.metadata == {"path": "/", "failed_operation": "1"}
        assert await whole.children("/wall") == ["in"]


async def test_quotas_and_their_errors(ensemble: Ensemble) -> None:
    async with ensemble.client() as whole, ensemble.client(root="/limited/a b") as client:
        await client.create("/q", parents=grove.CreateParents.PERSISTENT)
        await client.request(Request(set_quota={"path": "/q", "quota": {"hard_count": 1}}))
        for path in ("/limited", "/limited/a b2"):
            await whole.request(Request(set_quota={"path": path, "quota": {"hard_bytes": 1}}))
        await client.sync()
        assert [q.path for q in (await client.request(Request(list_quotas={}))).list_quotas.quotas] == ["/q"]
        for path, data, quota in [("/q/x", b"", "/q"), ("/x", b"12", "(above the root) /limited")]:
            with pytest.raises(grove.QuotaExceededError) as rejection:
                await client.create(path, data)
            assert (rejection.value.metadata["path"], rejection.value.metadata["quota_path"]) == (path, quota)
            assert f"the quota of {quota} allows" in str(rejection.value)


async def test_watches_and_recipes_across_a_reconnect(ensemble: Ensemble) -> None:
    async with line_to(ensemble.servers.split(",")[0]) as line, ensemble.client() as whole:
        await whole.create("/rooted")
        async with line.client(root="/rooted") as client, client.watch("/", recursive=True) as changes:
            line.cut()
            await whole.create("/rooted2")
            await whole.create("/rooted/missed")
            line.mend()
            assert (await changes.next()).path == "/missed"
            assert await client.group("/").members() == ["missed"]
            async with client.lock("/") as held:
                await client.commit(held.check())
                await whole.commit(op.check(f"/rooted{held.znode}", mzxid=held.fencing_token))
                with pytest.raises(TimeoutError):
                    await whole.lock("/rooted", timeout=0).__aenter__()
