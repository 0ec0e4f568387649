"""Runs one member behind a faulty link, for the scenarios in `faults`: python3 link.py GROVE_LAUNCHER.

README.md defines the faults. Each is a JSON line on standard input, and gets one JSON line in response. The member
stops at the end of the input, so it cannot outlive the test process.
"""

import asyncio
import contextlib
import http.client
import json
import shutil
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

FREE_PORTS = Path(__file__).with_name("free_ports.py")
HOST = "127.0.0.1"
WAIT_SECONDS = 55
CHUNK_BYTES = 8192
FRAME_HEADER_BYTES = 9
GOAWAY = 7
WINDOW_UPDATE = 8


class FaultError(Exception):
    """A fault that could not be applied, or an expectation that does not hold."""


class Member:
    """An ensemble of one member, which can be replaced by another."""

    def __init__(self, launcher: str, folder: Path) -> None:
        """Prepare the member, with its files in an empty directory."""
        self._launcher = launcher
        self._folder = folder
        self._process: subprocess.Popen[bytes] | None = None
        self._cluster = "scenarios"
        self.port = 0

    def replace(self, *flags: str) -> None:
        """Stop the member, delete its data, and start a new one."""
        self.stop()
        shutil.rmtree(self._folder / "data", ignore_errors=True)
        ports = [int(port) for port in subprocess.check_output([sys.executable, FREE_PORTS, "4"]).split()]
        self.port = ports[0]
        command = [
            self._launcher,
            "server",
            f"--cluster={self._cluster}",
            "--member=m1",
            f"--members=m1={HOST}:{ports[0]}:{ports[1]}:{ports[2]}",
            f"--admin.port={ports[3]}",
            f"--listen.host={HOST}",
            f"--data={self._folder / 'data'}",
            "--bootstrap=true",
            *flags,
        ]
        with (self._folder / "log").open("w") as log:
            self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        deadline = time.monotonic() + WAIT_SECONDS
        while self._process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(OSError, FaultError):
                self.call("TreeService/Sync", {})
                return
            time.sleep(0.05)
        raise FaultError(f"the member did not start: {(self._folder / 'log').read_text()}")

    def rename(self) -> None:
        """Replace the ensemble by an empty one with another name."""
        self._cluster += "-renamed"
        self.replace()

    def back_up(self) -> None:
        """Write the backup for `restore`."""
        file = self._folder / "backup"
        file.unlink(missing_ok=True)
        command = [self._launcher, "backup", str(file), f"--servers={HOST}:{self.port}"]
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        if done.returncode:
            raise FaultError(done.stderr)

    def restore(self) -> None:
        """Replace the ensemble by one that starts from the backup."""
        self.replace(f"--restore.file={self._folder / 'backup'}")

    def call(self, method: str, request: dict[str, object]) -> None:
        """Send one request as JSON."""
        with contextlib.closing(http.client.HTTPConnection(HOST, self.port, timeout=WAIT_SECONDS)) as connection:
            connection.request("POST", f"/grove.v1.{method}", json.dumps(request), {"content-type": "application/json"})
            response = connection.getresponse()
            if response.status != http.HTTPStatus.OK:
                raise FaultError(response.read().decode())

    def stop(self) -> None:
        """Kill the member."""
        if self._process:
            self._process.kill()
            self._process.wait()


class Connection:
    """One client's HTTP/2 connection through a link."""

    def __init__(self, link: "Link", client: asyncio.StreamWriter) -> None:
        """Begin without connection faults."""
        self._link = link
        self._client = client
        self._between_frames = asyncio.Lock()
        self._last_stream = 0
        self._carried = {"requests": 0, "responses": 0}
        self.is_stalled = False
        self.closed = asyncio.Event()

    async def carry_requests(self, client: asyncio.StreamReader, member: asyncio.StreamWriter) -> None:
        """Relay the client's bytes until it closes the connection."""
        while data := await client.read(CHUNK_BYTES):
            await self._write("requests", member, data)

    async def carry_responses(self, member: asyncio.StreamReader) -> None:
        """Relay the member's frames."""
        while True:
            header = await member.readexactly(FRAME_HEADER_BYTES)
            frame = header + await member.readexactly(int.from_bytes(header[:3], "big"))
            self._last_stream = max(self._last_stream, int.from_bytes(header[5:], "big"))
            async with self._between_frames:
                for start in range(0, len(frame), CHUNK_BYTES):
                    await self._write("responses", self._client, frame[start : start + CHUNK_BYTES])

    async def _write(self, direction: str, target: asyncio.StreamWriter, data: bytes) -> None:
        if self.is_stalled:
            return
        if direction in self._link.limits:
            self._carried[direction] += len(data)
            if self._carried[direction] > self._link.limits[direction]:
                raise ConnectionResetError
        if self._link.rate:
            await asyncio.sleep(len(data) / self._link.rate)
        target.write(data)
        await target.drain()

    async def send_control_frames(self) -> None:
        """While stalled, behave like a working proxy in front of a frozen member."""
        while not self.closed.is_set():
            await asyncio.sleep(0.1)
            async with self._between_frames:
                if self.is_stalled:
                    self._client.write(struct.pack(">xHBxII", 4, WINDOW_UPDATE, 0, 1))

    async def go_away(self) -> None:
        """Announce a graceful shutdown as a proxy does at a reload, and wait until the client has left."""
        async with self._between_frames:
            self._client.write(struct.pack(">xHBxIII", 8, GOAWAY, 0, self._last_stream, 0))
        await self.closed.wait()


