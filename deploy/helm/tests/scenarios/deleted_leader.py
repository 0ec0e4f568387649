"""The leader's pod is deleted, and comes back at another address."""

from runner.rounds import repeat
from runner.trial import Trial
from runner.witness import Figures


def play(trial: Trial) -> None:
    """Do it once in each round."""
    trial.install()
    witness = trial.witness()

    def delete_leader(_: int) -> dict[str, Figures]:
        leader = trial.leader()
        trial.delete(leader)
        return trial.check(witness, leader)

    repeat(trial, delete_leader)
