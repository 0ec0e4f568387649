"""mixer SERVERS ROOT ROUNDS: takes all kinds of locks beside the mixers of the other languages, and checks them."""

import asyncio
import contextlib
import sys
from collections.abc import AsyncGenerator, Callable

import grove

MIXERS = 4
WRITER = 1000
PERMITS = 2
NAME = b"python"


class Mixer:
    """One client, and the znodes that all mixers share."""

    def __init__(self, client: grove.Client, root: str) -> None:
        """Prepare the rounds below this root."""
        self._client = client
        self._root = root

    async def run(self, rounds: int) -> None:
        """Wait for the other mixers, and run the rounds."""
        ready = f"{self._root}/ready"
        await self._client.counter(ready).add()
        async with self._client.cache(ready) as cache:
            async for state in cache.changes():
                if ready in state and int(state[ready].data or 0) >= MIXERS:
                    break
        async with contextlib.aclosing(self._client.election(f"{self._root}/lead").leaders()) as leaders:
            for _ in range(rounds):
                await self._round(leaders)

    async def _round(self, leaders: AsyncGenerator[bytes | None]) -> None:
        client, rw = self._client, f"{self._root}/rw"
        async with client.write_lock(rw):
            await self._check("the write lock", "inside", WRITER, lambda total: total == WRITER)
        async with client.read_lock(rw):
            await self._check("the read lock", "inside", 1, lambda total: total < WRITER)
        async with contextlib.AsyncExitStack() as held:
            try:
                await held.enter_async_context(client.lock(rw, timeout=0))
            except TimeoutError:
                await held.enter_async_context(client.lock(rw))
            await self._check("the lock", "inside", WRITER, lambda total: total == WRITER)
        async with client.semaphore(f"{self._root}/slots", PERMITS):
            await self._check("the semaphore", "permits", 1, lambda total: total <= PERMITS)
        async with client.election(f"{self._root}/lead", NAME):
            await self._enter("the leadership", "leaders", 1, lambda total: total == 1)
            while await anext(leaders) != NAME:
                pass
            await client.counter(f"{self._root}/leaders").add(-1)
        await client.counter(f"{self._root}/count").add()

    async def _enter(self, what: str, counter: str, weight: int, is_right: Callable[[int], bool]) -> None:
        total = await self._client.counter(f"{self._root}/{counter}").add(weight)
        if not is_right(total):
            raise RuntimeError(f"with {what}, {counter} is {total}")

    async def _check(self, what: str, counter: str, weight: int, is_right: Callable[[int], bool]) -> None:
        await self._enter(what, counter, weight, is_right)
        await self._client.counter(f"{self._root}/{counter}").add(-weight)


async def main(servers: str, root: str, rounds: str) -> None:
    """Run one mixer."""
    async with grove.Client(servers) as client:
        await Mixer(client, root).run(int(rounds))


try:
    asyncio.run(main(*sys.argv[1:]))
except Exception as problem:
    sys.exit(f"python: {problem!r}")
