"""The operator's clients: configuration updates, writes that make all files rotate, and a request flood."""

import contextlib
import os
import threading
from collections.abc import Iterator

import grove
import grove.sync
from grove import operations

from credentials import Certificates
from ensemble import SERVERS
from run import Run

CONFIGURED_TENANTS = ("billing", "shipping")
RATES = {f"rate-{number}": b"1.%d" % number for number in range(20)}
CACHED_ZNODES = len(("config", "version", "copy", "rates")) + len(RATES)

_BALLAST = [f"/ballast/{number}-{'x' * 3000}" for number in range(30)]
"""The paths of filler znodes. Their long names fill the audit log, and their values fill the Raft log."""
_BALLAST_BYTES = 10_000
_FLOOD_VALUE = bytes(64 * 1024)
_FLOOD_THREADS = 4


class Workload:
    """The operator's client, which keeps updating the tenants' configuration and the filler znodes. Thread-safe."""

    def __init__(self, run: Run, certificates: Certificates) -> None:
        """Create the znodes, and start writing."""
        self.version = 0
        """The configuration's last acknowledged version."""
        self.zxid = 0
        """The zxid of the write that set `version`."""
        self._run = run
        self._ca = certificates.ca
        self._next_version = 0
        certificate, key = certificates.files("admin")
        tls = grove.Tls(ca=certificates.ca, certificate=certificate, key=key)
        self.client = grove.sync.Client(SERVERS, tls=tls, lasting=True, zone="a", name="office").open()
        znodes = {"/shipping/count": b"0", **dict.fromkeys(_BALLAST, b"")}
        for tenant in CONFIGURED_TENANTS:
            znodes |= {f"/{tenant}/config{name}": b"0" for name in ("", "/version", "/copy", "/rates")}
            znodes |= {f"/{tenant}/config/rates/{name}": rate for name, rate in RATES.items()}
        for path, data in znodes.items():
            self.client.create(path, data, parents=grove.CreateParents.PERSISTENT)
        run.repeat("the office's writer", 1, self._write)

    def _write(self) -> None:
        self._next_version += 1
        paths = (f"/{tenant}/config/{name}" for tenant in CONFIGURED_TENANTS for name in ("version", "copy"))
        try:
            stats = self.client.commit(*(operations.set(path, b"%d" % self._next_version) for path in paths))
            self.version, self.zxid = self._next_version, stats[0].mzxid
            self.client.commit(*(operations.set(path, os.urandom(_BALLAST_BYTES)) for path in _BALLAST))
        except grove.GroveError as problem:
            self._run.say(f"    the office reports {problem!r:.200}")

    def rates(self, tenant: str) -> dict[str, bytes | None]:
        """Read a tenant's rates, once the client is connected."""
        self._run.wait("the office is connected", lambda: self.client.is_connected)
        self.client.sync()
        root = f"/{tenant}/config/rates"
        return {name: self.client.get(f"{root}/{name}").data for name in self.client.children(root)}

    @contextlib.contextmanager
    def flooding(self, user: str, secret: str) -> Iterator[None]:
        """Create ephemeral znodes in the user's tenant as fast as possible, beyond its limits."""
        stop = threading.Event()
        with grove.sync.Client(SERVERS, tls=grove.Tls(ca=self._ca), user=user, password=secret, lasting=True) as client:

            def flood() -> None:
                while not stop.is_set():
                    with contextlib.suppress(grove.GroveError):
                        client.create(f"/{user}/flood-", _FLOOD_VALUE, mode=grove.CreateMode.EPHEMERAL_SEQUENTIAL)

            for _ in range(_FLOOD_THREADS):
                self._run.background("the flood", flood)
            yield
            stop.set()
