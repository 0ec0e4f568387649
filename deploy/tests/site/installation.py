"""Sets up everything that runs at the site: ZooKeeper, the move to Grove, and the tenants."""

import math
from dataclasses import dataclass
from pathlib import Path

import proxy
import zookeeper
from alerts import BACKUP_METRICS, Alerts
from applications import Applications
from credentials import Certificates, Issuer
from ensemble import SERVERS, Ensemble
from hosts import LISTENER_HOST, VOTER_HOSTS, Machines, in_zone
from owner import Owner
from run import LIGHT_JVM, Process, Run, properties, replace
from workload import Workload

_POLICY = """access:
  closed: [/]
  roles:
    admins: {members: ["x509:CN=admin"], grants: {/: rwcda}}
  users: [billing, shipping]
  tenants:
    kafka: {root: /kafka, owners: ["sasl:kafka"], bytes: 5MiB, znodes: 5000, requests: 1000/s}
    billing:
      {root: /billing, owners: ["sasl:billing", "user:billing", "x509:CN=java"], bytes: 5MiB, requests: 1000/s}
    shipping:
      {root: /shipping, owners: ["jwt:sso/shipping", "user:shipping"], bytes: 2MiB, sessions: 50, requests: 300/s}
"""
_KAFKA = f"{VOTER_HOSTS[0].name}:9092"


@dataclass(frozen=True)
class Programs:
    """The paths of the software that the CI stage has installed."""

    grove: Path
    released: Path
    prometheus: Path
    built: Path
    """The directory that `install` has filled."""

    def classpath(self, *names: str) -> str:
        """Return the jars of Curator or Kafka."""
        return ":".join((self.built / f"{name}.classpath").read_text() for name in names)


class Installation:
    """The parts of the site. Members initially run the released version."""

    def __init__(self, run: Run, programs: Programs) -> None:
        """Start ZooKeeper and its applications, move them to Grove, and switch everything on."""
        self.run = run
        self.programs = programs
        self.machines = Machines(run)
        self.certificates = Certificates(run, programs.grove)
        self.issuer = Issuer(run)
        self.ensemble = Ensemble(run, programs.grove, self.machines, self.certificates, self.issuer)
        self.applications = Applications(run)
        self.continuous_backups = run.directory / "continuous"
        self._move()
        self.ensemble.add_listener(LISTENER_HOST, programs.released)
        self._add_tenants()
        self.workload = Workload(run, self.certificates)
        self.proxy = proxy.Proxy(run, self.certificates)
        self._start_applications()
        self.owner = Owner(run, self.ensemble, self.certificates)
        self.backup = self._start_backup()
        self.alerts = Alerts(run, programs.prometheus, self.certificates.ca)

    def _move(self) -> None:
        run, programs = self.run, self.programs
        run.say("ZooKeeper serves Kafka and a Curator application")
        old = zookeeper.ZooKeeper(run, programs.classpath("curator", "kafka"))
        classpath = f"{programs.built / 'classes'}:{programs.classpath('curator', 'kafka')}"
        client = zookeeper.client_jvm(run, "billing", classpath)
        self.applications.start("curator", "billing", "c", [*client, "CuratorApplication", zookeeper.SERVERS])
        broker = {
            "broker.id": 1,
            "listeners": f"PLAINTEXT://{_KAFKA}",
            "log.dirs": run.directory / "kafka",
            "zookeeper.connect": f"{zookeeper.SERVERS}/kafka",
            "zookeeper.set.acl": "true",
        }
        replace(run.directory / "kafka.properties", properties(broker))
        jvm = zookeeper.client_jvm(run, "kafka", programs.classpath("kafka"))
        run.start("broker", in_zone("a", [*jvm, "kafka.Kafka", "kafka.properties"]))
        self.applications.start("kafka", "kafka", "a", [*client, "KafkaApplication", _KAFKA])

        run.say("the site moves to released members")
        self.ensemble.translated = old.translate(programs.grove)
        for host in VOTER_HOSTS:
            self.ensemble.start(host, programs.released, {"zookeeper.ports.after.move": "true"})
        self.ensemble.await_ready(*VOTER_HOSTS)
        with self.applications.stalling("billing"):
            old.move(self.ensemble)

    def _add_tenants(self) -> None:
        run = self.run
        run.say("the site gets three tenants")
        replace(run.directory / "policy.yaml", _POLICY)
        self.ensemble.grove("apply", "-f", "policy.yaml")
        for user in ("billing", "shipping"):
            self.ensemble.issue_secret(user)

    def _start_applications(self) -> None:
        built, ca, token = self.programs.built, self.certificates.ca, self.issuer.token_file
        libraries = self.programs.grove.parents[1] / "lib" / "*"
        java = ["java", "-Xmx128m", *LIGHT_JVM, "-cp", f"{built / 'classes'}:{libraries}", "JavaApplication"]
        start = self.applications.start
        start("java", "billing", "a", [*java, SERVERS, "a", ca, *self.certificates.files("java")])
        start("python", "billing", "b", [built / "site/python", proxy.ADDRESS, ca, "secrets/billing.auth"])
        start("typescript", "shipping", "b", [built / "site/typescript", proxy.ADDRESS, ca, token])
        start("go", "shipping", "c", [built / "site/go", SERVERS, "c", ca, token])

    def _start_backup(self) -> Process:
        options = ["--follow", str(self.continuous_backups), "--full-every=20s", "--keep=3"]
        command = [str(self.programs.grove), "backup", *options, f"--metrics={BACKUP_METRICS}"]
        process = self.run.start("backup", command, self.ensemble.environment())
        self.run.wait("the first full backup", lambda: any(self.continuous_backups.glob("*/*.grove")))
        return process

    def counters(self, before: float = math.inf) -> dict[str, int]:
        """Return each counter's highest value that a client saw before this time."""
        return {name: tenant.acknowledged(before) for name, tenant in self.applications.tenants.items()}
