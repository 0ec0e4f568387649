"""Runs every reader of ZooKeeper's files and responses against the configurations in sites/. check-sites runs it.

The working directory has the certificates, and CLASSPATH has ZooKeeper's server.
"""

import logging
import random
import re
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path

from kazoo.client import KazooClient

HERE = Path(__file__).resolve().parent
GROVE = str(HERE.parents[1] / "grove")
WORK = Path.cwd()
SITES = ("official", "bitnami", "solr", "kafka", "dynamic", "tls", "unified", "sasl")
DECISIONS = {"unified": ["client.portUnification", "portUnification"], "sasl": ["quorum.auth.enableSasl"]}
DEADLINE_S = 120
SESSION_S = 30


def require(holds: object, seen: str) -> None:
    """Fail with what was seen."""
    if not holds:
        raise AssertionError(seen)


def wait_for(what: str, condition: Callable[[], object]) -> None:
    """Poll until the condition holds."""
    deadline = time.monotonic() + DEADLINE_S
    while not condition():
        require(time.monotonic() < deadline, f"timed out waiting for {what}")
        time.sleep(0.1)


def free_ports(count: int) -> list[int]:
    """Return distinct free ports below the range from which outgoing connections take theirs."""
    ports: list[int] = []
    for port in range(random.randrange(15000, 30000), 32000):
        with socket.socket() as probe:
            try:
                probe.bind(("", port))
            except OSError:
                continue
        ports.append(port)
        if len(ports) == count:
            break
    return ports


