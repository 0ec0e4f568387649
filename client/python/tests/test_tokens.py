"""Tokens, secrets and closed paths."""

import asyncio
import base64
import hashlib
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import grpc
import pytest

import grove
import grove.sync
from conftest import TEST_LIMIT, Ensemble, new_ensemble
from fake_member import fake_member
from grove.v1 import access_pb2, common_pb2
from grove.v1.session_pb2 import Request
from issuer import sign, write_issuers

SECRET = "grove-secret-" + "A" * 43
ADMIN = {"scheme": "user", "id": "admin"}
ALL = [f"PERMISSION_{name}" for name in ("READ", "WRITE", "CREATE", "DELETE", "ADMIN")]
POLL = 0.01


@pytest.fixture(scope="module")
def guarded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Ensemble]:
    """A member at which only the group `team` may use /team and /revoked."""
    issuers = write_issuers(tmp_path_factory.mktemp("issuer"))
    settings = "--set", f"jwt.issuers.file={issuers}", "--set", "first.administrator=ip:127.0.0.1"
    with new_ensemble("--members", "1", *settings) as member:
        secret = {"user": "admin", "sha256": hashlib.sha256(SECRET.encode()).digest()}
        change(member, {"add_user": "admin"}, {"add_secret": secret}, is_admin=False)
        for role, identity in ("admins", ADMIN), ("team", {"scheme": "group", "id": "test/team"}):
            change(member, {"add_role": role}, {"bind": {"role": role, "member": identity}})
        with grove.sync.Client(member.servers, user="admin", password=SECRET) as admin:
            acl = {"entries": [{"identity": ADMIN, "permissions": ALL}]}
            admin.request(Request(set_acl={"path": "/zookeeper", "acl": acl}))
            for path in "/team", "/revoked":
                admin.create(path)
                closed = {"set_mode": {"path": path, "mode": "PATH_MODE_CLOSED"}}
                change(member, grant("admins", path, ALL), grant("team", path, ALL), closed)
        yield member


def change(member: Ensemble, *edits: dict[str, Any], is_admin: bool = True) -> None:
    proof = ("authorization", "Basic " + base64.b64encode(f"admin:{SECRET}".encode()).decode())
    with grpc.insecure_channel(member.servers, [("grpc.enable_http_proxy", 0)]) as channel:
        request = access_pb2.ChangeAccessRequest(edits=edits).SerializeToString()
        channel.unary_unary("/grove.v1.AccessService/ChangeAccess")(request, TEST_LIMIT, [proof] if is_admin else [])


def grant(role: str, path: str, permissions: list[str]) -> dict[str, Any]:
    return {"set_grant": {"role": role, "grant": {"path": path, "permissions": permissions}}}


def lasting() -> str:
    return sign("app", time.time() + 3600)


def save(file: Path, text: str) -> None:
    file.with_suffix(".new").write_bytes(text.encode())
    file.with_suffix(".new").replace(file)


async def identities(client: grove.Client) -> list[str]:
    return [f"{one.scheme}:{one.id}" for one in (await client.request(Request(who_am_i={}))).who_am_i.identities]


async def test_a_secret_is_a_password(guarded: Ensemble) -> None:
    async with guarded.client(user="admin", password=SECRET) as admin, guarded.client() as other:
        assert "user:admin" in await identities(admin)
        with pytest.raises(grove.NoAuthError):
            await other.get("/team")
    with pytest.raises(grove.AuthFailedError):
        await guarded.client(user="admin", password=SECRET.replace("A", "B", 1)).open()


