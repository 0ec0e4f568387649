from __future__ import annotations

import asyncio

import pytest

import grove
from conftest import Ensemble


async def test_one_holds_the_lock(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        holders = 0
        tokens = []

        async def work(client: grove.Client) -> None:
            nonlocal holders
            async with client.lock("/locks/a") as held:
                holders += 1
                assert holders == 1
                assert held.is_certain
                tokens.append(held.fencing_token)
                await client.exists("/")
                holders -= 1

        await asyncio.gather(*(work(client) for client in (one, two) * 5))
        assert tokens == sorted(set(tokens))
        assert len(tokens) == 10


async def test_giving_up_leaves_no_znode(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        async with one.lock("/locks/b") as held:
            with pytest.raises(TimeoutError):
                async with two.lock("/locks/b", timeout=0.2):
                    pytest.fail("two holders")
            await two.sync()
            assert await two.children("/locks/b") == [held.znode.removeprefix("/locks/b/")]
        async with two.lock("/locks/b"):
            pass


async def test_cancelling_at_any_await_leaves_no_contender(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:

        async def hold() -> None:
            async with client.lock("/locks/d"):
                await asyncio.Event().wait()

        for answers in range(6):
            holder = asyncio.create_task(hold())
            await asyncio.sleep(0)
            for _ in range(answers):  # Each comes after that to one more request of the holder.
                await client.exists("/")
            holder.cancel()
            await asyncio.wait({holder})
        async with client.lock("/locks/d") as held:
            assert await client.children("/locks/d") == [held.znode.removeprefix("/locks/d/")]


async def test_cancelling_just_after_the_answer_leaves_no_contender(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        contender = asyncio.create_task(client.lock("/locks/e").__aenter__())
        await asyncio.sleep(0)
        while client._opened().window.is_waited_for:  # noqa: ASYNC110 - runs between the answer and its receiver
            await asyncio.sleep(0)
        contender.cancel()
        await asyncio.wait({contender})
        assert await client.children("/locks/e") == []


async def test_a_released_lock_is_not_certain(ensemble: Ensemble) -> None:
    async with ensemble.client() as client:
        async with client.lock("/locks/f") as held:
            assert held.is_certain
        assert not held.is_certain


async def test_a_lock_says_that_it_is_lost(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two, one.lock("/locks/c") as held:
        await two.delete(held.znode)
        await held.lost.wait()
        assert not held.is_certain


async def test_the_next_candidate_leads(ensemble: Ensemble) -> None:
    async with ensemble.client() as one, ensemble.client() as two:
        election = two.election("/election", b"two")
        assert await election.leader() is None
        async with one.election("/election", b"one") as first:
            await two.sync()
            assert await election.leader() == b"one"
        async with election as second:
            assert await election.leader() == b"two"
            assert second.fencing_token > first.fencing_token


async def test_a_group_shows_who_is_there(ensemble: Ensemble) -> None:
    async with ensemble.client() as one:
        changes = one.group("/group").changes()
        assert await anext(changes) == []
        async with ensemble.client() as two:
            await two.group("/group").join("b")
            assert await anext(changes) == ["b"]
            with pytest.raises(grove.NodeExistsError):
                await one.group("/group").join("b")
        assert await anext(changes) == []
        await changes.aclose()
        await one.group("/group").leave("b")
