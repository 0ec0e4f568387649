"""The container image, unpacked."""

import json
from pathlib import Path

from pods.basics import run


class Image:
    """The file system and the configuration of an archive as deploy/release makes it."""

    def __init__(self, archive: Path, folder: Path) -> None:
        """Unpack the archive into a new folder."""
        layout = folder / "oci"
        layout.mkdir(parents=True)
        run("tar", "-xf", archive, "-C", layout)
        index = json.loads((layout / "manifest.json").read_text())[0]
        config = json.loads((layout / index["Config"]).read_text())["config"]
        self.name: str = index["RepoTags"][0]
        self.entry_point: list[str] = config["Entrypoint"]
        self.arguments: list[str] = config["Cmd"]
        self.variables: dict[str, str] = dict(variable.split("=", 1) for variable in config["Env"])
        self.root = folder / "root"
        run("umoci", "raw", "unpack", "--image", f"{layout}:{self.name.split(':')[1]}", self.root)
