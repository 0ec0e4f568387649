"""Installs the chart with its default values, and leads one client session through the scenarios.

This has to be the first process of a process, mount and network namespace, so that nothing outlives it and no packet
leaves it. .ci/long/pods starts it that way.
"""

import argparse
import asyncio
import os
import re
import sys
import traceback
from pathlib import Path

from pods import scenarios
from pods.basics import require, say, until
from pods.controllers import Controllers
from pods.ensemble import Ensemble
from pods.helm import Release
from pods.image import Image
from pods.kubernetes import Kubernetes
from pods.witness import Witness

LIMIT_SECONDS = 3000
LOG_LINES = 25


async def prove(helm: Path, image: Image, folder: Path, names: list[str]) -> None:
    """Run the scenarios."""
    async with asyncio.timeout(LIMIT_SECONDS), asyncio.TaskGroup() as tasks:
        kubernetes = Kubernetes(image, folder, tasks)
        controllers = Controllers(kubernetes)
        controlling = tasks.create_task(controllers.run())
        release = Release("grove", helm, kubernetes, controllers)
        await release.apply({})
        await until("the first pods are ready", lambda: controllers.is_rolled_out("grove"))
        require("peer.tls.mode=required" in kubernetes.pods["grove-0"].log.read_text(), "members do not require TLS")
        witness = Witness(kubernetes)
        following = tasks.create_task(witness.follow())
        await witness.writes()
        ensemble = Ensemble(kubernetes, controllers, release, witness)
        for name in names:
            say(f"==== {name}: {scenarios.ALL[name].__doc__}")
            await scenarios.ALL[name](ensemble)
        say(f"==== one session has lived through all of it\n{await ensemble.grove('status')}")
        following.cancel()
        controlling.cancel()
        for pod in list(kubernetes.pods.values()):
            kubernetes.delete(pod)


def show_logs(folder: Path) -> None:
    """Print how the log of each pod ends."""
    for log in sorted(folder.glob("pods/*/log")):
        lines = [line for line in log.read_text().splitlines() if not re.search("^written | event=config ", line)]
        print(f"---- {log.parent.name}", *lines[-LOG_LINES:], sep="\n")


def main() -> None:
    """Read the arguments, and end with 0 if all holds."""
    parser = argparse.ArgumentParser(prog="pods", description=__doc__)
    parser.add_argument("helm", type=Path)
    parser.add_argument("image", type=Path, help="the archive of the image")
    parser.add_argument("folder", type=Path, help="an empty folder, for volumes and logs")
    parser.add_argument("scenario", nargs="*", help=f"of {', '.join(scenarios.ALL)}; default all")
    given = parser.parse_args()
    if unknown := set(given.scenario) - scenarios.ALL.keys():
        parser.error(f"there is no scenario {', '.join(unknown)}; there are {', '.join(scenarios.ALL)}")
    if os.getpid() != 1:
        parser.error("this is not the first process of its namespace: run .ci/long/pods")
    folder = given.folder.resolve()
    try:
        image = Image(given.image, folder / "image")
        asyncio.run(prove(given.helm.resolve(), image, folder, given.scenario or list(scenarios.ALL)))
    except Exception:
        show_logs(folder)
        traceback.print_exc(file=sys.stdout)
        sys.exit(1)


main()
