"""An installation of the last release is upgraded in place, rolled back, and upgraded again.

The nodes need that release's image, with the tag "released".
"""

from runner.basics import require
from runner.releases import released_chart
from runner.trial import CHART, Trial


def play(trial: Trial) -> None:
    """Check that the data and the CA are kept, and that each step gives all pods its image."""
    old, new = "released", trial.options.tag
    trial.install(f"image.tag={old}", chart=released_chart(trial.directory))
    witness = trial.witness()
    authority = trial.namespace.get("secret", "grove-certificate")["data"]["ca.crt"]
    for tag, command in (
        (new, ["upgrade", "grove", CHART, "--reset-then-reuse-values", f"--set=image.tag={new}"]),
        (old, ["rollback", "grove"]),
        (new, ["upgrade", "grove", CHART, *trial.flags()]),
    ):
        trial.namespace.helm(*command)
        trial.check(witness)
        images = {pod["spec"]["containers"][0]["image"] for pod in trial.pods().values()}
        require(images == {f"grove:{tag}"}, f"the pods have {images}")
        now = trial.namespace.get("secret", "grove-certificate")["data"]["ca.crt"]
        require(now == authority, "the authority has changed")
    trial.namespace.helm("test", "grove")