async def test_open_fails_at_once_without_a_valid_token(guarded: Ensemble, tmp_path: Path) -> None:
    cases: list[tuple[dict[str, Any], type[grove.GroveError], str]] = [
        ({"token": lambda: sign("app", time.time() + 3600, "other")}, grove.AuthFailedError, "aud"),
        ({"token": lambda: sign("app", time.time() - 3600)}, grove.TokenExpiredError, "expired"),
        ({"token": lambda: f"Bearer {lasting()}"}, grove.AuthFailedError, "did not return a JWT"),
        ({"token": lambda: 1 / 0}, grove.AuthFailedError, "ZeroDivisionError"),
        ({"token_file": tmp_path / "none"}, grove.AuthFailedError, "cannot be read"),
    ]
    for options, kind, cause in cases:
        with pytest.raises(kind, match=cause) as rejection:
            await guarded.client(**options).open()
        assert "eyJ" not in str(rejection.value)


def test_a_supplier_may_be_a_coroutine_also_without_asyncio(guarded: Ensemble) -> None:
    async def supply() -> str:
        return lasting()

    with grove.sync.Client(guarded.servers, token=supply) as client:
        assert client.get("/team")


async def test_a_session_outlives_its_tokens(guarded: Ensemble, tmp_path: Path) -> None:
    file, end = tmp_path / "token", int(time.time()) + 7
    save(file, f"\ufeff{sign('first', end)}\r\n")
    async with (
        guarded.client(user="admin", password=SECRET) as admin,
        grove.Client(guarded.servers, session_timeout=9, token_file=file) as client,
        client.lock("/team/lock") as held,
        client.watch("/team", types=[grove.ChangeType.DATA_CHANGED], with_data=True) as changes,
    ):
        await client.create("/team/me", mode=grove.CreateMode.EPHEMERAL)
        save(file, sign("second", end))
        while "jwt:test/second" not in await identities(client):
            await asyncio.sleep(POLL)
        assert time.time() < end

        while client.is_connected:
            await asyncio.sleep(POLL)
        file.unlink()
        await admin.set("/team", b"missed")
        waiting = asyncio.create_task(client.set("/team", b"waited"))
        for _ in range(2):  # Two extensions prove a heartbeat, because attaching also extends the lease once.
            lease_end = time.monotonic() + client.lease_remaining() + 1
            while client.lease_remaining() <= max(0, lease_end - time.monotonic()):
                await asyncio.sleep(POLL)
        assert not waiting.done()

        save(file, lasting())
        await waiting
        assert [(await changes.next()).data for _ in range(2)] == [b"missed", b"waited"]
        assert (await admin.get("/team/me")).stat.ephemeral_owner == client.session_id
        assert held.is_certain


async def test_watches_and_waiters_end_with_their_grant(guarded: Ensemble) -> None:
    async with (
        guarded.client(user="admin", password=SECRET) as admin,
        guarded.client(token=lasting) as watcher,
        guarded.client(token=lasting) as waiter,
        admin.lock("/revoked/lock"),
        watcher.watch("/revoked") as changes,
    ):
        waiting = asyncio.create_task(waiter.lock("/revoked/lock").__aenter__())
        while len(await admin.children("/revoked/lock")) < 2:
            await asyncio.sleep(POLL)
        await asyncio.to_thread(change, guarded, grant("team", "/revoked", []))
        with pytest.raises(grove.NoAuthError):
            await changes.next()
        with pytest.raises(grove.NoAuthError):
            await waiting
        assert await watcher.get("/team")


async def test_progress_before_the_token_is_accepted_skips_no_change() -> None:
    async with (
        fake_member() as member,
        grove.Client(member.address, token=lambda: "a.b.c") as client,
        client.watch("/app"),
    ):
        await member.request("add_watch")
        member.responses_requests = False
        member.reject("TOKEN_EXPIRED")
        member.rejection = ""
        rejection = {"reason": common_pb2.ERROR_REASON_ISSUER_UNAVAILABLE}
        xid = (await member.request("authenticate")).xid
        member.send(heartbeat_ack={"zxid": 100})
        member.send(items={"items": [{"response": {"xid": xid, "error": rejection}}]})
        member.responses_requests = True
        assert (await member.requests.get()).HasField("authenticate")
        assert (await member.request("add_watch")).add_watch.from_zxid == 0
        assert member.peers.qsize() == 2
