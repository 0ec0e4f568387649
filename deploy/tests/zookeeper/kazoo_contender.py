"""A kazoo contender for MixedCheck.java. Reads "KIND PATH" or "release", and prints whether it holds the lock."""

import sys

from kazoo.client import KazooClient


def main(servers: str) -> None:
    client = KazooClient(hosts=servers, timeout=30)
    client.start(60)
    held = []
    for line in sys.stdin:
        kind, _, path = line.strip().partition(" ")
        if kind == "release":
            held.pop().release()
        else:
            lock = client.Election(path).lock if kind == "Election" else getattr(client, kind)(path)
            if lock.acquire(blocking=False):
                held.append(lock)
        print(bool(held), flush=True)
    client.stop()


main(sys.argv[1])
