"""A healthy period between incidents, in which nothing may fail or warn."""

import re
import time

from hosts import HOSTS
from installation import Installation
from workload import CACHED_ZNODES

_SETTLE_SECONDS = 10
_HEALTHY_SECONDS = 15
_QUIET_LOGS = (*(f"host{host.number}" for host in HOSTS), "java", "python", "typescript", "go", "backup")
_INFORMATION = re.compile(r"\S+ (INFO|wrote the full backup) .*")
_EARLIER_EVENTS = re.compile(r"(Grove\w+: .* in the last \d+ min.*\n  next: .*\n)+")
"""Matches findings of `grove doctor` about earlier incidents, which it may report because it looks back 15 minutes."""
_EVENTS = ("grove_raft_term", "grove_overloaded_total", "grove_raft_snapshots_failed_total")


def _count_events(site: Installation) -> dict[str, float]:
    counted: dict[str, float] = {}
    for host in HOSTS:
        metrics = site.ensemble.metrics(host)
        if not metrics:
            site.run.violation(f"in a healthy period, {host.name} serves no metrics")
        counted |= {f"{name} on {host.name}": value for name, value in metrics.items() if name.startswith(_EVENTS)}
    return counted


def recover(site: Installation) -> None:
    """Wait until all members are ready, all applications work, and the alerts have resolved."""
    began = time.monotonic()
    site.ensemble.await_ready(*HOSTS)
    if not site.run.becomes(lambda: not site.applications.idle_since(began), 90):
        site.run.violation(f"applications do not recover: {site.applications.idle_since(began)}")
    site.run.becomes(site.alerts.are_quiet, 60)
    time.sleep(max(0, began + _SETTLE_SECONDS - time.monotonic()))


def observe(site: Installation) -> None:
    """Check a healthy period."""
    run, applications = site.run, site.applications
    began, version = time.monotonic(), site.workload.version
    offsets = {name: run.log(name).stat().st_size for name in _QUIET_LOGS}
    reporters = ((applications.failures, len(applications.failures)), (site.owner.failures, len(site.owner.failures)))
    counted = _count_events(site)
    # Keeps a lock held, because `grove locks` may otherwise have nothing to show.
    with applications.stalling("shipping"), applications.holding("go"):
        site.owner.run_command(site.workload.zxid)
    doctor = run.attempt([site.programs.grove, "doctor"], site.ensemble.environment())
    time.sleep(max(0, began + _HEALTHY_SECONDS - time.monotonic()))

    problems = [failure for failures, earlier in reporters for failure in failures[earlier:]]
    problems += [f"{name} changes" for name, value in _count_events(site).items() if value != counted.get(name, 0)]
    if doctor.returncode != 0 and not _EARLIER_EVENTS.fullmatch(doctor.stdout):
        problems.append(f"grove doctor: {doctor.stdout}{doctor.stderr}")
    problems += [f"{name} does not work" for name in applications.idle_since(began)]
    if site.owner.saw_change < began:
        problems.append("the console's watch reports no change")
    for name, application in applications.running.items():
        if application.cached and (application.cached[0] <= version or application.cached[1] != CACHED_ZNODES):
            problems.append(f"the cache of {name} is stale: {application.cached}, but the version was {version}")
    for name, offset in offsets.items():
        lines = run.log(name).read_bytes()[offset:].decode().splitlines()
        problems += [f"{name} logs {line:.300}" for line in lines if not _INFORMATION.fullmatch(line)][:3]
    for problem in problems:
        run.violation(f"in a healthy period, {problem}")
