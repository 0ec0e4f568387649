"""What happens to the site. Each function causes an incident, waits for its alert, and repairs it by the manual."""

import json
import shutil
import time
from collections.abc import Callable
from random import Random
from typing import Any

from credentials import TOKEN_SECONDS
from ensemble import PEER_PORT
from hosts import HOSTS, LISTENER_HOST, VOTER_HOSTS, ZONES
from installation import Installation
from workload import CONFIGURED_TENANTS, RATES

Incident = Callable[[Installation, Random], None]

_MIB = 1 << 20
_MORTAL_HOSTS = HOSTS[1:]
"""The hosts whose members may be stopped. The first member never restarts, so that its leaks accumulate."""
_CLOCK_HOSTS, _CERTIFICATE_HOSTS = HOSTS[::2], HOSTS[1::2]
"""Clock jumps and certificate expiry affect different hosts, because a member ignores a new certificate that has
expired by its clock.
"""
_HOLDERS = {"a": ["java"], "b": ["python", "typescript"], "c": ["go"]}
_MEMBER_LOST = ("GroveMemberDown", "GroveNoSpareMember", "GroveMemberNotReady")
_BACKUP_LOSS_SECONDS = 10
_CERTIFICATE_SECONDS = 85
"""The lifetime of the expiring certificate. Its alert takes a minute, and must fire before the expiry, after which
Prometheus cannot connect to the member.
"""
_CLOCK_JUMPS = "grove_clock_jumps_total"


def upgrade(site: Installation) -> None:
    """Upgrade the members one by one from the released version to the version under test."""
    site.run.say("a rolling upgrade")
    with site.alerts.causing("GroveMixedVersions", *_MEMBER_LOST):
        for host in HOSTS:
            site.ensemble.stop(host)
            site.ensemble.start(host, site.programs.grove)
            site.ensemble.await_ready(*HOSTS)
            if host == HOSTS[1]:
                site.alerts.expect("GroveMixedVersions")
        site.ensemble.grove("upgrade", "finish")


def kill_member(site: Installation, random: Random) -> None:
    """Kill a member, and restart it."""
    host = random.choice(_MORTAL_HOSTS)
    site.run.say(f"  the member on {host.name} is killed")
    with site.alerts.causing(*_MEMBER_LOST):
        site.ensemble.kill(host)
        site.alerts.expect("GroveMemberDown")
        site.ensemble.start(host)
        site.ensemble.await_ready(host)


def replace_member(site: Installation, random: Random) -> None:
    """Lose a voter with its disk, and replace it with a new member on the same host."""
    host, ensemble = random.choice(VOTER_HOSTS[1:]), site.ensemble
    lost = ensemble.members[host].id
    address = f"{host.name}:{PEER_PORT}"

    def is_finished_by_hand() -> bool:
        parts = dict(line.split()[:2] for line in ensemble.grove("members", "list").splitlines())
        if lost not in parts and parts.get(ensemble.members[host].id) != "voter":
            ensemble.grove("members", "add", address, "--promote")
        return lost not in parts

    site.run.say(f"  {lost} on {host.name} is lost and replaced")
    with site.alerts.causing(*_MEMBER_LOST):
        ensemble.kill(host)
        ensemble.wipe(host)
        site.alerts.expect("GroveNoSpareMember")
        ensemble.rename(host)
        ensemble.start(host, extra={"join": "true"})
        ensemble.grove("members", "replace", lost, address, was_applied=is_finished_by_hand)
        ensemble.await_ready(host)


def cut_zone(site: Installation, random: Random) -> None:
    """Cut off a zone for longer than a session lasts, while an application there holds its lock."""
    zone = random.choice(ZONES)
    site.run.say(f"  zone {zone} is cut off")
    with site.alerts.causing("GroveLinkBroken", *_MEMBER_LOST):
        with site.applications.holding(random.choice(_HOLDERS[zone])):
            site.machines.cut(zone)
            began = time.monotonic()
            site.alerts.expect("GroveNoSpareMember")
            time.sleep(random.uniform(10, 20))
        site.machines.reconnect()
        # Waits for TCP retransmissions, which back off for up to the length of the partition. They deliver a former
        # leader's requests, which make members log warnings.
        time.sleep(time.monotonic() - began)
        site.ensemble.await_ready(*HOSTS)