class Site:
    """The ZooKeeper servers of one site, a client, and the member that replaces them."""

    def __init__(self, name: str, cleanup: ExitStack) -> None:
        """Write each server's files."""
        self.name = name
        self.cleanup = cleanup
        self.directory = WORK / name
        self.ports = free_ports(32)
        self.ids = (1, 2, 3) if any("@PEER3@" in file.read_text() for file in self.templates()) else (1,)
        self.client_ports = {server: self.ports.pop() for server in self.ids}
        self.quorum_ports = {server: self.ports.pop() for server in self.ids}
        self.member_port = self.ports.pop()
        shared = {}
        for server in self.ids:
            shared[f"PEER{server}"] = f"127.0.0.1:{self.quorum_ports[server]}:{self.ports.pop()}"
            shared[f"PORT{server}"] = str(self.client_ports[server])
        for server in self.ids:
            self.write_files(server, shared)
        self.config = str(self.home(1) / "zoo.cfg")
        self.has_plain_port = name != "tls"

    def templates(self) -> list[Path]:
        """Return the site's configuration files."""
        return [*(HERE / "sites" / self.name).iterdir(), HERE / "sites" / "jaas.conf"]

    def home(self, server: int) -> Path:
        """Return the directory with a server's configuration and data."""
        return self.directory / f"zk{server}"

    def write_files(self, server: int, shared: dict[str, str]) -> None:
        """Fill in the templates for one server."""
        home = self.home(server)
        (home / "data").mkdir(parents=True)
        (home / "data" / "myid").write_text(f"{server}\n")
        port = str(self.client_ports[server])
        values = {**shared, "DIR": str(home), "PORT": port, "SECURE_PORT": port, "METRICS_PORT": str(self.ports.pop())}
        for template in self.templates():
            (home / template.name).write_text(re.sub(r"@(\w+)@", lambda name: values[name[1]], template.read_text()))
        for store in ("key.p12", "trust.p12"):
            shutil.copy(WORK / store, home)
        if self.name == "solr":
            with (home / "zoo.cfg").open("a") as config:
                config.write(f"dataDir={home}/data\nclientPort={port}\n")

    def start(self, name: str, *command: str) -> subprocess.Popen[bytes]:
        """Start a process that runs until the site is closed."""
        with (self.directory / f"{name}.log").open("w") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)
        return process

    def log(self, name: str) -> str:
        """Return a process's output."""
        return (self.directory / f"{name}.log").read_text(errors="replace")

    def start_server(self, server: int) -> subprocess.Popen[bytes]:
        """Start a server with the flags in its java.env, as zkServer.sh does."""
        script = (
            '[ ! -f "$0/java.env" ] || . "$0/java.env"; exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
            f" -Dzookeeper.admin.serverPort={self.ports.pop()} $SERVER_JVMFLAGS $JVMFLAGS"
            ' org.apache.zookeeper.server.quorum.QuorumPeerMain "$0/zoo.cfg"'
        )
        return self.start(f"zk{server}", "bash", "-c", script, str(self.home(server)))

    def dynamic_lines(self) -> str:
        """Return the dynamic file that the first server's zoo.cfg names now."""
        return Path(re.findall(r"dynamicConfigFile=(.*)", Path(self.config).read_text())[0]).read_text()

    def serves(self, server: int) -> bool:
        """Ask a server's plaintext port whether it serves clients."""
        try:
            with socket.create_connection(("127.0.0.1", self.client_ports[server]), DEADLINE_S) as connection:
                connection.sendall(b"srvr")
                return "Mode: " in connection.makefile().read()
        except OSError:
            return False

    def connect(self) -> KazooClient:
        """Open a session on the first server, which can continue on the member."""
        options: dict[str, object] = {}
        if self.name == "tls":
            options = {"use_ssl": True, "ca": "cert.pem", "certfile": "cert.pem", "keyfile": "key.pem"}
        elif self.name == "sasl":
            options = {"sasl_options": {"mechanism": "DIGEST-MD5", "username": "app", "password": "SECRET"}}
        hosts = f"127.0.0.1:{self.client_ports[1]},127.0.0.1:{self.member_port}"
        client = KazooClient(hosts, SESSION_S, connection_retry={"max_tries": -1, "max_delay": 0.5}, **options)
        self.cleanup.callback(client.stop)
        client.start(DEADLINE_S)
        return client

    def jaas(self) -> list[str]:
        """Return the prefix of a command that connects to the quorum ports."""
        return ["env", f"GROVE_JAVA_OPTS=-Djava.security.auth.login.config={self.home(1)}/jaas.conf"]

    def advice(self) -> str:
        """Run move-check, which must ask for exactly the site's decisions."""
        done = subprocess.run([GROVE, "move-check", self.config], capture_output=True, text=True, timeout=DEADLINE_S)
        expected = DECISIONS.get(self.name, [])
        decisions = re.findall(r"# DECIDE: (\S+)", done.stdout)
        require("members=" in done.stdout and decisions == expected, done.stdout + done.stderr)
        require(done.returncode == (1 if expected else 0), done.stderr)
        return done.stdout

    def start_member(self, advice: str) -> list[str]:
        """Start one member with the advice, on other ports. Return the options with which commands reach it."""
        ports = [self.ports.pop() for _ in range(4)]
        config = self.directory / "grove.properties"
        config.write_text(re.sub(r"/etc/grove/\S+\.password", str(WORK / "password"), advice))
        self.start(
            "member",
            *(GROVE, "server", f"--config={config}", f"--data={self.directory}/member", f"--admin.port={ports[3]}"),
            "--members=m1=127.0.0.1:{}:{}:{}".format(*ports),
            "--bootstrap=true",
            f"--zookeeper.{'port' if self.has_plain_port else 'secure.port'}={self.member_port}",
            "--zookeeper.ports.after.move=true",
        )
        tls = [] if self.has_plain_port else ["--tls-ca=cert.pem", "--tls-cert=cert.pem", "--tls-key=key.pem"]
        return [f"--servers=127.0.0.1:{ports[0]}", f"--timeout={DEADLINE_S}s", *tls]


