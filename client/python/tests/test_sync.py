from __future__ import annotations

import threading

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


def test_has_all_methods_of_the_other_client() -> None:
    assert {name for name in vars(grove.Client) if not name.startswith("_")} <= set(vars(grove.sync.Client))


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
        group.join("a")
        assert next(changes) == group.members() == ["a"]
        group.leave("a")
        assert next(changes) == []
    changes.close()  # Also after the client.
