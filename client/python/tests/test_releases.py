"""A release completes before the process exits, and a holder detects a lost lock while the event loop is blocked."""

import asyncio
import subprocess
import sys
import threading

import pytest

import grove
import grove.sync
from conftest import TEST_LIMIT
from fake_member import fake_member

# A program that exits right after it releases a lock. Setting the znode's data makes the release take several requests,
# so the release must wait for them.
BLOCKING = """
import os, sys, grove.sync
client = grove.sync.Client(sys.argv[1], session_timeout=60).open()
with client.lock("/x") as held:
    client.set(held.znode, b"changed")
os._exit(0)
"""
ASYNCIO = """
import asyncio, os, sys, grove
async def main():
    client = await grove.Client(sys.argv[1], session_timeout=60).open()
    async with client.lock("/x") as held:
        await client.set(held.znode, b"changed")
    os._exit(0)
asyncio.run(main())
"""


@pytest.mark.parametrize("program", [BLOCKING, ASYNCIO], ids=["blocking", "asyncio"])
def test_a_released_lock_is_free_after_the_process_exits(grove_servers: str, program: str) -> None:
    subprocess.run([sys.executable, "-c", program, grove_servers], check=True, timeout=TEST_LIMIT)
    with grove.sync.Client(grove_servers) as client:
        assert client.exists("/x/lock-0000000000") is None


async def test_a_release_returns_although_the_member_does_not_respond() -> None:
    async with fake_member() as member, grove.Client(member.address, session_timeout=600, request_timeout=1) as client:
        async with client.lock("/x"):
            member.responses_requests = False
        await member.request("delete")


async def test_a_blocking_release_returns_although_the_member_does_not_respond() -> None:
    async with fake_member() as member:

        def work() -> None:
            with grove.sync.Client(member.address, session_timeout=600, request_timeout=1) as client, client.lock("/x"):
                member.responses_requests = False

        await asyncio.to_thread(work)
        await member.request("delete")


async def test_a_thread_learns_of_the_loss_while_the_loop_is_blocked() -> None:
    async with fake_member() as member:

        def work() -> None:
            unblocked = threading.Event()
            with grove.sync.Client(member.address, session_timeout=2) as client, client.lock("/x") as held:
                waiter = threading.Thread(target=held.lost.wait)
                client._engines.get().loop.soon(unblocked.wait)  # Blocks the event loop, as a log handler might.
                waiter.start()
                waiter.join(TEST_LIMIT / 4)
                is_waiting = waiter.is_alive()
                unblocked.set()
                assert not is_waiting
                assert not held.is_certain

        await asyncio.to_thread(work)