def fill_disk(site: Installation, random: Random) -> None:
    """Fill a member's disk until the alert fires, and then until the member exits."""
    host = random.choice(_MORTAL_HOSTS)
    process = site.ensemble.members[host].process
    site.run.say(f"  the disk of {host.name} fills")
    alert = f"GroveDiskFillsUp for {host.name}"
    with site.alerts.causing(alert, "GroveSnapshotFails", *_MEMBER_LOST):
        site.machines.fill_disk(host, 100 * _MIB)
        site.alerts.expect(alert)

        def has_exited() -> bool:
            if shutil.disk_usage(site.machines.disk(host)).free > 8 * _MIB:
                site.machines.fill_disk(host, 4 * _MIB)
            return process.poll() is not None

        site.run.wait("the member with the full disk exits", has_exited)
        if process.returncode != 4:
            site.run.violation(f"a member with a full disk has exited with code {process.returncode}")
        site.machines.free_disk(host)
        site.ensemble.start(host)
        site.ensemble.await_ready(host)


def expire_certificate(site: Installation, random: Random) -> None:
    """Let a member's certificate expire, and then renew those of all members, the proxy and the clients."""
    host = random.choice(_CERTIFICATE_HOSTS)
    site.run.say(f"  the certificate of {host.name} expires")
    alert = f"GroveCertificateEnds for {host.name}"
    # Existing Raft connections survive the expiry, but new ones fail.
    with site.alerts.causing(alert, "GroveLinkBroken", *_MEMBER_LOST):
        site.certificates.expire_soon(host, _CERTIFICATE_SECONDS)
        site.alerts.expect(alert)
        site.alerts.expect("GroveMemberDown")
        site.certificates.renew_all()
        site.proxy.reload()
        site.ensemble.await_ready(*HOSTS)


def jump_clock(site: Installation, random: Random) -> None:
    """Move a member's clock, and correct it. No alert covers this, but a metric does."""
    host, seconds = random.choice(_CLOCK_HOSTS), random.choice((-1, 1)) * random.randint(60, 1200)
    site.run.say(f"  the clock of {host.name} jumps by {seconds:+d} s")
    member, before = site.ensemble.members[host], site.ensemble.metrics(host)
    site.machines.set_clock(host, seconds)
    time.sleep(random.uniform(10, 30))
    after = site.ensemble.metrics(host)
    site.machines.set_clock(host, 0)
    has_responded = before and after and member == site.ensemble.members[host]
    if has_responded and before[_CLOCK_JUMPS] == after[_CLOCK_JUMPS]:
        site.run.violation(f"{member.id} has not counted the jump of its clock")


def flood(site: Installation, _: Random) -> None:
    """Let a tenant exceed its limits on requests and bytes."""
    site.run.say("  the tenant shipping floods")
    alerts = ("GroveTenantThrottled for shipping", "GroveTenantNearLimit for shipping")
    with (
        site.alerts.causing(*alerts, "GroveOverloaded"),
        site.applications.stalling("shipping"),
        site.workload.flooding("shipping", site.owner.secret),
    ):
        for alert in alerts:
            site.alerts.expect(alert)


def delete_and_undo(site: Installation, random: Random) -> None:
    """Delete a subtree that applications cache, and restore it from the history."""
    tenant = random.choice(CONFIGURED_TENANTS)
    path = f"/{tenant}/config/rates"
    site.run.say(f"  {path} is deleted and restored")

    def stat(znode: str) -> dict[str, Any]:
        return dict(json.loads(site.ensemble.grove("stat", znode, "--consistency=linearizable", "--json")))

    parent = f"/{tenant}/config"
    before = stat(parent)["pzxid"]
    site.ensemble.grove("rm", "-r", path, was_applied=lambda: stat(parent)["pzxid"] != before)
    time.sleep(random.uniform(0, 10))
    site.ensemble.grove("history", "restore", path, f"--before={stat(parent)['pzxid']}", "--yes")
    if site.workload.rates(tenant) != RATES:
        site.run.violation(f"{path} differs after its restore")


