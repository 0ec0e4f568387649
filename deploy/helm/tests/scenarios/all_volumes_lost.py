"""All pods are deleted with their claims, and the release is then upgraded."""

from runner.basics import attempt, require, until
from runner.trial import Trial


def play(trial: Trial) -> None:
    """The installation needs no manual step, but the empty members wait for `grove init`."""
    trial.install()
    trial.grove("create", "/before")
    pods = list(trial.pods())
    trial.namespace.kubectl("delete", "pvc", *(f"data-{pod}" for pod in pods), "--wait=false")
    trial.delete(*pods)
    trial.upgrade()

    def all_wait() -> bool:
        logs = (attempt("kubectl", "-n", trial.namespace.name, "logs", pod).stdout for pod in pods)
        return all("no member has data" in log for log in logs)

    until("all members wait for an order", all_wait)
    require("created" in trial.grove("init"), "the members have created an ensemble without an order")
    trial.settle()
    require("before" not in trial.grove("ls", "/"), "the members still have their volumes")
