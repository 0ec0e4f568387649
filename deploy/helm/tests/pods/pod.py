"""A pod, as the kubelet runs it."""

import asyncio
import contextlib
import itertools
import signal
from pathlib import Path

from pods import probes, settings
from pods.basics import POLL_SECONDS, Spec, require, say, until
from pods.container import Container, Sandbox
from pods.image import Image
from pods.network import DOMAIN, RESOLVER, Link
from pods.store import Store

BACK_OFF_SECONDS = 10
BACK_OFF_MAX_SECONDS = 300


class Pod:
    """Init containers, which run once, and one container."""

    def __init__(self, manifest: Spec, image: Image, link: Link, store: Store, folder: Path) -> None:
        """Prepare its volumes in a new folder; `run` starts it."""
        self.manifest = manifest
        self.name: str = manifest["metadata"]["name"]
        self.link = link
        self.log = folder / "log"
        self.is_ready = False
        self.is_deleted = False
        self.is_lost = False
        self.exit_codes: list[int] = []
        self._store = store
        self._folder = folder
        self._spec: Spec = manifest["spec"]
        (self._main,) = self._spec["containers"]
        self._container: Container | None = None
        self._commands = itertools.count()
        folder.mkdir(parents=True)
        self.log.touch()
        own = f"{self.name}.{self._spec['subdomain']}.{DOMAIN} " if "subdomain" in self._spec else ""
        (folder / "hosts").write_text(f"127.0.0.1 localhost\n{link.address} {own}{self.name}\n")
        (folder / "resolv.conf").write_text(RESOLVER)
        files = {f"/etc/{name}": folder / name for name in ("hosts", "resolv.conf")}
        security = self._spec["securityContext"]
        self._sandbox = Sandbox(image, link, self.name, security, self.refresh(), files)
        for place in self._sandbox.volumes.values():
            settings.share(place, security["fsGroup"])

    def refresh(self) -> dict[str, Path]:
        """Bring the volumes up to date, and give their places."""
        return {
            it["name"]: settings.mount(it, self.manifest, self._store, self._folder) for it in self._spec["volumes"]
        }

    def describe(self) -> Spec:
        """Give the object that the API shows."""
        last = {"terminated": {"exitCode": self.exit_codes[-1]}} if self.exit_codes else {}
        status = {"ready": self.is_ready, "state": {}, "lastState": last}
        ready = {"type": "Ready", "status": str(self.is_ready)}
        return {**self.manifest, "kind": "Pod", "status": {"containerStatuses": [status], "conditions": [ready]}}

    def _start(self, spec: Spec, log: Path, command: list[str] | None = None) -> Container:
        variables = settings.variables_of(spec, self.manifest["metadata"], self._store)
        command = command or settings.command_of(spec, self._sandbox.image, variables)
        return Container(self._sandbox, spec, command, variables, log)

    async def execute(self, *command: str) -> tuple[int | None, str]:
        """Run a command as `kubectl exec` does; give its exit code and what it printed."""
        output = self._folder / f"command-{next(self._commands)}"
        process = self._start(self._main, output, list(command))
        await until(f"{command} ends in {self.name}", lambda: process.exit_code is not None)
        return process.exit_code, output.read_text()

    async def run(self) -> None:
        """Run the containers, the last one again and again if the restart policy says so, until the pod is deleted."""
        for spec in self._spec.get("initContainers", []):
            require(await self._run_once(spec) == 0 or self.is_deleted, f"an init container of {self.name} failed")
        while not self.is_deleted:
            self.exit_codes.append(await self._run_once(self._main))
            say(f"{self.name} has ended with exit code {self.exit_codes[-1]}")
            if self._spec.get("restartPolicy") == "Never":
                return
            restarts = len(self.exit_codes) - 1
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(restarts and min(BACK_OFF_SECONDS << restarts - 1, BACK_OFF_MAX_SECONDS)):
                    while not self.is_deleted:  # noqa: ASYNC110
                        await asyncio.sleep(POLL_SECONDS)

    async def _run_once(self, spec: Spec) -> int:
        self._container = container = self._start(spec, self.log)
        async with asyncio.TaskGroup() as tasks:
            probing = tasks.create_task(self._probe(spec))
            while (code := container.exit_code) is None:  # noqa: ASYNC110
                await asyncio.sleep(POLL_SECONDS)
            probing.cancel()
        self.is_ready = False
        return code

    async def _probe(self, spec: Spec) -> None:
        if "startupProbe" not in spec:
            return
        has_started = await anext(probes.verdicts(spec["startupProbe"], spec, self.link.address))
        require(has_started, f"{self.name} failed its startup probe")
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._probe_readiness(spec))
            async for is_alive in probes.verdicts(spec["livenessProbe"], spec, self.link.address):
                require(is_alive or self.is_lost or self.is_deleted, f"{self.name} failed its liveness probe")

    async def _probe_readiness(self, spec: Spec) -> None:
        async for is_ready in probes.verdicts(spec["readinessProbe"], spec, self.link.address):
            if is_ready != self.is_ready:
                say(f"{self.name} is {'ready' if is_ready else 'not ready'}")
            self.is_ready = is_ready

    def kill(self) -> None:
        """End the container at once, as a lack of memory does."""
        if self._container:
            self._container.signal(signal.SIGKILL)

    def lose(self) -> None:
        """Lose its node: it falls silent, and Kubernetes learns of that only by the probes."""
        assert self._container
        self.is_lost = True
        self.link.cut()
        self._container.signal(signal.SIGSTOP)

    async def terminate(self) -> None:
        """Run the stop hook and send SIGTERM. A member that needs the SIGKILL after its grace period is a fault."""
        container = self._container
        if container and container.exit_code is None and "lifecycle" in self._main and not self.is_lost:
            grace = self._spec["terminationGracePeriodSeconds"]
            end = asyncio.get_running_loop().time() + grace
            code, output = await self.execute(*self._main["lifecycle"]["preStop"]["exec"]["command"])
            require(code == 0, f"the stop hook of {self.name} failed: {output}")
            container.signal(signal.SIGTERM)
            await until(f"{self.name} ends", lambda: container.exit_code is not None)
            require(asyncio.get_running_loop().time() < end, f"{self.name} needed more than {grace} s to end")
        self.kill()
