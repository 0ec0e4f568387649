"""Real members for an application's tests, from an installed Grove. `grove.pytest_plugin` has fixtures for them."""

import asyncio
import base64
import contextlib
import json
import os
import shutil
import subprocess
import tempfile
from collections.abc import Coroutine, Mapping
from pathlib import Path
from types import TracebackType
from typing import Any

from grove import _arguments, _threads, errors
from grove._loop import Loop
from grove._stream import Stream
from grove._usage import with_explained_options
from grove.v1 import session_pb2

_START_LIMIT = 120.0
_CALL_LIMIT = 30.0
# Runs the member until a line or the end of the input arrives, as when the test process dies, then deletes its files.
_SUPERVISOR = """"$@" </dev/null & trap '' HUP INT TERM; exec >&-; read -r _; kill $!; wait $!; rm -rf -- "$0" """


@with_explained_options
class Member:
    """An ensemble of one member, on free ports of loopback and in a temporary directory: `with Member() as member`."""

    def __init__(self, *, launcher: str | Path | None = None, settings: Mapping[str, str] | None = None) -> None:
        """Prepare a member with these settings; `with` or `start` starts it.

        The launcher is the command `grove`: by default the value of the variable `GROVE`, or else `grove` on the
        `PATH`.
        """
        _arguments.instance("launcher", launcher, str | os.PathLike | None, "a file name")
        _arguments.instance("settings", settings, Mapping | None, "a dict of names and values")
        self._launcher = str(launcher or os.environ.get("GROVE") or "grove")
        self._options = [f"--set={name}={value}" for name, value in (settings or {}).items()]
        self._resources = contextlib.ExitStack()
        self._data = Path()
        self.servers = ""
        """The client address."""

    def start(self) -> Member:
        """Return when the member serves clients. Raises `RuntimeError` with its output when it does not start."""
        if self.servers:
            raise RuntimeError("the member is already started")
        if os.name == "nt":
            raise RuntimeError("this fixture does not support Windows: run `grove up`, and connect to its members")
        if not shutil.which(self._launcher):
            raise RuntimeError(f"{self._launcher!r} was not found: install Grove, and set GROVE to its bin/grove")
        with contextlib.ExitStack() as resources:
            directory = Path(resources.enter_context(tempfile.TemporaryDirectory(prefix="grove-")))
            up = [self._launcher, "up", "--members=1", "--base-port=0", "--json", f"--data={directory / 'data'}"]
            command = ["/bin/sh", "-c", _SUPERVISOR, str(directory), *up, *self._options]
            log = resources.enter_context((directory / "log").open("wb"))
            process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
            resources.callback(process.communicate, b"\n")  # Sends a line, as a forked child may prevent EOF.
            if not (line := _run(_first_line(process))):
                raise RuntimeError(f"the member has not started: {(directory / 'log').read_text(errors='replace')}")
            self.servers = json.loads(line)["servers"]
            self._data = directory / "data" / "m1" / "data"
            self._resources = resources.pop_all()
        return self

    def stop(self) -> None:
        """Stop the member, and delete its data. May be called repeatedly."""
        self.servers = ""
        self._resources.close()

    def __enter__(self) -> Member:
        """Start the member."""
        return self.start()

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Stop the member."""
        self.stop()

    def expire(self, session_id: int) -> None:
        """End a session as its timeout would, and return when its ephemerals are deleted."""
        if not self.servers:
            raise errors.ClosedError("the member is not started", "CLOSED")
        _run(_expire(self.servers, self._data, _arguments.integer("session_id", session_id)))


def _run[T](work: Coroutine[Any, Any, T]) -> T:
    """Run the work in a temporary loop: the calling test may run its own loop, and may check for leaked threads."""
    with contextlib.closing(Loop()) as loop:
        return loop.run(work)


async def _first_line(process: subprocess.Popen[bytes]) -> bytes:
    assert process.stdout
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(_START_LIMIT):
            line = await _threads.call("grove-member", process.stdout.readline)
            return line if isinstance(line, bytes) else b""
    return b""


async def _expire(member: str, data: Path, session_id: int) -> None:
    """End a session as the member's operator, who may do so even if a test uses ACLs."""
    credential = (data / "operator.auth").read_bytes().strip().removeprefix(b"digest:")
    metadata = (("authorization", f"Basic {base64.b64encode(credential).decode()}"),)
    request = session_pb2.KillSessionRequest(session_id=session_id, now=True)
    await Stream(member, None, metadata).unary("KillSession", request, _CALL_LIMIT)
