"""The application that must survive the scenarios: Witness.java in a pod."""

import re
import shutil
import subprocess
import threading
from dataclasses import dataclass, replace
from pathlib import Path

from runner.basics import CHECKOUT, PATIENTLY, Spec, require, run, say, until
from runner.namespace import Namespace

WRITES_TO_AWAIT = 5
# The pod's start script. It waits for its classes to be copied in, because ZooKeeper's jar is too large for a
# ConfigMap.
START = """until [[ -e /tmp/start ]]; do sleep 0.1; done
exec /opt/grove/java/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx128m --enable-native-access=ALL-UNNAMED \\
  -Dlogback.configurationFile=/opt/grove/conf/logback-client.xml \\
  -cp '/tmp/witness:/tmp/witness/*:/opt/grove/lib/*' Witness "$@"
"""


@dataclass(frozen=True)
class Figures:
    """What happened to one client. A pause is the time between two acknowledgements, usually a little over 100 ms."""

    sessions_lost: int = 0
    longest_pause_ms: int = 0
    writes: int = 0

    def __str__(self) -> str:
        """Return a one-line summary."""
        return f"{self.sessions_lost} sessions lost, longest pause {self.longest_pause_ms} ms"


def _clients(namespace: Namespace) -> dict[str, str]:
    """Return the servers of each client. ZooKeeper's clients are left out if the service has no port for them."""
    ports = {port["name"]: port["port"] for port in namespace.get("service", "grove")["spec"]["ports"]}
    count = namespace.get("statefulset", "grove")["spec"]["replicas"]
    hosts = {"service": ["grove"], "names": [f"grove-{number}.grove-members" for number in range(count)]}
    clients = {
        f"{library}-{way}": ",".join(f"{host}.{namespace.name}.svc:{ports[port]}" for host in hosts[way])
        for library, port in (("grove", "client"), ("zookeeper", "zookeeper"))
        if port in ports
        for way in hosts
    }
    if service := clients.get("zookeeper-service"):
        clients["zookeeper-twice"] = f"{service},{service}"
    if peers := namespace.get("configmap", "grove-connection").get("data", {}).get("ZOOKEEPER_SERVERS_BY_MEMBER"):
        clients["zookeeper-peers"] = peers
    return clients


def _manifest(image: str, clients: dict[str, str]) -> Spec:
    container = {
        "name": "witness",
        "image": image,
        "command": ["/bin/bash", "-c", START, "witness", *(f"{name}={servers}" for name, servers in clients.items())],
        # As much CPU as a member. Without enough CPU, the clients would measure their own stalls instead of the
        # ensemble's.
        "resources": {"requests": {"cpu": "250m"}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
        "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}, {"name": "authority", "mountPath": "/authority"}],
    }
    secret = {"secretName": "grove-certificate", "optional": True, "items": [{"key": "ca.crt", "path": "ca.crt"}]}
    spec = {
        "restartPolicy": "Never",
        "terminationGracePeriodSeconds": 1,
        "enableServiceLinks": False,
        "securityContext": {"runAsNonRoot": True, "runAsUser": 10001, "seccompProfile": {"type": "RuntimeDefault"}},
        "containers": [container],
        "volumes": [{"name": "tmp", "emptyDir": {}}, {"name": "authority", "secret": secret}],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "witness"}, "spec": spec}


def _zookeeper_jars() -> list[Path]:
    """Return the ZooKeeper client jar, its Netty jars and Curator's, from Maven's local repository."""
    repository = Path.home() / ".m2/repository"
    pom = (CHECKOUT / "pom.xml").read_text()
    (version,) = re.findall(r"<zookeeper\.version>(.*)<", pom)
    (curator,) = re.findall(r"<curator\.version>(.*)<", pom)
    client = repository / f"org/apache/zookeeper/zookeeper/{version}/zookeeper-{version}.jar"
    require(client.exists(), f"{client} is missing; `mvn verify` fetches it")
    parent = repository / f"org/apache/zookeeper/parent/{version}/parent-{version}.pom"
    (netty,) = re.findall(r"<netty\.version>(.*)<", parent.read_text())
    return [
        client,
        *repository.glob(f"io/netty/*/{netty}/*-{netty}.jar"),
        *repository.glob(f"org/apache/curator/*/{curator}/*-{curator}.jar"),
    ]


