"""A release: Helm renders it with a look into the cluster, and this applies it in Helm's order."""

import asyncio
import shutil
import subprocess
from pathlib import Path

import yaml

from cluster import Cluster
from pods.basics import NAMESPACE, PATIENCE_SECONDS, ProofError, Spec, require, say, until
from pods.controllers import Controllers
from pods.kubernetes import Kubernetes

CHART = Path(__file__).resolve().parents[2] / "grove"
# These members do not live long enough to win back what Java's second compiler costs.
VALUES = {"javaOptions": "-XX:TieredStopAtLevel=1"}


class HookError(ProofError):
    """A hook has failed, with what its pods printed."""


class Release:
    """What `helm install` and `helm upgrade --reset-then-reuse-values` do, without `--wait`."""

    def __init__(self, name: str, program: Path, kubernetes: Kubernetes, controllers: Controllers) -> None:
        """Prepare it; `apply` installs it."""
        folder = kubernetes.folder / f"release-{name}"
        folder.mkdir()
        self._name = name
        self._program = program
        self._kubernetes = kubernetes
        self._controllers = controllers
        self._api = Cluster(folder / "config")
        self._chart = shutil.copytree(CHART, folder / "chart")
        self._values: dict[str, object] = dict(VALUES)
        self._revision = 0
        self._installed: set[tuple[str, str]] = set()

    async def apply(self, values: dict[str, object]) -> None:
        """Install or upgrade. The values are as for `--set`, and stay unless a hook fails."""
        say(f"helm {'upgrade' if self._revision else 'install'} {self._name} {values}")
        store = self._kubernetes.store
        items = await self._render(self._values | values)
        hooks = [item for item in items if "helm.sh/hook" in item["metadata"].get("annotations", {})]
        for hook in hooks:
            await self._run_hook(hook)
        self._values |= values
        self._revision += 1
        wanted = {(item["kind"], item["metadata"]["name"]): item for item in items if item not in hooks}
        for item in wanted.values():
            store.put(item)
        for key in self._installed - wanted.keys():
            del store.objects[key]
        self._installed = set(wanted)
        # A kubelet takes up to a minute for this.
        for pod in self._kubernetes.pods.values():
            pod.refresh()

    async def uninstall(self) -> None:
        """Delete its objects, and wait until its pods are gone."""
        for key in self._installed:
            del self._kubernetes.store.objects[key]
        await until(f"the pods of {self._name} are gone", lambda: not self._controllers.pods_of(self._name))

    def beside(self, name: str) -> "Release":
        """Prepare another release in the same namespace."""
        return Release(name, self._program, self._kubernetes, self._controllers)

    async def _render(self, values: dict[str, object]) -> list[Spec]:
        pods = [pod.describe() for pod in self._kubernetes.pods.values()]
        self._api.holds([*self._kubernetes.store.objects.values(), *pods])
        # `helm template` always renders the first revision.
        for template in (CHART / "templates").iterdir():
            text = template.read_text().replace(".Release.Revision", str(self._revision + 1))
            (self._chart / "templates" / template.name).write_text(text)
        command = [str(self._program), "template", self._name, str(self._chart), "-n", NAMESPACE, "--take-ownership"]
        command += ["--dry-run=server", "--disable-openapi-validation", *["--is-upgrade"] * bool(self._revision)]
        command += [f"--set={key}={value}" for key, value in values.items()]
        done = await asyncio.to_thread(
            subprocess.run, command, env=self._api.environment, text=True, capture_output=True, timeout=PATIENCE_SECONDS
        )
        require(done.returncode == 0, done.stderr)
        return [item for item in yaml.safe_load_all(done.stdout) if item]

    async def _run_hook(self, job: Spec) -> None:
        name, store = job["metadata"]["name"], self._kubernetes.store
        when = job["metadata"]["annotations"]["helm.sh/hook"]
        require(when == ("pre-upgrade" if self._revision else "pre-install"), f"the hook {when} is not played here")
        store.put(job)
        await until(f"the hook {name} ends", lambda: "status" in job)
        output = "".join(pod.log.read_text() for pod in self._controllers.pods_of(name))
        del store.objects["Job", name]
        await until(f"the pods of {name} are gone", lambda: not self._controllers.pods_of(name))
        if "failed" in job["status"]:
            raise HookError(output)
