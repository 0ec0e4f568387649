"""load.py grove|etcd ADDRESS   the Python load of deploy/bench/clients, which describes its input and output."""

import asyncio
import sys
import time
from collections.abc import Awaitable, Callable

import aetcd

import grove

VALUE = bytes(100)
Operation = Callable[[str], Awaitable[object]]


async def repeat(operation: Operation, key: str, until: float) -> int:
    """Return how often one caller has completed the operation."""
    count = 0
    while time.monotonic() < until:
        await operation(key)
        count += 1
    return count


async def serve(operations: dict[str, Operation]) -> None:
    """Measure the workload of each line of input."""
    while line := await asyncio.to_thread(sys.stdin.readline):
        name, callers, seconds = line.split()
        began, cpu = time.monotonic(), time.process_time()
        until = began + float(seconds)
        counts = await asyncio.gather(*(repeat(operations[name], f"/bench-{i}", until) for i in range(int(callers))))
        print(sum(counts), time.monotonic() - began, time.process_time() - cpu, flush=True)


async def main(system: str, address: str) -> None:
    """Connect the client of one system."""
    if system == "grove":
        fresh = grove.Consistency.LINEARIZABLE
        async with grove.Client(address) as client:
            await serve(
                {"set": lambda key: client.set(key, VALUE), "get": lambda key: client.get(key, consistency=fresh)}
            )
    else:
        host, port = address.split(":")
        async with aetcd.Client(host, int(port)) as etcd:
            await serve({"set": lambda key: etcd.put(key.encode(), VALUE), "get": lambda key: etcd.get(key.encode())})


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