def _deliver(namespace: Namespace, directory: Path) -> None:
    """Compile Witness.java against the jars of the pod's image, and let the pod start it."""
    classes, jars = directory / "witness", directory / "witness-jars"
    classes.mkdir(exist_ok=True)
    for jar in _zookeeper_jars():
        shutil.copy(jar, classes)
    gather = "mkdir /tmp/jars && cp /opt/grove/lib/{grove-api,grove-client,zookeeper-jute}-*.jar /tmp/jars"
    namespace.kubectl("exec", "witness", "--", "bash", "-c", gather)
    namespace.kubectl("cp", "witness:/tmp/jars", jars)
    source = Path(__file__).with_name("Witness.java")
    run("javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-d", classes, "-cp", f"{jars}/*:{classes}/*", source)
    namespace.kubectl("cp", "--no-preserve", classes, "witness:/tmp")
    namespace.kubectl("exec", "witness", "--", "touch", "/tmp/start")


class Witness:
    """Grove and ZooKeeper Java clients that write continuously, one for each way to address the ensemble."""

    def __init__(
        self, namespace: Namespace, image: str, directory: Path, clients: dict[str, str] | None = None
    ) -> None:
        """Start the pod, and follow its log. `clients` overrides the default clients and their servers."""
        clients = clients or _clients(namespace)
        self._namespace = namespace
        self._lock = threading.Lock()
        self._figures = dict.fromkeys(clients, Figures())
        self._acknowledged: set[str] = set()
        namespace.apply(_manifest(image, clients))
        namespace.kubectl("wait", "--for=condition=Ready", "pod/witness", "--timeout=5m")
        _deliver(namespace, directory)
        command = ["kubectl", "-n", namespace.name, "logs", "--follow", "witness"]
        self._log = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self._follow, daemon=True).start()

    def _follow(self) -> None:
        for line in self._log.stdout or ():
            with self._lock:
                match line.split():
                    case [_, client, "acknowledged", znode, "after", pause, "ms"]:
                        self._acknowledged.add(znode)
                        old = self._figures[client]
                        longest = max(old.longest_pause_ms, int(pause))
                        self._figures[client] = replace(old, longest_pause_ms=longest, writes=old.writes + 1)
                    case [_, client, "lost", "its", "session"]:
                        say(line.strip())
                        old = self._figures[client]
                        self._figures[client] = replace(old, sessions_lost=old.sessions_lost + 1)

    def await_writes(self) -> None:
        """Wait until each client has had some more writes acknowledged."""
        with self._lock:
            goals = {client: its.writes + WRITES_TO_AWAIT for client, its in self._figures.items()}

        def have_written() -> bool:
            require(self._log.poll() is None, "the witness has ended")
            with self._lock:
                return all(self._figures[client].writes >= goal for client, goal in goals.items())

        until("all clients write", have_written)

    def figures(self) -> dict[str, Figures]:
        """Return each client's statistics since the last call.

        Call `await_writes` first, because a write outage is recorded only when it ends.
        """
        with self._lock:
            figures, self._figures = self._figures, dict.fromkeys(self._figures, Figures())
        return figures

    def acknowledged(self) -> set[str]:
        """Return the names below /written of all acknowledged writes."""
        with self._lock:
            return set(self._acknowledged)

    def missing(self, pod: str = "grove-0") -> list[str]:
        """Return the acknowledged writes that a command in this pod does not find."""
        acknowledged = self.acknowledged()
        found = self._namespace.kubectl("exec", pod, "--", "grove", "ls", "/written", PATIENTLY).split()
        return sorted(acknowledged.difference(found))

    def close(self) -> None:
        """Stop following the log. The pod ends with its namespace."""
        self._log.kill()
        self._log.wait()
