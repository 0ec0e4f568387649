"""The members' processes, and the operator's command line."""

import base64
import json
import shutil
import urllib.request
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from credentials import Certificates, Issuer
from hosts import HOSTS, VOTER_HOSTS, Host, Machines, in_zone
from run import AbortError, Process, Run, properties, replace

CLIENT_PORT, PEER_PORT, RAFT_PORT, CONSOLE_PORT, ADMIN_PORT = 4101, 4102, 4103, 4106, 9290
ADMIN_PASSWORD = "for-prometheus"
SERVERS = ",".join(f"{host.name}:{CLIENT_PORT}" for host in VOTER_HOSTS)

_SCALED_DOWN = {
    "snapshot.log.bytes": "4MiB",
    "history.age.max": "5m",
    "history.disk.bytes.max": "64MiB",
    "audit.bytes.max": "16MiB",
    "backup.interval": "1m",
    "backups.kept": 3,
    "watch.history.changes.max": 2000,
    "client.tls.reload.interval": "2s",
    "jwt.keys.refresh.interval": "10s",
    "container.empty.max": "5s",
}


@dataclass(frozen=True)
class Member:
    """The member that runs, or last ran, on a host."""

    id: str
    launcher: Path
    process: Process


class Ensemble:
    """One member on each host. Only one thread at a time starts and stops members."""

    def __init__(self, run: Run, grove: Path, machines: Machines, certificates: Certificates, issuer: Issuer) -> None:
        """Initialize without starting a member."""
        self.launcher = grove
        self.members: dict[Host, Member] = {}
        self.translated: dict[str, str] = {}
        """The settings from `grove move-check`."""
        self._run, self._machines, self._certificates, self._issuer = run, machines, certificates, issuer
        self._ids = {host: f"m{host.number}" for host in HOSTS}
        self._last_number = len(HOSTS)
        self._tls = certificates.context()

    def data(self, host: Host) -> Path:
        """Return a host's data directory."""
        return self._machines.disk(host) / "data"

    def backups(self, host: Host) -> Path:
        """Return the directory with a host's scheduled backups."""
        return self._machines.home(host) / "backups"

    def _settings(self, host: Host, listed: tuple[Host, ...]) -> dict[str, object]:
        certificate, key = self._certificates.files(f"host{host.number}")
        members = (f"{self._ids[one]}={one.name}:{CLIENT_PORT}:{PEER_PORT}:{RAFT_PORT}" for one in listed)
        return {
            **self.translated,
            **_SCALED_DOWN,
            "cluster": "site",
            "member": self._ids[host],
            "members": ",".join(members),
            "zone": host.zone,
            "listen.host": host.address,
            "data": self.data(host),
            "backup.folder": self.backups(host),
            "client.tls.certificate.file": certificate,
            "client.tls.key.file": key,
            "client.tls.trust.file": self._certificates.ca,
            "client.tls.client.auth": "optional",
            "peer.tls.mode": "required",
            "jwt.issuers.file": self._issuer.issuers_file,
            "admin.port": ADMIN_PORT,
            "admin.tls": "true",
            "admin.password": ADMIN_PASSWORD,
            "console.port": CONSOLE_PORT,
        }

    def start(self, host: Host, launcher: Path | None = None, extra: dict[str, object] | None = None) -> None:
        """Start a host's member, by default with the launcher that it last used."""
        launcher = launcher or self.members[host].launcher
        is_voter = host in VOTER_HOSTS
        settings = self._settings(host, VOTER_HOSTS if is_voter else HOSTS)
        settings["bootstrap" if is_voter else "join"] = "true"
        file = self._machines.home(host) / "grove.properties"
        replace(file, properties(settings | (extra or {})))
        self.backups(host).mkdir(exist_ok=True)
        command = in_zone(host.zone, [launcher, "server", f"--config={file}"])
        process = self._run.start(f"host{host.number}", command, self._machines.clock(host))
        self.members[host] = Member(self._ids[host], launcher, process)

    def stop(self, host: Host) -> None:
        """Stop a member as a service manager does."""
        member = self.members[host]
        member.process.terminate()
        if (code := member.process.wait(60)) != 0:
            self._run.violation(f"{member.id} has exited with code {code} on SIGTERM")

    def kill(self, host: Host) -> None:
        """Kill a member with SIGKILL."""
        self.members[host].process.kill()
        self.members[host].process.wait()

    def wipe(self, host: Host) -> None:
        """Delete a stopped member's data directory."""
        shutil.rmtree(self.data(host))

    def rename(self, host: Host) -> None:
        """Give the host's next member a new ID."""
        self._last_number += 1
        self._ids[host] = f"m{self._last_number}"

    def _get(self, host: Host, path: str) -> str:
        login = base64.b64encode(f"admin:{ADMIN_PASSWORD}".encode()).decode()
        url = f"https://{host.name}:{ADMIN_PORT}{path}"
        request = urllib.request.Request(url, headers={"Authorization": f"Basic {login}"})
        try:
            with urllib.request.urlopen(request, timeout=5, context=self._tls) as response:
                return str(response.read().decode())
        except OSError:
            return ""

    def metrics(self, host: Host) -> dict[str, float]:
        """Return a member's series, or none if it does not respond."""
        lines = (line.rsplit(" ", 1) for line in self._get(host, "/metrics").splitlines() if not line.startswith("#"))
        return {series: float(value) for series, value in lines}

    def await_ready(self, *hosts: Host) -> None:
        """Wait until these members are ready."""

        def is_ready(host: Host) -> bool:
            member = self.members[host]
            if member.process.poll() is not None:
                raise AbortError(f"{member.id} has exited with code {member.process.returncode}")
            return bool(self._get(host, "/readyz"))

        self._run.wait("the members are ready", lambda: all(map(is_ready, hosts)))

    def environment(self, identity: str | None = "admin") -> dict[str, str]:
        """Return the environment variables with which commands connect, using the certificate of `identity`."""
        variables = {"GROVE_SERVERS": SERVERS, "GROVE_TLS_CA": str(self._certificates.ca)}
        if identity is None:
            return variables
        certificate, key = self._certificates.files(identity)
        return variables | {"GROVE_TLS_CERT": str(certificate), "GROVE_TLS_KEY": str(key)}

    def grove(self, *arguments: str | Path, was_applied: Callable[[], bool] = lambda: False) -> str:
        """Run a command as the administrator, retrying for up to two minutes until it succeeds or `was_applied`."""
        outputs = []

        def succeeds() -> bool:
            result = self._run.attempt([self.launcher, *arguments], self.environment())
            if result.returncode != 0:
                self._run.say(f"    grove {arguments[0]} exits with {result.returncode}: {result.stderr.strip()}")
            outputs.append(result.stdout)
            return result.returncode == 0 or was_applied()

        self._run.wait(f"grove {' '.join(map(str, arguments))} succeeds", succeeds, 120)
        return outputs[-1]

    def add_listener(self, host: Host, launcher: Path) -> None:
        """Start a listener with an empty data directory, and add it."""
        self.start(host, launcher)
        self.grove("members", "add", f"{host.name}:{PEER_PORT}")
        self.await_ready(host)

    def issue_secret(self, user: str) -> None:
        """Replace a user's file in `secrets` with one for a new secret, and then revoke the old secret."""
        new, deployed = (self._run.directory / directory / f"{user}.auth" for directory in ("next", "secrets"))

        def secrets() -> list[str]:
            users = map(json.loads, self.grove("user", "list", "--json").splitlines())
            return [secret["id"] for one in users if one["user"] == user for secret in one["secrets"]]

        def was_added() -> bool:
            if len(secrets()) == len(old):
                new.unlink(missing_ok=True)
            return new.exists()

        old = secrets()
        self.grove("user", "rotate", user, "--folder", new.parent, was_applied=was_added)
        deployed.parent.mkdir(exist_ok=True)
        new.replace(deployed)
        if old:
            self.grove("user", "retire", user, old[0], was_applied=lambda: old[0] not in secrets())
