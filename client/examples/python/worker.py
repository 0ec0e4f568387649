#!/usr/bin/env python3
"""A worker that registers itself in a group and, optionally, contends for a lock. It needs no installed library.

    ./worker.py --servers 127.0.0.1:4101,127.0.0.1:4201 --group /workers --name snake --lock /report-lock

It prints a line when it has registered, and when it gets the lock. It exits when a session ends. `grove demo` runs it.
"""

import argparse
import contextlib
import os
import queue
import sys
import threading
import time
from collections.abc import Callable

from lock import GroveError, Session, hold


def stay_registered(members: list[str], path: str, timeout: float) -> None:
    """Create an ephemeral znode, and renew its session until a call fails."""
    session = Session(members, f"{timeout:.3f}s")
    session.open()
    create = {"path": path, "mode": "CREATE_MODE_EPHEMERAL", "createParents": "CREATE_PARENTS_CONTAINER"}
    session.call("SessionService/Write", session=session.credential, writeNumber=1, create=create)
    say(f"registered {path}")
    while True:
        time.sleep(session.timeout / 4)
        session.call("SessionService/Heartbeat", session=session.credential)


def work_under_lock(members: list[str], path: str, timeout: float) -> None:
    """Wait for the lock, and keep it until it is lost."""
    with contextlib.closing(hold(members, path, f"{timeout:.3f}s")) as steps:
        for step, (token, until) in enumerate(steps):
            if step == 0:
                say(f"holds {token}")
            time.sleep(max(0, until - time.monotonic()) / 4)  # Simulates work, which must end before the lease does.


def await_end_of(parent: int) -> None:
    """Return soon after the parent process has exited."""
    while os.getppid() == parent:
        time.sleep(0.5)


def say(line: str) -> None:
    """Write a line in one piece, because two threads share the output."""
    os.write(sys.stdout.fileno(), f"{line}\n".encode())


def start(ends: "queue.SimpleQueue[str]", task: Callable[[], None]) -> None:
    """Run a task on its own thread, and report why it has ended."""

    def run() -> None:
        reason = "the worker stops"
        try:
            task()
        except GroveError as error:
            reason = f"a call failed: {error}"
        finally:
            ends.put(reason)

    threading.Thread(target=run, daemon=True).start()


def main() -> None:
    """Run until the first task ends."""
    parser = argparse.ArgumentParser(description="A worker that registers itself in a group.")
    parser.add_argument("--servers", default="127.0.0.1:4101,127.0.0.1:4201,127.0.0.1:4301")
    parser.add_argument("--group", required=True)
    parser.add_argument("--name", required=True)
    parser.add_argument("--lock", help="the path of a lock to contend for")
    parser.add_argument("--session-timeout", type=float, default=10.0, help="seconds, default %(default)s")
    options = parser.parse_args()
    servers, timeout, parent = options.servers, options.session_timeout, os.getppid()

    ends: queue.SimpleQueue[str] = queue.SimpleQueue()
    start(ends, lambda: stay_registered(servers.split(","), f"{options.group}/{options.name}", timeout))
    if options.lock:
        start(ends, lambda: work_under_lock(servers.split(","), options.lock, timeout))
    if "GROVE_STOP_WITH_PARENT" in os.environ:
        start(ends, lambda: await_end_of(parent))
    try:
        sys.exit(ends.get())
    except KeyboardInterrupt:
        sys.exit(130)


if __name__ == "__main__":
    main()
