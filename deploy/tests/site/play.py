"""Simulates the lifecycle of one site; README.md describes it."""

import argparse
import itertools
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from random import Random

import health
import incidents
from hosts import VOTER_HOSTS
from incidents import DISTURBANCES, OUTAGES, Incident
from installation import Installation, Programs
from resources import Resources
from run import AbortError, Run

_FULL_SECONDS = 7200
_TRANSFER_SECONDS = 3
_SLOW_HANDOVER_SECONDS = 8
"""A longer wait for a lock indicates that its holder's session expired. This is below the session timeout of 10 s,
because a holder's last heartbeat precedes the network failure.
"""
_ENDING_SECONDS = 240
"""The approximate duration of the last incidents and the restore."""


def shuffled(kinds: Sequence[Incident], random: Random, count: int) -> Iterator[list[Incident]]:
    """Yield groups of different incidents without end, so that all kinds occur about equally often."""
    while True:
        order = random.sample(kinds, len(kinds))
        yield from (order[start : start + count] for start in range(0, len(order), count))


def overlap(site: Installation, chosen: Sequence[Incident], random: Random) -> None:
    """Start these incidents within a few seconds, and wait until all are repaired."""

    def cause(incident: Incident, own: Random) -> None:
        time.sleep(own.uniform(0, 10))
        incident(site, own)

    with ThreadPoolExecutor(len(chosen)) as threads:
        for future in [threads.submit(cause, incident, Random(random.random())) for incident in chosen]:
            future.result()


def live(site: Installation, resources: Resources, random: Random, seconds: int) -> None:
    """Upgrade the site, alternate between incidents and healthy periods, and end with a restore."""

    def calm() -> None:
        health.recover(site)
        health.observe(site)
        # A leader uses more resources than a follower, so the same member leads at each sample.
        site.ensemble.grove("members", "transfer", site.ensemble.members[VOTER_HOSTS[0]].id)
        time.sleep(_TRANSFER_SECONDS)
        resources.sample(site.backup)
        site.applications.check(site.alerts.elections)

    incidents.upgrade(site)
    calm()
    episodes = zip(itertools.count(1), shuffled(OUTAGES, random, 1), shuffled(DISTURBANCES, random, 2), strict=False)
    for number, outage, disturbances in episodes:
        if site.run.elapsed() > seconds - _ENDING_SECONDS:
            break
        leader = site.ensemble.members[random.choice(VOTER_HOSTS)].id
        site.run.say(f"episode {number}: {leader} leads")
        site.ensemble.grove("members", "transfer", leader)
        overlap(site, [*outage, *disturbances], random)
        calm()
    resources.check()
    incidents.lose_and_restore(site)
    calm()


def main() -> int:
    """Return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("folder", "grove", "released", "prometheus", "built"):
        parser.add_argument(f"--{name}", type=Path, required=True)
    parser.add_argument("--seconds", type=int, default=_FULL_SECONDS)
    parser.add_argument("--seed", type=int, default=Random().randrange(1_000_000))
    options = parser.parse_args()
    run = Run(options.folder)
    run.say(f"seed {options.seed}, in {options.folder}")
    try:
        site = Installation(run, Programs(options.grove, options.released, options.prometheus, options.built))
        resources = Resources(run, site.ensemble, site.applications, site.continuous_backups)
        try:
            live(site, resources, Random(options.seed), options.seconds)
        finally:
            resources.plot(options.folder / "resources.png")
        waits = site.applications.check(site.alerts.elections)
        slow = sum(wait > _SLOW_HANDOVER_SECONDS for wait in waits)
        run.say(f"checked {site.applications.summary()}; {slow} slow handovers, the longest {max(waits):.1f} s")
        if not slow and options.seconds >= _FULL_SECONDS:
            run.violation("no handover of a lock was slow enough to test the expiry bound")
        run.say(f"alerts: {dict(site.alerts.fired)}")
    except (AbortError, subprocess.TimeoutExpired) as problem:
        run.violation(f"the run was aborted: {problem}")
    finally:
        run.ended.set()
    run.say(f"{len(run.violations)} violations")
    return 1 if run.violations else 0


if __name__ == "__main__":
    sys.exit(main())
