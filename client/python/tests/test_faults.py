import asyncio
import os
import signal
import sys
from contextlib import AsyncExitStack, ExitStack
from pathlib import Path
from subprocess import PIPE

import pytest

import grove
from conftest import SESSION_TIMEOUT, TEST_LIMIT, Ensemble, line_to, new_ensemble
from history import History
from kill_leader import leader

PART = 100


async def test_a_suspended_holder_learns_of_its_loss_before_its_next_act(ensemble: Ensemble) -> None:
    program = Path(__file__).with_name("holder.py")
    holder = await asyncio.create_subprocess_exec(sys.executable, program, ensemble.servers, stdin=PIPE, stdout=PIPE)
    try:
        assert holder.stdout
        assert await holder.stdout.readline() == b"held\n"
        holder.send_signal(signal.SIGSTOP)
        async with ensemble.client() as other, other.lock("/suspended"):  # The session of the holder has expired.
            holder.send_signal(signal.SIGCONT)
            said, _ = await holder.communicate(b"act\n")
        assert (said, holder.returncode) == (b"lost\n", 0)
    finally:
        if holder.returncode is None:
            holder.kill()
            await holder.wait()


@pytest.mark.parametrize("fault", ["cut", "paused"])
async def test_writes_are_applied_once_and_in_order(ensemble: Ensemble, fault: str, tmp_path: Path) -> None:
    await write_during(fault, ensemble, tmp_path)


async def test_writes_are_applied_once_and_in_order_when_the_leader_is_killed(tmp_path: Path) -> None:
    """Uses a dedicated ensemble, because other tests need every member of the shared one."""
    with new_ensemble() as ensemble:
        await write_during("killed", ensemble, tmp_path)


async def write_during(fault: str, ensemble: Ensemble, tmp_path: Path) -> None:
    """The fault hits the client's member, the leader, after it has applied writes whose responses have not arrived."""
    root, servers = f"/load-{fault}", ensemble.servers.split(",")
    place = [member["id"] for member in ensemble.members].index(leader(servers))
    pid = ensemble.members[place]["pid"]
    async with AsyncExitStack() as stack:
        enter = stack.enter_async_context
        lines = [await enter(line_to(server)) for server in servers]
        for line in lines:
            line.is_cut = line is not lines[place]
        timeout = 10 if fault == "paused" else SESSION_TIMEOUT  # Sets how soon the client leaves a paused member.
        addresses = [line.address for line in lines]
        client = await enter(
            grove.Client(addresses, session_timeout=timeout, request_timeout=TEST_LIMIT, learn_members=False)
        )
        for line in lines:
            line.mend()
        witness = await enter(grove.Client(servers[place - 1], session_timeout=SESSION_TIMEOUT))
        pending = await enter(witness.watch(f"{root}/{PART}"))
        changes = await enter(client.watch(root, recursive=True))
        history = History(client, root)

        await asyncio.gather(*map(history.write, range(PART)))
        lines[place].drops_responses = True
        under_way = asyncio.gather(*map(history.write, range(PART, 2 * PART)))
        await pending.next()
        with ExitStack() as afterwards:
            if fault == "cut":
                lines[place].cut()
            elif fault == "paused":
                os.kill(pid, signal.SIGSTOP)
                afterwards.callback(os.kill, pid, signal.SIGCONT)
            else:
                os.kill(pid, signal.SIGKILL)
            await asyncio.gather(under_way, *map(history.write, range(2 * PART, 3 * PART)))
            await history.finish(changes, witness)

    verdict = history.verdict(tmp_path / "history.jsonl")
    assert verdict.endswith(f"{3 * PART} writes acknowledged, {3 * PART} events, 0 violations\n"), verdict
