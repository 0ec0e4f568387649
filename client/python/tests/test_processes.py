"""The client after a fork, under gevent, and in a web service."""

import asyncio
import contextlib
import json
import multiprocessing
import os
import select
import subprocess
import sys
import urllib.request
from pathlib import Path
from typing import Any

import pytest

import grove
from conftest import TEST_LIMIT, new_ensemble
from grove.testing import _expire
from kill_leader import is_alive

HERE = Path(__file__).parent


@pytest.mark.parametrize("mode", ["plain", "gevent", "late-gevent"])
def test_the_blocking_client_works_after_a_fork(grove_servers: str, mode: str) -> None:
    by_name = grove_servers.replace("127.0.0.1", "localhost")
    command = [sys.executable, "-W", "ignore", str(HERE / "forking.py"), by_name, mode]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=TEST_LIMIT)
    assert (ran.returncode, ran.stderr) == (0, "")


@pytest.mark.filterwarnings("ignore:.*multi-threaded")
async def test_the_asyncio_client_of_the_parent_fails_at_once(grove_servers: str) -> None:
    async with grove.Client(grove_servers) as client:

        def child() -> None:
            with pytest.raises(grove.ClosedError, match="parent process: open a new one"):
                asyncio.run(client.get("/"))
            asyncio.run(client.close())

        process = multiprocessing.get_context("fork").Process(target=child)
        process.start()
        await asyncio.to_thread(process.join)
        assert process.exitcode == 0
        assert await client.exists("/")


def ask(url: str, data: bytes | None = None) -> Any:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, data, TEST_LIMIT) as response:
        return json.load(response)


def start_service(resources: contextlib.ExitStack, servers: str, python: str) -> str:
    environment = {**os.environ, "GROVE_SERVERS": servers}
    command = [python, str(HERE.parent / "examples/service.py"), "0"]
    service = resources.enter_context(subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True))
    resources.callback(service.kill)
    assert service.stdout
    return service.stdout.readline().strip()


async def test_the_service_outlasts_the_leader_and_its_session() -> None:
    """One instance uses the installed package. In CI, the other one uses an installation from Git, without grpcio."""
    pythons = [sys.executable, os.environ.get("GROVE_OTHER_PYTHON", sys.executable)]
    with new_ensemble() as ensemble, contextlib.ExitStack() as resources:
        urls = [start_service(resources, ensemble.servers, python) for python in pythons]
        assert [ask(url)["visits"] for url in urls] == [1, 2]

        pids = [f"{member['id']}={member['pid']}" for member in ensemble.members]
        kill = await asyncio.create_subprocess_exec(sys.executable, HERE / "kill_leader.py", ensemble.servers, *pids)
        assert await kill.wait() == 0
        assert [ask(url)["visits"] for url in urls] == [3, 4]

        alive = next(member for member in ensemble.members if is_alive(member["pid"]))
        address, data = f"127.0.0.1:{alive['client']}", ensemble.directory / alive["id"] / "data"
        async with ensemble.client() as client, client.watch("/service/instances", recursive=True) as changes:
            instances = await client.list_children("/service/instances")
            for instance in instances:
                await _expire(address, data, instance.stat.ephemeral_owner)
            await client.create("/service/configuration/greeting", b"hi", parents=grove.CreateParents.PERSISTENT)
            assert sorted([(await changes.next()).type.name for _ in range(4)]) == ["CREATED"] * 2 + ["DELETED"] * 2
        tokens = [ask(f"{url}/report", b"")["token"] for url in urls]
        assert tokens[0] < tokens[1]
        names = [instance.name for instance in instances]
        assert [ask(url) for url in urls] == [{"greeting": "hi", "visits": n, "instances": names} for n in (5, 6)]


def test_a_member_ends_when_the_test_process_is_killed(tmp_path: Path) -> None:
    """The launcher is a stand-in that holds a pipe open for as long as it runs."""
    launcher, alive = tmp_path / "grove", tmp_path / "alive"
    os.mkfifo(alive)
    launcher.write_text(f"""#!/bin/sh\nexec 3>'{alive}'\necho '{{"servers": "a:1"}}'\nexec sleep {TEST_LIMIT}\n""")
    launcher.chmod(0o755)
    program = "import os, sys, grove.testing as t; m = t.Member(launcher=sys.argv[1]).start(); os.kill(os.getpid(), 9)"
    with subprocess.Popen([sys.executable, "-c", program, launcher]) as test, alive.open() as pipe:
        assert test.wait() == -9
        assert select.select([pipe], [], [], TEST_LIMIT / 4)[0]
