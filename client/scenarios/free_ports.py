"""Prints free loopback ports, one per line, for servers that a test starts: python3 free_ports.py [COUNT]."""

import socket
import sys


def reserve() -> int:
    """Return a port that a server with SO_REUSEADDR can bind, and that Linux assigns to no other socket for 60 s."""
    with socket.create_server(("127.0.0.1", 0)) as listener, socket.create_connection(listener.getsockname()):
        # The side that closes first stays in TIME_WAIT, which reserves its port.
        listener.accept()[0].close()
        return int(listener.getsockname()[1])


if __name__ == "__main__":
    for _ in range(int(sys.argv[1]) if sys.argv[1:] else 1):
        sys.stdout.write(f"{reserve()}\n")
