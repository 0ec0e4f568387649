"""application SERVERS CA AUTH_FILE: a billing application behind the proxy, with a user's secret."""

import asyncio
import gc
import itertools
import os
import sys
import time
import tracemalloc
from pathlib import Path

import grove
from grove import operations

PAUSE_SECONDS = 0.2
POLL_SECONDS = 0.01
ROUNDS_PER_HEAP_REPORT = 30


def say(*words: object) -> None:
    """Write one line of the report."""
    os.write(1, (" ".join(map(str, words)) + "\n").encode())


async def hold(held: grove.Held) -> int:
    """Keep the lock while the file hold-python exists, and return the last time it was certainly held, or 0."""
    certain = 0
    while True:
        before = time.monotonic_ns()
        if not held.is_certain:
            return certain
        certain = before
        if not os.access("hold-python", os.F_OK):
            return certain
        say("holding")
        await asyncio.sleep(POLL_SECONDS)


async def work(client: grove.Client, cache: grove.Cache) -> None:
    """Increment the counter under the lock, then report a linearizable read of it and the cached configuration."""
    async with client.lock("/billing/lock") as held:
        got = time.monotonic_ns()
        say("adding")
        _, value = await client.commit(held.check(), operations.add("/billing/count", 1))
        say("added", got, time.monotonic_ns(), value)
        if certain := await hold(held):
            say("held", got, certain, held.fencing_token)
    began = time.monotonic_ns()
    count = await client.get("/billing/count", consistency=grove.Consistency.LINEARIZABLE)
    say("read", began, time.monotonic_ns(), int(count.data or b""))
    cached = cache.snapshot()
    say("cached", *(int(cached[f"/billing/config/{name}"].data or b"") for name in ("version", "copy")), len(cached))


async def trespass(client: grove.Client) -> None:
    """Try to read another tenant's znode."""
    try:
        await client.get("/shipping/count")
    except grove.NoAuthError:
        return
    say("trespassed")


async def serve(servers: str, ca: str, user: str, secret: str) -> None:
    """Work until the secret is revoked."""
    tls = grove.Tls(ca=ca)
    async with (
        grove.Client(servers, tls=tls, user=user, password=secret, lasting=True, learn_members=False) as client,
        client.cache("/billing/config") as cache,
    ):
        for number in itertools.count():
            await asyncio.sleep(PAUSE_SECONDS)
            try:
                await work(client, cache)
                if number % ROUNDS_PER_HEAP_REPORT == 0:
                    await trespass(client)
                    gc.collect()
                    say("heap", tracemalloc.get_traced_memory()[0])
            except grove.GroveError as problem:
                if client.state is grove.State.CLOSED:
                    raise
                say("failed", repr(problem))


def main(servers: str, ca: str, auth_file: str) -> None:
    """Open a new client for each secret. Exit if a client shuts down for another reason."""
    tracemalloc.start()
    while True:
        credential = Path(auth_file).read_text()
        try:
            asyncio.run(serve(servers, ca, *credential.strip().split(":")[1:]))
        except grove.GroveError as problem:
            if credential == Path(auth_file).read_text():
                raise
            say("failed", repr(problem))


main(*sys.argv[1:])
