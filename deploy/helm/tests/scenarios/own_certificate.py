"""The chart's authority is made once, and outlasts uninstall and tools that render twice."""

from runner.basics import attempt, require, until
from runner.trial import CHART, Trial

HOSTS = "tls.hosts={grove.example.com}"


def rendered(trial: Trial, *values: str) -> str:
    """Give what a tool without Helm's view of the cluster applies."""
    return trial.namespace.helm("template", "grove", CHART, "--no-hooks", *trial.flags(*values))


def authorities(trial: Trial) -> tuple[str, str]:
    """Give ca.crt of the secret, and of the ConfigMap for applications."""
    secret = trial.namespace.get("secret", "grove-certificate")
    return secret["data"]["ca.crt"], trial.namespace.get("configmap", "grove-connection")["data"]["ca.crt"]


def play(trial: Trial) -> None:
    """Three pods race for the secret. They only become ready if all have the same certificate."""
    trial.install()
    first = authorities(trial)
    said = trial.refusal("upgrade", "grove", CHART, *trial.flags(HOSTS))
    require("tls.hosts has changed" in said, said)
    trial.namespace.helm("uninstall", "grove")
    until("the pods have gone", lambda: not trial.pods())

    for _ in range(2):
        trial.namespace.kubectl("apply", "-f", "-", given=rendered(trial))
    trial.settle()
    require(authorities(trial) == first, "the authority has changed")
    done = attempt("kubectl", "-n", trial.namespace.name, "apply", "-f", "-", given=rendered(trial, HOSTS))
    require('Secret "grove-certificate" is invalid' in done.stderr, f"other hosts gave: {done.stderr}")
