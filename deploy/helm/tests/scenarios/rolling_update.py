"""A setting changes, so that all pods are replaced one by one."""

from runner.basics import require
from runner.trial import Trial


def play(trial: Trial) -> None:
    """Do it once in each round."""
    trial.install()
    witness = trial.witness()
    for number in range(trial.options.rounds):
        before = trial.uids()
        trial.upgrade(rf"settings.session\.timeout\.max={number + 2}m")
        trial.check(witness)
        require(not before & trial.uids(), "a pod still has the old setting")
