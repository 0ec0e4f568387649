"""Wrong arguments fail before anything is sent: no client in this file is open, except those of the last tests."""

import inspect
import math
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

import grove
import grove.sync
from grove import BadArgumentsError
from grove.testing import Member

SECRET = "grove-secret-0123456789abcdefghij"
JWT = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhIn0.x"
UNTYPED: Any = grove
Mistake = tuple[Callable[[Any], object], type[Exception], str]

SETTINGS: list[Mistake] = [
    (lambda new: new("a:1", timeout=5), TypeError, "'timeout'.*session_timeout, request_timeout"),
    (lambda new: new(None), TypeError, "servers must be a str"),
    (lambda new: new([("a", 1)]), TypeError, "host:port"),
    (lambda new: new(f"app:{SECRET}@a:1"), ValueError, "user and password"),
    (lambda new: new("app:hunter2/x@a:1"), ValueError, "user and password"),
    (lambda new: new("a:1,app:hunter2"), ValueError, "position 2"),
    (lambda new: new("a:1,app:hunter2:1"), ValueError, "at position 2"),
    (lambda new: new("a:1;password=hunter2"), ValueError, "user and password"),
    (lambda new: new("a:1/app?password=hunter2"), ValueError, "user and password"),
    (lambda new: new("a:1", user="app"), ValueError, "together"),
    (lambda new: new("a:1", password=SECRET), ValueError, "together"),
    (lambda new: new("a:1", user=SECRET, password="app"), ValueError, "user's name"),
    (lambda new: new("a:1", user="app", password=SECRET.encode()), TypeError, "password must be a str"),
    (lambda new: new("a:1", token_file=JWT), ValueError, "name of a file"),
    (lambda new: new("a:1", tls=True), TypeError, "grove.Tls"),
    (lambda new: new("a:1", lasting="false"), TypeError, "True or False"),
    (lambda new: new("a:1", session_timeout=math.inf), ValueError, "session_timeout"),
    (lambda new: new("a:1", request_timeout="5"), TypeError, "request_timeout must be a number of seconds"),
    (lambda _: UNTYPED.Tls("a", cert="b"), TypeError, "ca, certificate, key"),
    (lambda _: UNTYPED.Tls(None), TypeError, "ca must be a file name"),
    (lambda _: grove.Tls(b"ca", "", b"key"), ValueError, "together"),
    (lambda _: grove.Tls(b"ca", "", ""), ValueError, "are empty"),
    (lambda new: new("a:1", user="", password=""), ValueError, "user is empty"),
    (lambda _: Member(settings=UNTYPED), TypeError, "settings must be a dict"),
]
RECIPES: list[Mistake] = [
    (lambda c: c.lock(""), BadArgumentsError, "start with '/'"),
    (lambda c: c.election("x"), BadArgumentsError, "start with '/'"),
    (lambda c: c.group(""), BadArgumentsError, "start with '/'"),
    (lambda c: c.counter(None), TypeError, "path must be a str"),
    (lambda c: c.cache(Path("/x")), TypeError, "path must be a str"),
    (lambda c: c.lock("/x", 5), TypeError, "path, timeout, naming"),
    (lambda c: c.lock("/x", timeout=math.nan), ValueError, "not nan"),
    (lambda c: c.lock("/x", timeout=False), TypeError, "seconds"),
    (lambda c: c.semaphore("/x", 2, timeout=timedelta(1)), TypeError, "seconds"),
    (lambda c: c.lock("/x").acquire(blocking=False), TypeError, "0 does not wait"),
    (lambda c: c.lock("/x").acquire(False), TypeError, "0 does not wait"),
    (lambda c: c.election("/x", "me"), TypeError, "name must be bytes"),
]
CALLS: list[Mistake] = [
    (lambda c: c.set("/x", "text"), TypeError, "data must be bytes"),
    (lambda c: c.set("/x", b"", version="1"), TypeError, "version must be an int"),
    (lambda c: c.create("/x", parents=True), TypeError, "grove.CreateParents.PERSISTENT"),
    (lambda c: c.create("/x", parents=grove.CreateMode.EPHEMERAL), TypeError, "grove.CreateParents"),
    (lambda c: c.create("/x", ephemeral=True), TypeError, "'ephemeral'.*mode, parents"),
    (lambda c: c.create("/x", acl=[("world", "anyone")]), TypeError, "AclEntry"),
    (lambda c: c.add("/x", None), TypeError, "delta must be an int"),
    (lambda c: c.exists(""), BadArgumentsError, "start with '/'"),
    (lambda c: c.get("/x", consistency="stale"), TypeError, "grove.Consistency.STALE"),
    (lambda c: c.list_children("/x", descending="no"), TypeError, "True or False"),
    (lambda c: c.commit([grove.operations.delete("/x")]), TypeError, "an operation"),
    (lambda c: c.set_quota("/x", {}), TypeError, "grove.Quota"),
    (lambda c: c.set_quota("/x", UNTYPED.Quota(hard_count="5")), TypeError, "hard_count must be an int"),
    (lambda c: c.watch("/x", types=["deleted"]), TypeError, "grove.ChangeType.DELETED"),
]


