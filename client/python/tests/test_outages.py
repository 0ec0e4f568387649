"""A client without a connection gives no answers of its own, and warns."""

import asyncio
import logging
import socket
import time

import pytest

import grove
import grove.sync
from conftest import line_to
from grove import _blocking_recipes, _deadline, _outage
from grove._grpc import Call
from grove._outage import Outage
from grove.testing import Member

REFUSED = grove.RequestTimeoutError("connection refused")


@pytest.mark.parametrize("kind", ["lock", "read_lock"])
async def test_only_the_ensemble_says_that_a_lock_is_taken(
    grove_member: Member, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    monkeypatch.setattr(_deadline, "ANSWER_GRACE", 60)
    async with line_to(grove_member.servers) as line, line.client() as client:
        path = f"/outage-{kind}"
        async with client.lock(path, timeout=1e-9):  # The limit is over before the answer arrives.
            contender = getattr(client, kind)
            with pytest.raises(TimeoutError, match="not free"):
                await contender(path, timeout=1e-9).acquire()

            line.cut()
            await line.rejection.wait()
            with monkeypatch.context() as patch:
                patch.setattr(client, "_request_timeout", 0.01)
                patch.setattr(_deadline, "ANSWER_GRACE", 0)
                for limit in (0, 0.01):
                    with pytest.raises(grove.RequestTimeoutError, match=line.address):
                        await contender(path, timeout=limit).acquire()
            line.mend()
            with pytest.raises(TimeoutError, match="not free"):  # The answer arrives after the reconnect.
                await contender(path, timeout=1e-9).acquire()


@pytest.mark.parametrize("kind", ["lock", "read_lock"])
async def test_an_answer_from_before_an_outage_does_not_count(
    grove_member: Member, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    monkeypatch.setattr(_deadline, "ANSWER_GRACE", 0)
    async with line_to(grove_member.servers) as line, line.client() as client, client.lock("/earlier"):
        waiting = asyncio.create_task(getattr(client, kind)("/earlier", timeout=15).acquire())
        for _ in range(4):  # Round trips in which the contender learns that the lock is taken.
            await client.exists("/")
        line.cut()
        await line.rejection.wait()
        clock = time.monotonic
        monkeypatch.setattr(time, "monotonic", lambda: clock() + 15)
        with pytest.raises(grove.RequestTimeoutError, match=line.address):
            await waiting
        line.mend()


async def test_an_answer_from_before_an_unnoticed_outage_does_not_count(
    grove_member: Member, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_deadline, "ANSWER_GRACE", 0.1)
    async with (
        line_to(grove_member.servers) as line,
        grove.Client(line.address, session_timeout=600, learn_members=False) as client,
        client.lock("/unnoticed"),
    ):
        waiting = asyncio.create_task(client.lock("/unnoticed", timeout=5).acquire())
        for _ in range(4):  # Round trips in which the contender learns that the lock is taken.
            await client.exists("/")
        line.drops_responses = True
        clock = time.monotonic
        monkeypatch.setattr(time, "monotonic", lambda: clock() + 5)
        with pytest.raises(grove.RequestTimeoutError, match=line.address):
            await waiting
        line.drops_responses = False
        line.cut()
        line.mend()


async def test_a_timed_watch_needs_a_connection(grove_member: Member, monkeypatch: pytest.MonkeyPatch) -> None:
    async with line_to(grove_member.servers) as line, grove.Client(grove_member.servers) as other:
        client = await asyncio.to_thread(grove.sync.Client(line.address, session_timeout=30, learn_members=False).open)
        watch = await asyncio.to_thread(client.watch("/outage-watch").__enter__)
        line.cut()
        await line.rejection.wait()
        await other.create("/outage-watch")
        monkeypatch.setattr(_blocking_recipes, "ANSWER_GRACE", 0)
        with pytest.raises(grove.RequestTimeoutError, match=line.address):
            await asyncio.to_thread(watch.next, 0)
        monkeypatch.setattr(_blocking_recipes, "ANSWER_GRACE", 60)
        line.mend()
        assert (await asyncio.to_thread(watch.next, 0)).type is grove.ChangeType.CREATED

        line.drops_responses = True  # The client does not notice this outage.
        monkeypatch.setattr(_blocking_recipes, "ANSWER_GRACE", 0.01)
        monkeypatch.setattr(_blocking_recipes, "_CONFIRMED_WAIT", 0.01)
        with pytest.raises(grove.RequestTimeoutError, match=line.address):
            await asyncio.to_thread(watch.next, 0.01)
        line.drops_responses = False
        line.cut()
        line.mend()
        await asyncio.to_thread(client.close)


async def test_a_client_warns_of_an_outage_and_of_its_end(
    grove_member: Member, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    warned = asyncio.Event()

    def notice(_: logging.LogRecord) -> bool:
        warned.set()
        return True

    monkeypatch.setattr(logging.getLogger("grove"), "filters", [notice])
    async with line_to(grove_member.servers) as line, line.client() as client:
        monkeypatch.setattr(_outage, "_FIRST_WARNING", 0)
        monkeypatch.setattr(_outage, "_CHECK_INTERVAL", 0.01)
        line.cut()
        await warned.wait()
        line.mend()
        await client.sync()
    assert [message.split()[0] for message in caplog.messages] == ["event=cannot_connect", "event=connection_restored"]
    assert all(line.address in message for message in caplog.messages)
    assert not client._linked().outage._timer


async def test_when_warnings_are_due(caplog: pytest.LogCaptureFixture) -> None:
    now = 0.0
    outage = Outage(["a:1", "b:1"], lambda: now)

    def warnings_at(moment: float) -> int:
        nonlocal now
        now = moment
        outage.check()
        return len(caplog.messages)

    outage.waiting("a:1")
    assert warnings_at(5) == 0  # Only one member is silent so far.
    outage.failed("a:1", REFUSED)
    outage.waiting("b:1")
    assert warnings_at(6) == 0
    outage.connected("b:1")
    for address in ("a:1", "b:1"):
        outage.failed(address, REFUSED)
    assert [warnings_at(moment) for moment in (8, 9, 38, 39)] == [0, 1, 1, 2]
    assert all(f"member {address}: connection refused" in caplog.messages[0] for address in ("a:1", "b:1"))
    outage.connected("a:1")
    assert len(caplog.messages) == 3


async def test_an_unknown_host(monkeypatch: pytest.MonkeyPatch) -> None:
    def resolve(*_: object, **__: object) -> None:
        raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")

    monkeypatch.setattr(socket, "getaddrinfo", resolve)
    with pytest.raises(grove.RequestTimeoutError, match="a:1: the host name cannot be resolved"):
        await Call("a:1", None).connect()
