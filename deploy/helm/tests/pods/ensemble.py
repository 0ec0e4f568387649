"""The release as its operator sees it, through `kubectl exec`."""

import json
from dataclasses import dataclass

from pods.basics import Spec, require, say, until
from pods.controllers import Controllers
from pods.helm import Release
from pods.kubernetes import Kubernetes
from pods.pod import Pod
from pods.witness import Witness


@dataclass(frozen=True)
class Ensemble:
    """A release that runs, and its client."""

    kubernetes: Kubernetes
    controllers: Controllers
    release: Release
    witness: Witness

    def pod(self, number: int) -> Pod:
        """Give the pod of a member."""
        return self.kubernetes.pods[f"grove-{number}"]

    def pods(self) -> list[Pod]:
        """Give the pods of all members."""
        return self.controllers.pods_of("grove")

    async def grove(self, *arguments: str, at: Pod | None = None) -> str:
        """Run a command that has to succeed, by default in the first pod."""
        code, output = await (at or self.pod(0)).execute("grove", *arguments)
        require(code == 0, f"grove {' '.join(arguments)} ended with {code}: {output}")
        return output

    async def members(self) -> dict[str, Spec]:
        """Give the member list."""
        lines = map(json.loads, (await self.grove("members", "list", "--json")).splitlines())
        return {line["member"]: line for line in lines}

    async def leader(self) -> Pod:
        """Give the pod of the leader."""
        return next(self.kubernetes.pods[name] for name, member in (await self.members()).items() if member["leader"])

    async def settle(self) -> None:
        """Wait until all pods are updated and ready, and the jobs are done."""
        await until("all pods are updated and ready", lambda: self.controllers.is_rolled_out("grove"))
        jobs = self.kubernetes.store.all("Job")
        await until("all jobs have succeeded", lambda: all("succeeded" in job.get("status", {}) for job in jobs))

    async def check(self, at: Pod) -> None:
        """Fail unless exactly the pods are voters, and this member has the ephemeral and all acknowledged writes."""
        await self.witness.writes()
        voters = {name for name, member in (await self.members()).items() if member["voter"]}
        require(voters == {pod.name for pod in self.pods()}, f"the voters are {sorted(voters)}")
        acknowledged = self.witness.acknowledged
        found = set((await self.grove("ls", "/written", at=at)).split())
        lost = [number for number in range(acknowledged) if str(number) not in found]
        require(not lost, f"{at.name} lacks {len(lost)} acknowledged writes: {lost[:10]}")
        require("alive" in (await self.grove("ls", "/", at=at)).split(), "the ephemeral is gone")
        pause, self.witness.longest_pause_seconds = self.witness.longest_pause_seconds, 0
        say(f"{len(voters)} voters, {at.name} has all {acknowledged} writes, which paused for {pause:.1f} s at most")
