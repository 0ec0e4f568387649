import itertools
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from types import FrameType
from typing import Any

import pytest

import grove
import grove.sync
from conftest import SESSION_TIMEOUT, Ensemble


def test_works_without_asyncio(ensemble: Ensemble) -> None:
    with grove.sync.Client(ensemble.servers, session_timeout=SESSION_TIMEOUT) as client:
        client.create("/sync", b"1")
        with client.watch("/sync") as next_change:
            client.set("/sync", b"2")
            assert next_change().type is grove.ChangeType.DATA_CHANGED
        with client.lock("/sync-lock") as held:
            assert held.is_certain
            with pytest.raises(TimeoutError), client.lock("/sync-lock", timeout=0.1):
                pytest.fail("two holders")
        assert client.get("/sync").data == b"2"
    with pytest.raises(grove.ClosedError):
        client.get("/sync")
    assert all(thread.name != "grove" for thread in threading.enumerate())


def test_a_watch_is_iterable_and_a_loss_can_be_waited_for(ensemble: Ensemble) -> None:
    with grove.sync.Client(ensemble.servers, session_timeout=SESSION_TIMEOUT) as client:
        with client.lock("/sync-lost", timeout=0) as held, client.watch(held.znode) as changes:
            assert held.lost.wait(0) is False
            client.delete(held.znode)
            assert next(iter(changes)).type is grove.ChangeType.DELETED
            assert held.lost.wait() is True
        with client.lock("/sync-lost") as held:
            pass
        assert held.lost.is_set()


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("kind", ["lock", "election"])
def test_an_interrupt_at_any_point_leaves_no_contender(ensemble: Ensemble, kind: str) -> None:
    """Raises an interrupt wherever Python could run a signal handler: on function entry and after a C call."""
    left = 0

    def interrupt(frame: FrameType, event: str, argument: object) -> None:
        nonlocal left
        if event in ("call", "c_return") and frame.f_globals["__name__"].startswith(("grove", "contextlib")):
            left -= 1
            if left < 0:
                raise KeyboardInterrupt

    with grove.sync.Client(ensemble.servers, session_timeout=SESSION_TIMEOUT) as client:
        contender = getattr(client, kind)
        for place in itertools.count():
            attempt, left = contender(f"/interrupted-{kind}"), place
            try:
                sys.setprofile(interrupt)
                with attempt:
                    sys.setprofile(None)
                break
            except KeyboardInterrupt:
                sys.setprofile(None)
        del attempt
        with contender(f"/interrupted-{kind}") as held:
            assert left >= 0  # The last attempt ran through every interruption point.
            assert client.children(f"/interrupted-{kind}") == [held.znode.rpartition("/")[2]]


def test_has_all_methods_of_the_asyncio_client() -> None:
    assert {name for name in dir(grove.Client) if not name.startswith("_")} <= set(vars(grove.sync.Client))


def test_elections_and_groups_work_without_asyncio(ensemble: Ensemble) -> None:
    with grove.sync.Client(ensemble.servers, session_timeout=SESSION_TIMEOUT) as client:
        election = client.election("/sync-election", b"me")
        with election as leadership:
            assert election.leader() == b"me"
            assert client.get(leadership.znode, min_zxid=client.sync()).stat.ephemeral_owner == client.session_id
        assert election.leader() is None

        group = client.group("/sync-group")
        changes = group.changes()
        assert next(changes) == []
        group.join("a", b"address")
        assert next(group.changes_with_data()) == {"a": b"address"}
        assert next(changes) == group.members() == ["a"]
        group.leave("a")
        assert next(changes) == []
    changes.close()  # Works even after the client is closed.


@pytest.mark.parametrize("kind", ["lock", "read_lock", "semaphore", "election"])
def test_threads_share_one_object(grove_client: grove.sync.Client, kind: str) -> None:
    holders = {"read_lock": 4, "semaphore": 2}.get(kind, 1)
    shared = getattr(grove_client, kind)("/x", *([holders] if kind == "semaphore" else []))
    together = threading.Barrier(holders, timeout=60)

    def work(_: int) -> bool:
        with shared as held:
            together.wait()
            with pytest.raises(RuntimeError, match="not reentrant"), shared:
                pass
            grove_client.sync()
            return bool(held.is_certain)

    with ThreadPoolExecutor(4) as pool:
        assert all(pool.map(work, range(8)))
    grove_client.sync()
    assert grove_client.ephemerals() == []


def test_a_lock_decorates_a_function(grove_client: grove.sync.Client) -> None:
    lock: Any = grove_client.lock("/x")
    locked = lock(grove_client.ephemerals)
    assert [len(locked()) for _ in range(2)] == [1, 1]
