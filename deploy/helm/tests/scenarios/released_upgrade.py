"""An installation of the last release is upgraded in place, rolled back, and upgraded again."""

from pathlib import Path

from runner.basics import CHECKOUT, require, run
from runner.trial import CHART, Trial

# Members of that release can lose a session when their addresses change.
ALL_CLIENTS = ("grove-service", "grove-names", "zookeeper-service", "zookeeper-twice", "zookeeper-names")


def released_chart(folder: Path) -> Path:
    """Take the chart out of Git's history. It has links to the files for monitoring."""
    commit = (CHECKOUT / "deploy/helm/tests/released").read_text().strip()
    run("git", "-C", CHECKOUT, "archive", "-o", folder / "released.tar", commit, "deploy/helm", "deploy/monitoring")
    run("tar", "-xf", folder / "released.tar", "-C", folder)
    return folder / "deploy/helm/grove"


def play(trial: Trial) -> None:
    """Data and authority stay, and each step gives all pods its image."""
    old, new = trial.options.released_tag, trial.options.tag
    trial.install(f"image.tag={old}", chart=released_chart(trial.folder))
    witness = trial.witness()
    authority = trial.namespace.get("secret", "grove-certificate")["data"]["ca.crt"]
    for tag, command in (
        (new, ["upgrade", "grove", CHART, "--reset-then-reuse-values", f"--set=image.tag={new}"]),
        (old, ["rollback", "grove"]),
        (new, ["upgrade", "grove", CHART, *trial.flags()]),
    ):
        trial.namespace.helm(*command)
        trial.check(witness, may_expire=ALL_CLIENTS)
        images = {pod["spec"]["containers"][0]["image"] for pod in trial.pods().values()}
        require(images == {f"grove:{tag}"}, f"the pods have {images}")
        now = trial.namespace.get("secret", "grove-certificate")["data"]["ca.crt"]
        require(now == authority, "the authority has changed")
    trial.namespace.helm("test", "grove")