async def assert_rejected(target: object, mistake: Mistake) -> None:
    call, kind, text = mistake
    with pytest.raises(kind, match=text) as raised:  # noqa: PT012
        if inspect.isawaitable(result := call(target)):
            await result
    assert not any(secret in str(raised.value) for secret in (SECRET, JWT, "hunter2"))


@pytest.mark.parametrize("mistake", SETTINGS, ids=lambda mistake: mistake[2])
async def test_wrong_settings(mistake: Mistake) -> None:
    for kind in (grove.Client, grove.sync.Client):
        await assert_rejected(kind, mistake)


@pytest.mark.parametrize("mistake", RECIPES, ids=lambda mistake: mistake[2])
async def test_wrong_arguments_of_recipes(mistake: Mistake) -> None:
    for kind in (grove.Client, grove.sync.Client):
        await assert_rejected(kind("a:1/root"), mistake)


@pytest.mark.parametrize("mistake", CALLS, ids=lambda mistake: mistake[2])
async def test_wrong_arguments_of_calls(mistake: Mistake) -> None:
    await assert_rejected(grove.Client("a:1"), mistake)


def test_mistakes_that_would_read_as_absent(grove_client: grove.sync.Client) -> None:
    with grove_client.cache("/app") as cache:
        assert (cache.get("/app/x"), cache.children("/app/")) == (None, [])
        for path in ("x", "/application", "/app/x/"):
            with pytest.raises(BadArgumentsError):
                cache.get(path)
        with pytest.raises(BadArgumentsError, match="at or below /app"):
            cache.children("/other")
    with pytest.raises(BadArgumentsError, match="contain '/'"):
        grove_client.group("/g").join("http://host")
    watch = grove_client.watch("/x")
    with pytest.raises(RuntimeError, match="not registered"):
        watch.next(timeout=0)
    with watch:
        pass
    with pytest.raises(grove.ClosedError, match="removed"):
        watch.next(timeout=0)


def test_unusual_but_correct_calls(grove_servers: str) -> None:
    options: Any = {"user": None, "password": None, "tls": False, "lasting": 1, "request_timeout": math.inf}
    client: Any = UNTYPED.sync.Client(iter([grove_servers]), **options)
    with client, client.lock("/", timeout=math.inf, naming="kazoo") as held:
        assert held.lost.wait(-1) is False
        client.lock("/free", timeout=-1).acquire().release()
        client.create(path="/a@b", data=bytearray(b"1"), acl=None)
        client.group("/g/").join(123)
        grove.Client(grove_servers, user="app", password="")
        assert client.group("/g").members() == ["123"]