class Link:
    """A port that leads to the current member."""

    def __init__(self, member: Member) -> None:
        """Begin without faults."""
        self._member = member
        self.connections: set[Connection] = set()
        self.mend()

    def mend(self) -> None:
        """End all faults, and restart the count of connections."""
        self.rate = 0
        self.limits: dict[str, int] = {}
        self.refuses = False
        self.accepted = 0

    def cut(self) -> None:
        """Close all connections."""
        for connection in self.connections:
            connection.closed.set()

    async def listen(self) -> str:
        """Open the port, and return its address."""
        self._server = await asyncio.start_server(self._serve, HOST, 0)
        return f"{HOST}:{self._server.sockets[0].getsockname()[1]}"

    async def _serve(self, client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        with contextlib.closing(to_client), contextlib.suppress(OSError, asyncio.CancelledError):
            member, to_member = await asyncio.open_connection(HOST, self._member.port)
            with contextlib.closing(to_member):
                if self.refuses:
                    return
                self.accepted += 1
                connection = Connection(self, to_client)
                self.connections.add(connection)
                parts = connection.carry_requests(client, to_member), connection.carry_responses(member)
                tasks = [asyncio.ensure_future(part) for part in (*parts, connection.closed.wait())]
                tasks.append(asyncio.ensure_future(connection.send_control_frames()))
                await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
                self.connections.discard(connection)
                connection.closed.set()
                for task in tasks:
                    task.cancel()
                await asyncio.gather(*tasks, return_exceptions=True)


async def apply(name: str, value: Any, link: Link, member: Member) -> None:
    """Apply one fault."""
    of_member: dict[str, Callable[[], None]] = {
        "expire": lambda: member.call("SessionService/KillSession", {"sessionId": value, "now": True}),
        "wipe": member.replace,
        "rename": member.rename,
        "backup": member.back_up,
        "restore": member.restore,
    }
    if name in of_member:
        await asyncio.to_thread(of_member[name])
    elif name == "mend":
        link.mend()
    elif name == "rate":
        link.rate = value
    elif name == "limit":
        link.limits = value
    elif name in ("break", "refuse"):
        link.refuses = name == "refuse"
        link.cut()
    elif name == "stall":
        for connection in link.connections:
            connection.is_stalled = True
    elif name == "goaway":
        try:
            await asyncio.wait_for(asyncio.gather(*(it.go_away() for it in link.connections)), WAIT_SECONDS)
        except TimeoutError:
            raise FaultError("the client keeps its connection after GOAWAY") from None
    elif name == "connectionsMax":
        if link.accepted > value:
            raise FaultError(f"{link.accepted} connections since the link was mended")
    else:
        raise FaultError(f"unknown fault {name}")


async def serve(member: Member) -> None:
    """Print the two addresses, then apply faults until the input ends."""
    link = Link(member)
    print(json.dumps({"direct": await Link(member).listen(), "link": await link.listen()}), flush=True)
    while line := await asyncio.to_thread(sys.stdin.readline):
        answer = {}
        try:
            for name, value in json.loads(line).items():
                await apply(name, value, link, member)
        except FaultError as error:
            answer = {"error": str(error)}
        print(json.dumps(answer), flush=True)


def main() -> None:
    """Run the member for as long as the input lasts."""
    with tempfile.TemporaryDirectory(prefix="grove-scenarios-") as folder:
        member = Member(sys.argv[1], Path(folder))
        try:
            member.replace()
            asyncio.run(serve(member))
        finally:
            member.stop()


if __name__ == "__main__":
    main()
