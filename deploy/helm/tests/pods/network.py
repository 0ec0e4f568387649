"""The network of the cluster. Its bridge is in the namespace of this program, from which no route leads out."""

import itertools
import signal
import subprocess
from pathlib import Path

from pods.basics import NAMESPACE, require, run

NODE = "10.244.0.1"
DOMAIN = f"{NAMESPACE}.svc.cluster.local"
RESOLVER = f"nameserver {NODE}\nsearch {DOMAIN} svc.cluster.local cluster.local\noptions ndots:5\n"


class Link:
    """The network namespace of a pod, with an address that no pod has had before."""

    def __init__(self, number: int, folder: Path) -> None:
        """Make the namespace, and join it to the bridge."""
        require(number < 255, "all addresses are used")
        self.address = f"10.244.0.{number}"
        self._port = f"pod{number}"
        self._file = folder / self._port
        self._file.touch()
        self.enter = ["nsenter", f"--net={self._file}"]
        run("unshare", f"--net={self._file}", "true")
        run("ip", "link", "add", self._port, "type", "veth", "peer", "name", "eth0", "netns", self._file)
        run("ip", "link", "set", self._port, "master", "pods", "up")
        steps = f"address add {self.address}/24 dev eth0\nlink set lo up\nlink set eth0 up\n"
        run(*self.enter, "ip", "-batch", "-", given=f"{steps}route add default via {NODE}\n")

    def cut(self) -> None:
        """Lose all packets from now on: no connection is closed or reset."""
        run("ip", "link", "set", self._port, "nomaster")

    def is_connected_with(self, other: "Link") -> bool:
        """Whether there is a TCP connection between both."""
        return bool(run(*self.enter, "ss", "-Htn", "state", "established", "dst", other.address))

    def balance(self, services: dict[str, list[str]]) -> None:
        """Lead each new connection from here to the address of a service to one of its pods, as kube-proxy does."""
        rules = []
        for address, pods in services.items():
            choices = ", ".join(f"{index}: {pod}" for index, pod in enumerate(pods))
            target = f"dnat to numgen random mod {len(pods)} map {{ {choices} }}" if pods else "reject"
            rules.append(f"ip daddr {address} {target};")
        chain = f"chain out {{ type nat hook output priority -100; {' '.join(rules)} }}"
        run(*self.enter, "nft", "-f", "-", given=f"flush ruleset\ntable ip services {{ {chain}; }}\n")

    def close(self) -> None:
        """Take the namespace away."""
        run("ip", "link", "delete", self._port)
        run("umount", self._file)


class Network:
    """The bridge, and a name server that knows the names of the cluster and no others."""

    def __init__(self, folder: Path) -> None:
        """Start both. They end with this program."""
        links = run("ip", "-brief", "link", "show", "up")
        require(not links, f"this program needs a network namespace of its own, but has found {links}")
        folder.mkdir()
        self._folder = folder
        self._numbers = itertools.count(2)
        self._hosts = folder / "hosts"
        self._hosts.touch()
        steps = "link set lo up\nlink add pods address 02:00:00:00:00:01 type bridge\nlink set pods up\n"
        run("ip", "-batch", "-", given=f"{steps}address add {NODE}/24 dev pods\n")
        self._server = subprocess.Popen(
            [
                *("dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts", "--local=/#/"),
                f"--addn-hosts={self._hosts}",
            ],
            stderr=subprocess.PIPE,
        )
        self._await_reading()

    def _await_reading(self) -> None:
        assert self._server.stderr
        require(any(b"read " in line for line in self._server.stderr), "the name server has ended")

    def link(self) -> Link:
        """Make the network of a new pod."""
        return Link(next(self._numbers), self._folder)

    def publish(self, names: dict[str, str]) -> None:
        """Replace all names, which are relative to the namespace, and their addresses."""
        self._hosts.write_text("".join(f"{address} {name}.{DOMAIN}\n" for name, address in names.items()))
        self._server.send_signal(signal.SIGHUP)
        self._await_reading()
