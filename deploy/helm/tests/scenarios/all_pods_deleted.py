"""All pods are deleted at once, and come back at other addresses."""

from runner.rounds import repeat
from runner.trial import Trial
from runner.witness import Figures

# ZooKeeper's Java client ends its session by itself after 13.3 s without a connection. It keeps old addresses for
# longer, and the service leads nowhere until a pod is ready. The permanent addresses have neither problem.
GIVE_UP = ("zookeeper-names", "zookeeper-service", "zookeeper-twice")


def play(trial: Trial) -> None:
    """Do it once in each round."""
    trial.install()
    witness = trial.witness()

    def delete_all(_: int) -> dict[str, Figures]:
        trial.delete(*trial.pods())
        return trial.check(witness, may_expire=GIVE_UP)

    repeat(trial, delete_all)
