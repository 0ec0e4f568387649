"""The pods of the cluster, and the services that lead to them."""

import asyncio
import itertools
from pathlib import Path

from pods.basics import Spec, say
from pods.image import Image
from pods.network import Network
from pods.pod import Pod
from pods.store import Store


class Kubernetes:
    """One namespace. Whatever fails in a pod's task ends all tasks of the group."""

    def __init__(self, image: Image, folder: Path, tasks: asyncio.TaskGroup) -> None:
        """Keep everything below the folder."""
        self.image = image
        self.store = Store(folder / "claims")
        self.pods: dict[str, Pod] = {}
        self.folder = folder
        self._tasks = tasks
        self._network = Network(folder / "network")
        self._runs: dict[Pod, asyncio.Task[None]] = {}
        self._numbers = itertools.count()
        self._published: object = None

    def create(self, manifest: Spec) -> Pod:
        """Start a pod."""
        name = manifest["metadata"]["name"]
        folder = self.folder / "pods" / f"{next(self._numbers):02}-{name}"
        self.pods[name] = pod = Pod(manifest, self.image, self._network.link(), self.store, folder)
        say(f"{name} begins at {pod.link.address}")
        self.publish()
        self._runs[pod] = self._tasks.create_task(pod.run())
        return pod

    def delete(self, pod: Pod, claim: str | None = None) -> None:
        """Begin to delete a pod, and with it a claim if one is named."""
        if not pod.is_deleted:
            say(f"{pod.name} is deleted")
            pod.is_deleted = True
            self._tasks.create_task(self._remove(pod, claim))

    async def _remove(self, pod: Pod, claim: str | None) -> None:
        await pod.terminate()
        await self._runs.pop(pod)
        pod.link.close()
        if claim:
            self.store.delete_claim(claim)
        del self.pods[pod.name]

    def _endpoints(self, service: Spec) -> list[Pod]:
        return [
            pod
            for pod in self.pods.values()
            if service["selector"].items() <= pod.manifest["metadata"].get("labels", {}).items()
            and (service.get("publishNotReadyAddresses") or (pod.is_ready and not pod.is_deleted))
        ]

    def publish(self) -> None:
        """Bring the names and the endpoints of all services up to date."""
        names: dict[str, str] = {}
        balanced: dict[str, list[str]] = {}
        for number, service in enumerate(self.store.all("Service"), 1):
            name, pods = service["metadata"]["name"], self._endpoints(service["spec"])
            if service["spec"].get("clusterIP") == "None":
                named = [pod for pod in pods if pod.manifest["spec"].get("subdomain") == name]
                names |= {f"{pod.name}.{name}": pod.link.address for pod in named}
            else:
                names[name] = f"10.96.0.{number}"
                balanced[names[name]] = [pod.link.address for pod in pods]
        links = [pod.link for pod in self.pods.values()]
        if (names, balanced, links) != self._published:
            self._published = names, balanced, links
            self._network.publish(names)
            for link in links:
                link.balance(balanced)
