"""The leader's pod is deleted, and comes back at another address."""

from runner.trial import Trial


def play(trial: Trial) -> None:
    """Do it once in each round."""
    trial.install()
    witness = trial.witness()
    for _ in range(trial.options.rounds):
        leader = trial.leader()
        trial.delete(leader)
        trial.check(witness, leader)