def check_advice(site: Site, client: KazooClient) -> str:
    """Compare the findings of move-check with what the only client sees."""
    advice = site.advice()
    require(f"the shortest session timeout is {SESSION_S * 1000} ms" in advice, advice)
    require(("Curator" in advice) == (b";" in client.get("/zookeeper/config")[0]), advice)
    if not site.has_plain_port:
        require("no response on a plaintext client port" in advice, advice)
    elif site.name in ("official", "kafka"):  # Their whitelist has only srvr.
        require("ZooKeeper has an unknown number of watches and 1 connections" in advice, advice)
    else:
        require("ZooKeeper has 1 watches and 1 connections" in advice and "are unknown" not in advice, advice)
    return advice


def check_imports(site: Site) -> None:
    """Import the first server's directory, and the leader's tree. Both must have the same znodes."""
    sources = [[site.config]]
    if len(site.ids) > 1:
        quorum = ",".join(f"127.0.0.1:{port}" for port in site.quorum_ports.values())
        sources.append([quorum, f"--config={site.config}"])
    for number, source in enumerate(sources):
        command = [*site.jaas(), GROVE, "import", *source, f"{site.directory}/backup{number}"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=DEADLINE_S)
        require(done.returncode == 0 and "5 znodes" in done.stdout, done.stdout + done.stderr)


def check_move(site: Site, servers: list[subprocess.Popen[bytes]], client: KazooClient, advice: str) -> None:
    """Move to a member that has the advised settings. The client must keep its session."""
    session = client.client_id[0]
    directories = [str(site.home(server) / "data") for server in site.ids[1:]]
    move = site.start("move", *site.jaas(), GROVE, "move", site.config, *directories, *site.start_member(advice))
    wait_for("the instruction to stop", lambda: "next: stop" in site.log("move") or move.poll() is not None)
    client.set("/app", b"last")
    for server in servers:
        server.terminate()
    require(move.wait(DEADLINE_S) == 0, site.log("move"))
    require(("are unknown" in site.log("move")) == ("are unknown" in advice), site.log("move"))
    loses_curator = "Curator" in advice and site.name != "dynamic"  # That site lists the member as an observer.
    require(("Curator" in site.log("move")) == loses_curator, site.log("move"))
    wait_for("the client", lambda: client.connected)
    require(client.retry(client.get, "/app")[0] == b"last", "the last write is missing")
    require(client.exists("/app/held").ephemeralOwner == session == client.client_id[0], "the session was lost")


def check(site: Site) -> None:
    """Take a site from its first start to Grove."""
    servers = [site.start_server(server) for server in site.ids]
    if site.has_plain_port:
        wait_for("ZooKeeper", lambda: all(map(site.serves, site.ids)))
        site.advice()  # The servers have never had a client, and so have no logs.
    client = site.connect()
    client.create("/app")
    client.create("/app/held", ephemeral=True)
    client.exists("/app/held", watch=lambda _: None)
    if site.name == "dynamic":
        client.add_auth("digest", "super:SECRET")
        announced = f"server.101=127.0.0.1:{site.ports.pop()}:{site.ports.pop()}:observer;{site.member_port}"
        client.reconfig(joining=announced, leaving=None, new_members=None)
        wait_for("the new dynamic file", lambda: "server.101" in site.dynamic_lines())
    advice = check_advice(site, client)
    check_imports(site)
    check_move(site, servers, client, advice)


def main(names: list[str]) -> None:
    """Check the sites, and print the ends of the logs of the first that fails."""
    logging.getLogger("kazoo").setLevel(logging.CRITICAL)  # It warns about each attempt to reconnect.
    for name in names or SITES:
        with ExitStack() as cleanup:
            site = Site(name, cleanup)
            try:
                check(site)
            except Exception:
                for log in sorted(site.directory.glob("*.log")):
                    print(f"==> {log.name}", *site.log(log.stem).splitlines()[-15:], sep="\n", file=sys.stderr)
                raise
        print(f"{name}: checked, imported and moved", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])
