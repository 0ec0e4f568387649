"""The ZooKeeper ensemble with which the site begins, and its move to Grove."""

import re
import subprocess
from os import environ
from pathlib import Path

from ensemble import Ensemble
from hosts import VOTER_HOSTS, Host, in_zone
from run import LIGHT_JVM, AbortError, Run, properties, replace

PORT = 2181
SERVERS = ",".join(f"{host.name}:{PORT}" for host in VOTER_HOSTS)

_DIGEST = "org.apache.zookeeper.server.auth.DigestLoginModule required"
_SERVER_LOGINS = f"""
Server {{ {_DIGEST} user_kafka="kafka-password" user_billing="billing-password"; }};
QuorumServer {{ {_DIGEST} user_peer="peer-password"; }};
QuorumLearner {{ {_DIGEST} username="peer" password="peer-password"; }};
"""


def _flags(jaas: Path) -> list[str]:
    return ["-Dzookeeper.fips-mode=false", f"-Djava.security.auth.login.config={jaas}"]


def client_jvm(run: Run, user: str, classpath: str) -> list[str]:
    """Return the command for a JVM whose ZooKeeper client logs in with SASL."""
    jaas = run.directory / f"{user}.jaas"
    replace(jaas, f'Client {{ {_DIGEST} username="{user}" password="{user}-password"; }};\n')
    return ["java", "-Xmx512m", *LIGHT_JVM, *_flags(jaas), "-cp", classpath]


class ZooKeeper:
    """Three servers that require SASL from clients and from each other."""

    def __init__(self, run: Run, classpath: str) -> None:
        """Start the servers."""
        self._run = run
        self._jaas = run.directory / "server.jaas"
        replace(self._jaas, _SERVER_LOGINS)
        java = ["java", *LIGHT_JVM, *_flags(self._jaas), "-cp", classpath]
        main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
        self._servers = {
            host.number: run.start(f"zookeeper{host.number}", in_zone(host.zone, [*java, main, self._configure(host)]))
            for host in VOTER_HOSTS
        }

    def _config(self, host: Host) -> Path:
        return self._run.directory / f"zookeeper{host.number}" / "zoo.cfg"

    def _configure(self, host: Host) -> Path:
        file = self._config(host)
        file.parent.mkdir()
        replace(file.with_name("myid"), f"{host.number}\n")
        settings = {
            "dataDir": file.parent,
            "clientPort": PORT,
            "tickTime": 2000,
            "initLimit": 30,
            "syncLimit": 5,
            "admin.enableServer": "false",
            "authProvider.1": "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
            "sessionRequireClientSASLAuth": "true",
            **{f"quorum.auth.{key}": "true" for key in ("enableSasl", "learnerRequireSasl", "serverRequireSasl")},
            **{f"server.{one.number}": f"{one.name}:2888:3888" for one in VOTER_HOSTS},
        }
        replace(file, properties(settings))
        return file

    def translate(self, grove: Path) -> dict[str, str]:
        """Return the settings that `grove move-check` proposes."""
        flags = f"--jvm-flags={_flags(self._jaas)[-1]}"
        text = self._run.attempt([grove, "move-check", self._config(VOTER_HOSTS[0]), flags]).stdout
        if re.findall(r"# DECIDE: (\S+)", text) != ["quorum.auth.enableSasl"]:
            raise AbortError(f"move-check should ask only for mTLS instead of quorum SASL: {text}")
        return dict(re.findall(r"^([\w.]+)=(.*)$", text, re.MULTILINE))

    def move(self, ensemble: Ensemble) -> None:
        """Run `grove move`, and follow its instructions."""
        fence = f"'{ensemble.launcher}' move-fence '{self._run.directory}'/zookeeper$ZOOKEEPER_ID/zoo.cfg"
        command = subprocess.Popen(
            [ensemble.launcher, "move", self._config(VOTER_HOSTS[0]), "--timeout=2m", "--fence-command", fence],
            env={**environ, **ensemble.environment(), "GROVE_JAVA_OPTS": _flags(self._jaas)[-1]},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        assert command.stdout
        for line in map(str.strip, command.stdout):
            self._run.say(f"    {line}")
            if leader := re.fullmatch(r"next: stop the servers .*, but not yet the leader (\d)", line):
                self._stop(self._servers.keys() - {int(leader[1])})
            elif line.startswith("next: stop the rest"):
                self._stop(set(self._servers))
            elif line.startswith("next: ") and not line.startswith("next: do not stop ZooKeeper: the servers"):
                raise AbortError("the move needs an operator")
        if command.wait() != 0:
            raise AbortError("the move has failed")

    def _stop(self, numbers: set[int]) -> None:
        for number in numbers:
            self._servers[number].terminate()
