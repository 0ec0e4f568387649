"""Recipes of kazoo, ZooKeeper's client for Python, on whatever listens at the given addresses."""

import sys
import time

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, NoNodeError
from kazoo.retry import KazooRetry
from kazoo.security import make_digest_acl

WRITING_SECONDS = 10


def expect(actual, expected):
    if actual != expected:
        sys.exit(f"got {actual!r}, expected {expected!r}")


def await_value(value, expected):
    end = time.monotonic() + 10
    while value() != expected and time.monotonic() < end:
        time.sleep(0.05)
    expect(value(), expected)


def main(servers):
    for_ever = KazooRetry(max_tries=-1)
    client = KazooClient(hosts=servers, timeout=8, connection_retry=for_ever, command_retry=for_ever)
    client.start()
    client.ensure_path("/kazoo/a")
    client.set("/kazoo/a", b"1")
    expect(client.get("/kazoo/a")[0], b"1")
    expect(client.create("/kazoo/s-", ephemeral=True, sequence=True), "/kazoo/s-0000000001")
    transaction = client.transaction()
    transaction.create("/kazoo/never")
    transaction.check("/kazoo/a", 99)
    expect([type(result) for result in transaction.commit()][1], BadVersionError)
    expect(client.exists("/kazoo/never"), None)

    seen = []
    client.DataWatch("/kazoo/a", lambda data, stat: seen.append(data))
    client.set("/kazoo/a", b"2")
    await_value(lambda: seen, [b"1", b"2"])

    lock = client.Lock("/kazoo/lock", "me")
    expect(lock.acquire(timeout=10), True)
    expect(lock.contenders(), ["me"])
    client.Election("/kazoo/election", "me").run(lambda: seen.append("leads"))
    expect(seen[-1], "leads")
    counter = client.Counter("/kazoo/counter")
    counter += 3
    expect(counter.value, 3)
    queue = client.LockingQueue("/kazoo/queue")
    queue.put(b"one")
    expect(queue.get(10), b"one")
    queue.consume()
    client.add_auth("digest", "joe:secret")
    client.create("/kazoo/joe", acl=[make_digest_acl("joe", "secret", all=True)])
    try:
        client.get("/kazoo/nowhere")
        sys.exit("a znode that nobody created was read")
    except NoNodeError:
        pass

    session = client.client_id[0]
    print("READY", flush=True)
    writes = 0
    end = time.monotonic() + WRITING_SECONDS
    while time.monotonic() < end:
        client.retry(client.set, "/kazoo/a", str(writes).encode())
        writes += 1
    expect(client.client_id[0], session)
    expect(client.exists("/kazoo/s-0000000001") is not None, True)
    lock.release()
    client.delete("/kazoo", recursive=True)
    client.stop()
    print(f"kazoo: {writes} writes through the kill, in one session")


if __name__ == "__main__":
    main(sys.argv[1])
