"""Starts the servers for the table in `mistakes`, and prints its cases: python3 mistakes.py GROVE_LAUNCHER.

README.md defines the output. The servers stop at the end of the input, so they cannot outlive the test process.
"""

import contextlib
import http.client
import json
import re
import socket
import string
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

TABLE = Path(__file__).with_name("mistakes") / "table.json"
HOST = "127.0.0.1"
CALLS = ("exists", "create", "leader", "tryLock", "timedLock")
SETTINGS = ("servers", "ca", "cert", "key", "user", "password", "tokenFile")
WAIT_SECONDS = 55

# A DNS label has at most 63 characters, so resolvers reject this name without sending a query.
UNKNOWN_HOST = "x" * 64 + ".invalid"


@contextlib.contextmanager
def ensemble(launcher: str, folder: Path, *flags: str) -> Iterator["subprocess.Popen[bytes]"]:
    """Run an ensemble of one member, without waiting for it to start."""
    command = [launcher, "up", "--members=1", "--base-port=0", "--json", f"--data={folder}", *flags]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as process:
        try:
            yield process
        finally:
            process.terminate()


def ports(process: "subprocess.Popen[bytes]") -> dict[str, Any]:
    """Wait for an ensemble to start, and return the ports of its member."""
    line = process.stdout.readline() if process.stdout else b""
    if not line:
        sys.exit("the ensemble did not start")
    return dict(json.loads(line)["members"][0])


def create_private_znode(port: int) -> None:
    """Create /private, which only an address that no test uses may read."""
    entry = {"identity": {"scheme": "ip", "id": "192.0.2.1"}, "permissions": ["PERMISSION_READ"]}
    body = json.dumps({"path": "/private", "acl": {"entries": [entry]}})
    with contextlib.closing(http.client.HTTPConnection(HOST, port, timeout=WAIT_SECONDS)) as connection:
        connection.request("POST", "/grove.v1.TreeService/Create", body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        if response.status != http.client.OK:
            sys.exit(f"/private was not created: {response.read()!r}")


def bound_address(stack: contextlib.ExitStack, *, is_listening: bool) -> str:
    """Return an address that refuses connections, or one that accepts them and never responds."""
    bound = stack.enter_context(socket.socket())
    bound.bind((HOST, 0))
    if is_listening:
        bound.listen(socket.SOMAXCONN)
    return f"{HOST}:{bound.getsockname()[1]}"


def start_servers(stack: contextlib.ExitStack, launcher: str) -> dict[str, str]:
    """Start everything that the table refers to, and return the values of its variables."""
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="grove-mistakes-")))
    plain_process = stack.enter_context(ensemble(launcher, folder / "plain"))
    secure_process = stack.enter_context(ensemble(launcher, folder / "secure", "--secure"))
    plain, secure = ports(plain_process), ports(secure_process)
    create_private_znode(plain["client"])
    (folder / "token").write_text("e30.e30.c2ln\n")  # It has the form of a JWT, so that clients send it.
    certificates = folder / "secure" / "certs"
    return {
        **{name: f"{HOST}:{plain[name]}" for name in ("peer", "raft", "admin", "zookeeper")},
        "plain": f"{HOST}:{plain['client']}",
        "secure": f"{HOST}:{secure['client']}",
        "closed": bound_address(stack, is_listening=False),
        "otherClosed": bound_address(stack, is_listening=False),
        "silent": bound_address(stack, is_listening=True),
        "unknownHost": UNKNOWN_HOST,
        "ca": str(certificates / "ca.crt"),
        "cert": str(certificates / "client.crt"),
        "key": str(certificates / "client.key"),
        "token": str(folder / "token"),
        "missingFile": str(folder / "no-such-file"),
    }


def cases(values: dict[str, str]) -> Iterator[dict[str, Any]]:
    """Yield one case for each call of each row, with the variables replaced."""
    # Python's own escaping also covers hyphens, which not every language accepts.
    literals = {name: re.sub(r"[\\.^$*+?()\[\]{}|]", r"\\\g<0>", value) for name, value in values.items()}
    for number, row in enumerate(json.loads(TABLE.read_text())):
        for call in row.get("calls", CALLS):
            yield {
                "name": row["name"],
                "settings": {name: string.Template(row[name]).substitute(values) for name in SETTINGS if name in row},
                "call": call,
                "path": row.get("path", f"/row-{number}-{call}"),
                "waits": row.get("waits", False),
                "error": [string.Template(pattern).substitute(literals) for pattern in row.get("error", [])],
            }


def main() -> None:
    """Serve until the input ends."""
    with contextlib.ExitStack() as stack:
        values = start_servers(stack, sys.argv[1])
        sys.stdout.write(json.dumps(list(cases(values))) + "\n")
        sys.stdout.flush()
        sys.stdin.read()


if __name__ == "__main__":
    main()
