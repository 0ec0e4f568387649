"""What a scenario works with: a namespace of its own, the chart, and the ensemble as its operator sees it."""

import json
import re
from collections.abc import Collection, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from runner.basics import CHECKOUT, PATIENTLY, Spec, attempt, require, say, until
from runner.namespace import Namespace
from runner.witness import Figures, Witness

CHART = CHECKOUT / "deploy/helm/grove"


@dataclass(frozen=True)
class Options:
    """The command-line options."""

    tag: str
    values: Sequence[str]
    rounds: int


@dataclass(frozen=True)
class Trial:
    """One run of a scenario. Values are written as for `--set`, such as "replicas=5"."""

    namespace: Namespace
    options: Options
    # For files of the scenario; it is deleted afterwards.
    directory: Path
    # Resources registered here are released when the scenario ends.
    cleanup: ExitStack

    def flags(self, *values: str) -> list[str]:
        """Return Helm flags for the image, the ZooKeeper port, the command-line values, and `values`."""
        common = [f"image.tag={self.options.tag}", "zookeeper.port=2181", *self.options.values]
        return [f"--set={value}" for value in [*common, *values]]

    def install(self, *values: str, release: str = "grove", chart: Path = CHART) -> None:
        """Install a release, and wait until its pods are ready."""
        self.namespace.helm("install", release, chart, *self.flags(*values))
        self.settle(release)

    def upgrade(self, *values: str, release: str = "grove") -> None:
        """Change values of a release, and keep the others. This does not wait for the pods."""
        self.namespace.helm("upgrade", release, CHART, "--reset-then-reuse-values", *(f"--set={it}" for it in values))

    def rejection(self, *arguments: object) -> str:
        """Run a Helm command that must fail, and return its error output."""
        done = attempt("helm", "-n", self.namespace.name, *arguments)
        require(done.returncode != 0, f"{' '.join(done.args)} was not refused")
        return done.stderr

    def pods(self, release: str = "grove") -> dict[str, Spec]:
        """Return the pods of the members by their names."""
        pods = {pod["metadata"]["name"]: pod for pod in self.namespace.all("pods")}
        return {name: pod for name, pod in pods.items() if re.fullmatch(rf"{release}-\d+", name)}

    def uids(self) -> set[str]:
        """Return the UIDs of the member pods, which distinguish them from their replacements."""
        return {pod["metadata"]["uid"] for pod in self.pods().values()}

    def delete(self, *pods: str) -> None:
        """Delete pods without waiting, because kubectl can mistake a replacement for the deleted pod."""
        self.namespace.kubectl("delete", "pod", *pods, "--wait=false")

    def is_settled(self, release: str = "grove") -> bool:
        """Return whether all pods are updated and ready, and none is being deleted."""
        found = self.namespace.get("statefulset", release)
        wanted, status = found["spec"]["replicas"], found["status"]
        if status.get("observedGeneration") != found["metadata"]["generation"]:
            return False
        if any(status.get(count, 0) != wanted for count in ("replicas", "readyReplicas", "updatedReplicas")):
            return False
        pods = self.pods(release).values()
        return len(pods) == wanted and all(is_ready(pod) for pod in pods)

    def settle(self, release: str = "grove") -> None:
        """Wait until all pods are updated and ready."""
        until(f"all pods of {release} are updated and ready", lambda: self.is_settled(release))

    def grove(self, *arguments: str, pod: str = "grove-0") -> str:
        """Run a `grove` command in a pod. The command must succeed."""
        return self.namespace.kubectl("exec", pod, "--", "grove", *arguments)

    def members(self, pod: str = "grove-0") -> dict[str, Spec]:
        """Return the member list."""
        lines = map(json.loads, self.grove("members", "list", "--json", PATIENTLY, pod=pod).splitlines())
        return {line["member"]: line for line in lines}

    def leader(self) -> str:
        """Return the leader's name, which is also its pod's name."""
        return next(name for name, member in self.members().items() if member["leader"])

    def witness(self, tag: str | None = None) -> Witness:
        """Start the clients of the release `grove`, by default from the image under test, and wait until they write."""
        witness = Witness(self.namespace, f"grove:{tag or self.options.tag}", self.directory)
        self.cleanup.callback(witness.close)
        witness.await_writes()
        witness.figures()
        return witness

    def check(self, witness: Witness, pod: str = "grove-0", may_expire: Collection[str] = ()) -> dict[str, Figures]:
        """Wait for the pods. Fail unless they are exactly the voters, and no session or acknowledged write is lost.

        Returns each client's statistics since the last call. `may_expire` names clients whose sessions are exempt.
        """
        self.settle()
        witness.await_writes()
        figures = witness.figures()
        say("; ".join(f"{client}: {its}" for client, its in figures.items()))
        missing = witness.missing(pod)
        require(not missing, f"{pod} lacks {len(missing)} acknowledged writes: {missing[:10]}")
        expired = [client for client, its in figures.items() if its.sessions_lost and client not in may_expire]
        require(not expired, f"these clients have lost a session: {', '.join(expired)}")
        voters = {name for name, member in self.members(pod).items() if member["voter"]}
        require(voters == self.pods().keys(), f"the voters are {sorted(voters)}")
        return figures


def is_ready(pod: Spec) -> bool:
    """Return whether a pod is ready and is not being deleted."""
    conditions = {it["type"]: it["status"] for it in pod["status"].get("conditions", [])}
    return conditions.get("Ready") == "True" and "deletionTimestamp" not in pod["metadata"]