def rotate_secret(site: Installation, _: Random) -> None:
    """Give the Python application a new secret, and revoke the one that it uses."""
    site.run.say("  the secret of billing is rotated")
    revoked = shutil.copy(site.run.directory / "secrets" / "billing.auth", site.run.directory / "revoked.auth")
    # The old client cannot close its session, so its lock queue entry has to expire.
    with site.applications.stalling("billing"):
        site.ensemble.issue_secret("billing")
    read = ["get", "/billing/count", "--consistency=linearizable", f"--auth-file={revoked}"]

    def is_decided() -> bool:
        result = site.run.attempt([site.programs.grove, *read], site.ensemble.environment(None))
        if result.returncode == 0:
            site.run.violation("a revoked secret is accepted")
        return result.returncode == 0 or "AUTH_FAILED" in result.stderr

    site.run.wait("the revoked secret is rejected", is_decided, 120)


def expire_tokens(site: Installation, _: Random) -> None:
    """Stop the issuer until all tokens have expired, and continue with a new signing key."""
    site.run.say("  the tokens expire, and the issuer's key is rotated")
    with site.applications.stalling("shipping"):
        site.issuer.is_down.set()
        time.sleep(TOKEN_SECONDS + 3)
        expired = time.monotonic()
        time.sleep(5)
        operations = site.applications.tenants["shipping"].operations
        if site.machines.clocks_right_since < expired - TOKEN_SECONDS and any(
            one.began > expired for one in operations
        ):
            site.run.violation("an expired token is accepted")
        site.issuer.rotate_key()
        site.issuer.is_down.clear()


OUTAGES: tuple[Incident, ...] = (kill_member, replace_member, cut_zone, fill_disk, expire_certificate)
"""The incidents that can take away a voter. They never overlap each other."""
DISTURBANCES: tuple[Incident, ...] = (jump_clock, flood, delete_and_undo, rotate_secret, expire_tokens)


def lose_and_restore(site: Installation) -> None:
    """Lose all members with their disks, and restore the ensemble from the continuous backup."""
    site.run.say("the ensemble is lost, and restored from the continuous backup")
    ensemble, applications = site.ensemble, site.applications
    with (
        site.alerts.causing("GroveNoLeader", "GroveContinuousBackupLags", "GroveBackupOld", *_MEMBER_LOST),
        applications.stalling(*applications.tenants),
    ):
        promised = site.counters(time.monotonic() - _BACKUP_LOSS_SECONDS)
        for host in HOSTS:
            ensemble.kill(host)
        for host in HOSTS:
            ensemble.wipe(host)
        site.alerts.expect("GroveNoLeader")
        site.alerts.expect("GroveContinuousBackupLags")
        ensemble.grove("snapshot", "verify", site.continuous_backups)
        ensemble.grove("backup", "last.grove", "--from", site.continuous_backups)
        applications.restored = time.monotonic()
        for host in VOTER_HOSTS:
            ensemble.start(host, extra={"restore.file": site.run.directory / "last.grove"})
        ensemble.await_ready(*VOTER_HOSTS)
        ensemble.add_listener(LISTENER_HOST, site.programs.grove)
        site.run.wait("the applications continue", lambda: not applications.idle_since(applications.restored))
    for name, tenant in applications.tenants.items():
        restored = min(one.value for one in tenant.operations if one.is_write and one.ended > applications.restored) - 1
        site.run.say(f"    {name} has lost {tenant.acknowledged(applications.restored) - restored} writes")
        if restored < promised[name]:
            site.run.violation(f"the restore has lost writes of {name} that were older than {_BACKUP_LOSS_SECONDS} s")
