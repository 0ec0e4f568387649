"""A real ensemble of three processes for all tests, and a TCP proxy to it that can be cut."""

import asyncio
import inspect
import json
import os
import subprocess
import tempfile
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from pathlib import Path
from typing import Any

import pytest

import grove

LAUNCHER = os.environ.get("GROVE", str(Path(__file__).parents[3] / "deploy/grove"))
os.environ["GROVE"] = LAUNCHER  # The launcher for the fixtures in `grove.pytest_plugin`.
TEST_LIMIT = 120
# Election timeouts long enough for a busy machine, which delays members and clients.
TIMEOUT = ["--set", "election.timeout.min=2s", "--set", "election.timeout.max=5s"]
SESSION_TIMEOUT = 30.0


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    """Run tests that are coroutines, each in its own loop, and fail those that leave a task behind."""
    if not inspect.iscoroutinefunction(pyfuncitem.obj):
        return None
    arguments = {name: pyfuncitem.funcargs[name] for name in pyfuncitem._fixtureinfo.argnames}

    async def limited() -> None:
        async with asyncio.timeout(TEST_LIMIT):
            await pyfuncitem.obj(**arguments)
        left = [task for task in asyncio.all_tasks() if task.get_name().startswith("grove-")]
        assert left == []

    asyncio.run(limited())
    return True


class Ensemble:
    """Members on loopback."""

    def __init__(self, description: dict[str, Any]) -> None:
        self.directory = Path(description["data"])
        self.servers: str = description["servers"]
        self.members: list[dict[str, Any]] = description["members"]

    def client(self, **options: Any) -> grove.Client:
        return grove.Client(self.servers, session_timeout=SESSION_TIMEOUT, **options)


@pytest.fixture(scope="session")
def ensemble() -> Iterator[Ensemble]:
    """The shared ensemble. A test that kills a member starts its own."""
    with new_ensemble() as members:
        yield members


@pytest.fixture(scope="session")
def secure() -> Iterator[Ensemble]:
    with new_ensemble("--secure", "--members", "1") as member:
        yield member


@contextmanager
def new_ensemble(*options: str) -> Iterator[Ensemble]:
    with tempfile.TemporaryDirectory() as directory:
        command = [LAUNCHER, "up", "--data", f"{directory}/data", "--base-port", "0", "--json", *TIMEOUT, *options]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as up:
            try:
                assert up.stdout
                line = up.stdout.readline()  # `grove up` exits if the members do not start.
                assert line, "the ensemble did not start"
                yield Ensemble(json.loads(line))
            finally:
                up.terminate()
                up.wait()


class Line:
    """A TCP proxy to one member. While it is cut, it refuses connections."""

    def __init__(self, address: str) -> None:
        self._host, self._port = address.split(":")
        self._writers: set[asyncio.StreamWriter] = set()
        self.is_cut = False
        self.rejects_new = False
        self.rejection = asyncio.Event()
        self.drops_responses = False
        self.address = ""

    def client(self, **options: Any) -> grove.Client:
        """Return a client that cannot bypass this proxy."""
        return grove.Client(self.address, session_timeout=SESSION_TIMEOUT, learn_members=False, **options)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if self.rejects_new:
            self.rejection.set()
            writer.close()
            return
        try:
            far_reader, far_writer = await asyncio.open_connection(self._host, self._port)
        except OSError:  # The member is dead.
            writer.close()
            return
        ends = {writer, far_writer}
        self._writers |= ends
        if self.is_cut:
            self.rejection.set()
            self.cut()
        try:
            await asyncio.gather(
                _copy(reader, far_writer, lambda: False), _copy(far_reader, writer, lambda: self.drops_responses)
            )
        finally:
            self._writers -= ends

    def cut(self) -> None:
        self.is_cut = True
        for writer in self._writers:
            writer.transport.abort()

    def mend(self) -> None:
        self.is_cut = False


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, drops: Callable[[], bool]) -> None:
    try:
        while data := await reader.read(65536):
            if not drops():
                writer.write(data)
                await writer.drain()
    except OSError:
        pass
    finally:
        writer.close()


@asynccontextmanager
async def line_to(address: str) -> AsyncIterator[Line]:
    line = Line(address)
    serving: list[asyncio.Task[None]] = []
    server = await asyncio.start_server(
        lambda *ends: serving.append(asyncio.create_task(line._serve(*ends))), "127.0.0.1", 0
    )
    line.address = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
    try:
        yield line
    finally:
        line.cut()
        server.close()
        await asyncio.gather(*serving)
