"""A process in the file system of the image, with the rights that its security context leaves it."""

import contextlib
import json
import os
import subprocess
from dataclasses import dataclass
from pathlib import Path

from pods.basics import Spec, require
from pods.image import Image
from pods.network import Link


@dataclass(frozen=True)
class Sandbox:
    """What the containers of a pod share."""

    image: Image
    link: Link
    hostname: str
    security: Spec
    # The places of volumes by their names, and of files by their paths in the container.
    volumes: dict[str, Path]
    files: dict[str, Path]

    def command(self, container: Spec) -> list[str]:
        """Give the arguments of bubblewrap, up to the command itself."""
        require(container["image"] == self.image.name, f"there is no image {container['image']}")
        user, group = self.security["runAsUser"], self.security["runAsGroup"]
        require(user != 0, "a container runs as root")
        words = ["--unshare-pid", "--as-pid-1", "--unshare-ipc", "--unshare-uts", "--hostname", self.hostname]
        words += ["--ro-bind", str(self.image.root), "/", "--proc", "/proc", "--dev", "/dev", "--chdir", "/"]
        for path, file in self.files.items():
            (self.image.root / path[1:]).touch()
            words += ["--ro-bind", str(file), path]
        for mount in container.get("volumeMounts", []):
            (self.image.root / mount["mountPath"][1:]).mkdir(parents=True, exist_ok=True)
            how = "--ro-bind" if mount.get("readOnly") else "--bind"
            words += [how, str(self.volumes[mount["name"]]), mount["mountPath"]]
        # The change of the user takes the last capabilities away.
        words += ["--cap-drop", "ALL"]
        for capability in ("CAP_SETUID", "CAP_SETGID", "CAP_SYS_CHROOT"):
            words += ["--cap-add", capability]
        return [*words, "/usr/sbin/chroot", f"--userspec={user}:{group}", f"--groups={self.security['fsGroup']}", "/"]


class Container:
    """The first process of a process namespace. All others there end with it."""

    def __init__(self, sandbox: Sandbox, spec: Spec, command: list[str], variables: dict[str, str], log: Path) -> None:
        """Start it, and append what it prints to the log."""
        reading, writing = os.pipe()
        words = [*sandbox.link.enter, "bwrap", "--info-fd", str(writing), "--clearenv"]
        for name, value in (sandbox.image.variables | variables).items():
            words += ["--setenv", name, value]
        words += [*sandbox.command(spec), *command]
        with log.open("a") as out:
            self._process = subprocess.Popen(
                words, stdin=subprocess.DEVNULL, stdout=out, stderr=out, pass_fds=[writing]
            )
        os.close(writing)
        with os.fdopen(reading) as info:
            said = info.read()
        require(said, f"a container did not start: {log.read_text()[-1000:]}")
        self._pid: int = json.loads(said)["child-pid"]

    @property
    def exit_code(self) -> int | None:
        """None as long as it runs."""
        return self._process.poll()

    def signal(self, number: int) -> None:
        """Send a signal, if it still runs."""
        if self.exit_code is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self._pid, number)
