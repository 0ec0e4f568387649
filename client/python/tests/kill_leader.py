"""kill_leader.py SERVERS ID=PID...   kills the leader, and returns when it is dead."""

import os
import signal
import sys
import time
from collections import Counter

import grpc

from grove.v1 import cluster_pb2


def leader(servers: list[str]) -> str:
    """Wait until a majority names the same leader: a member that was paused may still name itself."""
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        name, votes = Counter(map(_leader_at, servers)).most_common(1)[0]
        if name and votes > len(servers) / 2:
            return name
        time.sleep(0.01)
    raise TimeoutError("there is no leader")


def _leader_at(server: str) -> str:
    with grpc.insecure_channel(server, options=[("grpc.enable_http_proxy", 0)]) as channel:
        status = channel.unary_unary(
            "/grove.v1.ClusterService/GetStatus",
            request_serializer=cluster_pb2.GetStatusRequest.SerializeToString,
            response_deserializer=cluster_pb2.GetStatusResponse.FromString,
        )(cluster_pb2.GetStatusRequest(), timeout=30)
    return str(status.leader)


def is_alive(pid: int) -> bool:
    try:
        with open(f"/proc/{pid}/stat") as stat:
            return stat.read().rpartition(")")[2].split()[0] != "Z"
    except FileNotFoundError, ProcessLookupError:
        return False


if __name__ == "__main__":
    pid = int(dict(argument.split("=") for argument in sys.argv[2:])[leader(sys.argv[1].split(","))])
    os.kill(pid, signal.SIGKILL)
    while is_alive(pid):
        time.sleep(0.01)
