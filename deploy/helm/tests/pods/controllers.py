"""The controllers of StatefulSets and jobs."""

import asyncio
import copy
from collections import Counter

from pods.basics import POLL_SECONDS, Spec, require
from pods.kubernetes import Kubernetes
from pods.pod import Pod


def pod_of(template: Spec, name: str) -> Spec:
    """Give the manifest of a pod."""
    manifest = copy.deepcopy(template)
    manifest["metadata"]["name"] = name
    return manifest


class Controllers:
    """Makes the pods be what the objects say."""

    def __init__(self, kubernetes: Kubernetes) -> None:
        """Do nothing yet: `run` does."""
        self._kubernetes = kubernetes
        # For each pod, the name of its owner and the template that it was made from.
        self._origins: dict[Pod, tuple[str, Spec]] = {}
        self._tries: Counter[str] = Counter()

    async def run(self) -> None:
        """Work until cancelled."""
        store = self._kubernetes.store
        while True:
            for item in store.all("StatefulSet"):
                self._keep(item["metadata"]["name"], item["spec"])
            for item in store.all("Job"):
                self._complete(item)
            owners = {item["metadata"]["name"] for item in store.all("StatefulSet") + store.all("Job")}
            for pod, (owner, _) in self._origins.items():
                if owner not in owners:
                    self._kubernetes.delete(pod)
            self._kubernetes.publish()
            await asyncio.sleep(POLL_SECONDS)

    def pods_of(self, owner: str) -> list[Pod]:
        """Give the pods of a StatefulSet or a job."""
        return [
            pod for pod in self._kubernetes.pods.values() if pod in self._origins and self._origins[pod][0] == owner
        ]

    def is_rolled_out(self, name: str) -> bool:
        """Whether a StatefulSet has as many pods as it wants, all updated and ready."""
        spec = self._kubernetes.store.get("StatefulSet", name)["spec"]
        pods = self.pods_of(name)
        return len(pods) == spec["replicas"] and all(
            pod.is_ready and not pod.is_deleted and self._origins[pod][1] == spec["template"] for pod in pods
        )

    def _keep(self, name: str, spec: Spec) -> None:
        """Create and delete pods all at once; update them from the highest down, each when those above are ready."""
        require(spec["podManagementPolicy"] == "Parallel", "only the policy Parallel is played here")
        require(spec["updateStrategy"] == {"type": "RollingUpdate"}, "only plain rolling updates are played here")
        pods = self._kubernetes.pods
        names = [f"{name}-{number}" for number in range(spec["replicas"])]
        for missing in [it for it in names if it not in pods]:
            self._create_member(name, spec, missing)
        for pod in self.pods_of(name):
            if pod.name not in names:
                self._kubernetes.delete(pod)
        for pod in (pods[it] for it in reversed(names)):
            if self._origins[pod][1] != spec["template"]:
                self._kubernetes.delete(pod)
            if pod.is_deleted or not pod.is_ready:
                return

    def _create_member(self, owner: str, spec: Spec, name: str) -> None:
        manifest = pod_of(spec["template"], name)
        manifest["spec"]["subdomain"] = spec["serviceName"]
        for volume in (it["metadata"]["name"] for it in spec["volumeClaimTemplates"]):
            claim = f"{volume}-{name}"
            self._kubernetes.store.claim(claim)
            manifest["spec"]["volumes"].append({"name": volume, "persistentVolumeClaim": {"claimName": claim}})
        self._origins[self._kubernetes.create(manifest)] = owner, spec["template"]

    def _complete(self, job: Spec) -> None:
        """Start a pod, and another one after each that fails, as often as the job allows."""
        name, spec = job["metadata"]["name"], job["spec"]
        pods = [pod for pod in self.pods_of(name) if not pod.is_deleted]
        if any(pod.exit_codes == [0] for pod in pods):
            job["status"] = {"succeeded": 1}
        elif all(pod.exit_codes for pod in pods):
            if len(pods) > spec.get("backoffLimit", 6):
                job["status"] = {"failed": len(pods)}
            else:
                self._tries[name] += 1
                pod = self._kubernetes.create(pod_of(spec["template"], f"{name}-try{self._tries[name]}"))
                self._origins[pod] = name, spec["template"]
