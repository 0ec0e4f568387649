"""Checks that every client is writing, and that the servers have all its acknowledged writes, in order.

    check.py SERVERS FILE...

Each file has a line `SESSION PATH CZXID` for each acknowledged write of one client. Prints each client's last session.
"""

import sys
import time
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from kazoo.client import KazooClient

TIMEOUT_SECONDS = 90


class Write(NamedTuple):
    """The creation of a sequential znode."""

    session: str
    path: str
    czxid: int


def read(file: Path) -> list[Write]:
    """The writes in the complete lines of a file."""
    lines = file.read_text().split("\n")[:-1]
    return [Write(session, path, int(czxid)) for session, path, czxid in map(str.split, lines)]


def await_progress(file: Path, deadline: float) -> list[Write]:
    """Waits for two more writes, because the next one may have been acknowledged before this check began."""
    wanted = len(read(file)) + 2
    while len(writes := read(file)) < wanted:
        if time.monotonic() > deadline:
            sys.exit(f"{file}: the client does not write")
        time.sleep(0.2)
    return writes


def verify(client: KazooClient, file: Path, writes: list[Write]) -> None:
    """Compares the czxids too, because another write may have reused the name of a lost one."""
    for earlier, later in pairwise(writes):
        if later.path <= earlier.path or later.czxid <= earlier.czxid:
            sys.exit(f"{file}: the sequence number or zxid went back from {earlier} to {later}")
    client.sync("/")
    for write in writes:
        stat = client.exists(write.path)
        if stat is None or stat.czxid != write.czxid:
            sys.exit(f"{file}: {write} is lost")


def main() -> None:
    """Exits with code 1 at the first violation."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    client = KazooClient(sys.argv[1], connection_retry={"max_tries": -1, "max_delay": 1})
    client.start(TIMEOUT_SECONDS)
    for file in map(Path, sys.argv[2:]):
        writes = await_progress(file, deadline)
        verify(client, file, writes)
        print(f"{file}: all {len(writes)} acknowledged writes are there", file=sys.stderr)
        print(file, writes[-1].session)
    client.stop()


if __name__ == "__main__":
    main()
