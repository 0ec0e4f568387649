"""A lock belongs to its acquisition, whichever thread or task releases it."""

import asyncio
import contextlib
import contextvars
import functools
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Generator, Iterator
from concurrent.futures import ThreadPoolExecutor
from multiprocessing.pool import ThreadPool
from typing import Any

import pytest

import grove
import grove.sync

KINDS = [("lock", ()), ("read_lock", ()), ("write_lock", ()), ("semaphore", (2,)), ("election", ())]


@pytest.mark.parametrize(("kind", "arguments"), KINDS)
def test_another_thread_releases(grove_client: grove.sync.Client, kind: str, arguments: tuple[int, ...]) -> None:
    shared = getattr(grove_client, kind)("/x", *arguments)
    first = shared.acquire()
    with ThreadPoolExecutor(1) as pool:
        pool.submit(first.release).result()
    second = shared.acquire()
    first.release()
    assert (first.is_certain, second.is_certain) == (False, True)
    assert len(grove_client.ephemerals()) == 1


@pytest.mark.parametrize(("kind", "arguments"), KINDS)
async def test_another_task_releases(grove_servers: str, kind: str, arguments: tuple[int, ...]) -> None:
    async with grove.Client(grove_servers) as client:
        shared = getattr(client, kind)("/x", *arguments)
        first = await shared.acquire()
        await asyncio.create_task(first.release())
        second = await shared.acquire()
        await first.release()
        assert (first.is_certain, second.is_certain) == (False, True)
        assert len(await client.ephemerals()) == 1


def plain_block(limit: grove.sync.Lock) -> Generator[grove.sync.Held]:
    with limit as held:
        yield held


def exit_stack_block(limit: grove.sync.Lock) -> Generator[grove.sync.Held]:
    with contextlib.ExitStack() as stack:
        yield stack.enter_context(limit)


@pytest.mark.parametrize("block", [plain_block, exit_stack_block])
def test_a_block_releases_its_own_permit_in_a_thread_that_entered_another_block(
    grove_client: grove.sync.Client, block: Callable[[grove.sync.Lock], Generator[grove.sync.Held]]
) -> None:
    limit = grove_client.semaphore("/x", 3)
    requests = [block(limit) for _ in range(3)]
    with ThreadPoolExecutor(1) as pool:
        permits = [pool.submit(next, requests[0]).result(), next(requests[1])]
    requests[0].close()
    assert [permit.is_certain for permit in permits] == [False, True]

    permits.append(next(requests[2]))  # This thread has now entered twice, but not within one block.
    requests[1].close()
    assert [permit.is_certain for permit in permits] == [False, False, True]
    requests[2].close()
    assert grove_client.ephemerals() == []


async def test_a_block_releases_its_own_permit_in_a_task_that_entered_another_block(grove_servers: str) -> None:
    async with grove.Client(grove_servers) as client:
        limit = client.semaphore("/x", 2)

        async def block() -> AsyncGenerator[grove.Held]:
            async with limit as held:
                yield held

        first, second = block(), block()
        permits = [await asyncio.ensure_future(anext(first)), await anext(second)]
        await first.aclose()
        assert [permit.is_certain for permit in permits] == [False, True]
        await second.aclose()


def test_an_exit_of_an_unknown_block_waits_for_all_blocks(grove_client: grove.sync.Client) -> None:
    """This test calls the lock as a pool thread of anyio does: from one frame, and in a new context each time."""
    limit = grove_client.semaphore("/x", 2)
    first = contextvars.copy_context().run(limit.__enter__)
    second = contextvars.copy_context().run(limit.__enter__)
    contextvars.copy_context().run(limit.__exit__, None, None, None)
    assert (first.is_certain, second.is_certain) == (True, True)
    contextvars.copy_context().run(limit.__exit__, None, None, None)
    assert grove_client.ephemerals() == []


def test_an_exit_stack_releases_its_own_permit_in_any_worker(grove_client: grove.sync.Client) -> None:
    """These workers run all their jobs from one frame, and in one context."""
    limit = grove_client.semaphore("/x", 2)
    with contextlib.ExitStack() as a, contextlib.ExitStack() as b, ThreadPool(1) as first, ThreadPool(1) as second:
        permits = [first.apply(a.enter_context, (limit,)), second.apply(b.enter_context, (limit,))]
        second.apply(a.close)
        assert [permit.is_certain for permit in permits] == [False, True]
    assert grove_client.ephemerals() == []


def test_nesting_through_a_context_manager_is_rejected(grove_client: grove.sync.Client) -> None:
    lock = grove_client.lock("/x", timeout=2)
    transaction = contextlib.contextmanager(plain_block)
    for inner in (lock, transaction(lock)):
        with transaction(lock), pytest.raises(RuntimeError, match="not reentrant"), inner:
            pass
    assert grove_client.ephemerals() == []


async def coroutine() -> None:
    pass


def generator() -> Iterator[None]:
    yield


async def asynchronous_generator() -> AsyncIterator[None]:
    yield


@pytest.mark.parametrize("function", [coroutine, generator, asynchronous_generator])
def test_a_decorator_rejects_a_body_that_runs_later(grove_client: grove.sync.Client, function: Any) -> None:
    lock = grove_client.lock("/x")
    with pytest.raises(TypeError, match="cannot decorate"):
        lock(function)
    hidden = lock(lambda: function())
    with pytest.raises(TypeError, match="cannot decorate"):
        hidden()


def test_a_decorator_judges_a_wrapper_by_its_result(grove_client: grove.sync.Client) -> None:
    lock = grove_client.lock("/x")
    manager = lock(contextlib.contextmanager(generator))
    with pytest.raises(TypeError, match="cannot decorate"):
        manager()
    assert lock(functools.wraps(generator)(lambda: list(generator())))() == [None]
    assert list(lock(lambda: (name for name in "ab"))()) == ["a", "b"]
