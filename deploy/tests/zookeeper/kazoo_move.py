"""A client of kazoo that holds an ephemeral and watches a znode through a move. MoveCheck.java runs it."""

import sys
import threading

from kazoo.client import KazooClient


def main(servers: str) -> int:
    """Return 0 if the session was kept and the watch has seen the write after the move."""
    client = KazooClient(servers, timeout=30, connection_retry={"max_tries": -1, "max_delay": 0.5})
    client.start(60)
    session = client.client_id[0]
    client.create("/kazoo", ephemeral=True)
    moved = threading.Event()

    def changed(data: bytes, _stat: object) -> None:
        if data == b"moved":
            moved.set()

    client.DataWatch("/watched", changed)
    moved.wait()
    kept = client.client_id[0] == session and client.retry(client.exists, "/kazoo").ephemeralOwner == session
    client.stop()
    return 0 if kept else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
