"""The default values give three members with TLS, and `helm test` passes."""

from runner.basics import PATIENTLY, require
from runner.trial import CHART, Trial


def play(trial: Trial) -> None:
    """Follow the first lines of the README."""
    values = [f"--set={value}" for value in [f"image.tag={trial.options.tag}", *trial.options.values]]
    trial.namespace.helm("install", "grove", CHART, *values, "--wait")
    require(trial.is_settled(), "Helm has not waited for the members")
    require("peer.tls.mode=required" in trial.namespace.kubectl("logs", "grove-0"), "members do not require TLS")
    status = trial.grove("status", PATIENTLY)
    require(all(f"grove-{number}" in status for number in range(3)), f"a member is missing in:\n{status}")
    trial.namespace.helm("test", "grove")
