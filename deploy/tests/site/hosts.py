"""Three zones with their hosts, disks and clocks, inside the run's own network and mount namespaces."""

import contextlib
import math
import os
import shutil
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from run import REPOSITORY, AbortError, Command, Run, replace

ZONES = ("a", "b", "c")
OFFICE = "office.site.test"
"""The router between the zones, with the operator, the proxy, Prometheus and the continuous backup."""

_OFFICE_ADDRESS = "10.77.0.1"
_DELAY_AND_JITTER_MICROSECONDS = b"2000 1000\n"
_DISK_BYTES = 1 << 30


@dataclass(frozen=True)
class Host:
    """A machine for one member."""

    number: int
    zone: str

    @property
    def name(self) -> str:
        """Its DNS name."""
        return f"host{self.number}.site.test"

    @property
    def address(self) -> str:
        """Its IP address."""
        return f"{_subnet(self.zone)}.{self.number}"


VOTER_HOSTS = (Host(1, "a"), Host(2, "b"), Host(3, "c"))
LISTENER_HOST = Host(4, "b")
HOSTS = (*VOTER_HOSTS, LISTENER_HOST)


def _subnet(zone: str) -> str:
    return f"10.77.{ZONES.index(zone) + 1}"


def in_zone(zone: str, command: Command) -> Command:
    """Return a command that runs in this zone's network."""
    return ["nsenter", f"--net=/run/netns/{zone}", *command]


def fake_time() -> dict[str, str]:
    """Return the environment that loads libfaketime into a JVM; the chaos campaign's `Clocks` explains it."""
    return {
        "LD_PRELOAD": str(next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))),
        "FAKETIME_CACHE_DURATION": "1",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        "FAKETIME_FORCE_MONOTONIC_FIX": "0",
    }


class Machines:
    """Creates the hosts, and injects their faults."""

    def __init__(self, run: Run) -> None:
        """Create the network, the names, the disks and the clocks."""
        if os.getpid() != 1:
            raise AbortError("the run changes mounts and routes, so it needs the namespaces that its stage creates")
        self._run = run
        self.clocks_right_since = 0.0
        for private in ("/run", "/dev/shm"):
            run.call(["mount", "-t", "tmpfs", "tmpfs", private])
        names = {"127.0.0.1": f"localhost {os.uname().nodename}", _OFFICE_ADDRESS: OFFICE}
        names |= {host.address: host.name for host in HOSTS}
        replace(run.directory / "hosts", "".join(f"{address} {name}\n" for address, name in names.items()))
        run.call(["mount", "--bind", run.directory / "hosts", "/etc/hosts"])
        self._delay = self._connect_zones()
        for host in HOSTS:
            self._mount_disk(host)
            self.set_clock(host, 0)

    def _connect_zones(self) -> subprocess.Popen[bytes]:
        run = self._run
        source = REPOSITORY / "deploy/chaos/src/main/resources/io/grove/deploy/chaos/environment/delay.c"
        run.call(["cc", "-O2", "-o", "delay", source])
        Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
        delay = subprocess.Popen([run.directory / "delay"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        assert delay.stdin
        assert delay.stdout
        delay.stdout.readline()
        delay.stdin.write(_DELAY_AND_JITTER_MICROSECONDS)
        router = f"""link set lo up
            address add {_OFFICE_ADDRESS}/32 dev lo
            link set delay up txqueuelen 10000
            route add 10.77.0.0/16 dev delay table 100\n"""
        run.call(["ip", "-batch", "-"], text=router)
        for zone in ZONES:
            outside = f"""netns add {zone}
                link add zone-{zone} type veth peer name eth0 netns {zone}
                address add {_subnet(zone)}.254/24 dev zone-{zone}
                link set zone-{zone} up
                rule add iif zone-{zone} lookup 100\n"""
            run.call(["ip", "-batch", "-"], text=outside)
            inside = "".join(f"address add {host.address}/24 dev eth0\n" for host in HOSTS if host.zone == zone)
            inside += f"link set lo up\nlink set eth0 up\nroute add default via {_subnet(zone)}.254\n"
            run.call(in_zone(zone, ["ip", "-batch", "-"]), text=inside)
        return delay

    def _mount_disk(self, host: Host) -> None:
        image = self.home(host) / "disk.img"
        self.disk(host).mkdir(parents=True)
        image.touch()
        os.truncate(image, _DISK_BYTES)
        self._run.call(["mkfs.ext4", "-q", "-m", "0", image])
        self._run.call(["mount", "-o", "loop", image, self.disk(host)])

    def home(self, host: Host) -> Path:
        """Return the directory with a host's files."""
        return self._run.directory / f"host{host.number}"

    def disk(self, host: Host) -> Path:
        """Return the mount point of a host's data volume."""
        return self.home(host) / "disk"

    def fill_disk(self, host: Host, free_bytes: int) -> None:
        """Leave only this much space on a host's volume."""
        # Errors are ignored, because the member may use up the space before it is allocated here.
        with (self.disk(host) / "filler").open("ab") as filler, contextlib.suppress(OSError):
            missing = shutil.disk_usage(self.disk(host)).free - free_bytes
            os.posix_fallocate(filler.fileno(), filler.tell(), missing)

    def free_disk(self, host: Host) -> None:
        """Undo `fill_disk`."""
        (self.disk(host) / "filler").unlink()

    def clock(self, host: Host) -> dict[str, str]:
        """Return the environment that gives a process the host's wall clock."""
        return fake_time() | {"FAKETIME_TIMESTAMP_FILE": str(self.home(host) / "clock")}

    def set_clock(self, host: Host, seconds: int) -> None:
        """Set how far a host's wall clock is ahead. Only one clock may be wrong at a time."""
        replace(self.home(host) / "clock", f"{seconds:+d}\n")
        self.clocks_right_since = math.inf if seconds else time.monotonic()

    def cut(self, zone: str) -> None:
        """Drop all packets that enter or leave a zone."""
        rules = f"""table inet cut {{
            chain arriving {{ type filter hook prerouting priority 0; iifname "zone-{zone}" drop; }}
            chain leaving {{ type filter hook postrouting priority 0; oifname "zone-{zone}" drop; }}
        }}\n"""
        self._run.call(["nft", "-f", "-"], text=rules)

    def reconnect(self) -> None:
        """Undo `cut`."""
        self._run.call(["nft", "delete", "table", "inet", "cut"])
