"""The blocking client never waits for a thread that cannot run."""

import os
import subprocess
import sys
import threading

import pytest

import grove.sync
from conftest import TEST_LIMIT
from grove import _loop
from grove._blocks import Blocks, block_site

# All of these objects are finalized during interpreter shutdown.
UNFINISHED = """
import sys, grove.sync

def entries():
    with grove.sync.Client(sys.argv[1]) as client, client.lock("/x"), client.cache("/"), client.watch("/"):
        yield from client.scan("/")

class Registry:
    def __init__(self):
        self.client = grove.sync.Client(sys.argv[1]).open()
        self.unopened = grove.sync.Client(sys.argv[1])

    def __del__(self):
        for call in (self.client.sync, self.unopened.open):
            try:
                call()
            except grove.ClosedError:
                pass
        self.client.close()

rows, registry = entries(), Registry()
next(rows)
sys.exit(3)
"""


def test_clients_that_are_closed_during_shutdown(grove_servers: str) -> None:
    command = [sys.executable, "-c", UNFINISHED, grove_servers]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=TEST_LIMIT / 4)
    assert (ran.returncode, ran.stderr) == (3, "")


def test_a_finalizer_in_the_thread_of_the_client(grove_servers: str, grove_client: grove.sync.Client) -> None:
    client = grove.sync.Client(grove_servers, session_timeout=600).open()
    client.create("/own", mode=grove.CreateMode.EPHEMERAL)

    def finalize() -> None:
        with pytest.raises(RuntimeError, match="own thread"):
            client.sync()
        client.close()

    with grove_client.watch("/own") as changes:
        client._engines.get().loop.soon(finalize)
        assert changes.next(timeout=TEST_LIMIT / 4).type is grove.ChangeType.DELETED
    client.close()


def test_close_returns_although_the_thread_is_blocked(grove_servers: str, monkeypatch: pytest.MonkeyPatch) -> None:
    client, unblocked = grove.sync.Client(grove_servers).open(), threading.Event()
    loop = client._engines.get().loop
    loop.soon(lambda: unblocked.wait(TEST_LIMIT / 4))
    with monkeypatch.context() as patch:
        patch.setattr(_loop, "_STOP_MARGIN", 0)
        patch.setattr(grove.Client, "_close_limit", lambda _: 0)
        client.close()
    assert not loop.is_closed
    unblocked.set()
    client.close()
    assert loop.is_closed


@pytest.mark.filterwarnings("ignore:.*multi-threaded")
def test_a_fork_while_another_thread_enters_a_shared_lock() -> None:
    blocks: Blocks[None] = Blocks()
    other = threading.Thread(target=blocks._mutex.acquire)
    other.start()
    other.join()
    if (pid := os.fork()) == 0:
        os._exit(0 if blocks._mutex.acquire(blocking=False) and blocks.leave(block_site()) == [] else 1)
    assert os.waitpid(pid, 0)[1] == 0
