"""Generates the messages of Grove's protocol from its .proto files while the package is built."""

import shutil
import tempfile
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class ProtocolHook(BuildHookInterface):  # type: ignore[type-arg]
    """Adds `grove/v1` to the wheel, and the .proto files to the source distribution."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Runs before the files are collected."""
        root = Path(self.root)
        protos = next(p for p in (root / "proto", root / "../../api/src/main/proto") if (p / "grove/v1").is_dir())
        if self.target_name == "sdist":
            build_data["force_include"][str(protos.resolve())] = "proto"
            return
        self._output = tempfile.mkdtemp()
        generate(protos, Path(self._output))
        target = root / "src/grove/v1" if version == "editable" else None
        if target:
            shutil.copytree(Path(self._output) / "grove/v1", target, dirs_exist_ok=True)
        else:
            build_data["force_include"][str(Path(self._output) / "grove/v1")] = "grove/v1"

    def finalize(self, version: str, build_data: dict[str, Any], artifact_path: str) -> None:
        """Runs after the package is written."""
        if self.target_name != "sdist":
            shutil.rmtree(self._output, ignore_errors=True)


def generate(protos: Path, output: Path) -> None:
    """Writes the Python modules of all messages, with their types, to `output`/grove/v1."""
    from grpc_tools import protoc  # Imported here, because only a build needs it.

    files = [str(path) for path in sorted(protos.glob("grove/v1/*.proto"))]
    included = Path(protoc.__file__).parent / "_proto"
    arguments = ["protoc", f"-I{protos}", f"-I{included}", f"--python_out={output}", f"--pyi_out={output}", *files]
    if protoc.main(arguments) != 0:
        raise RuntimeError("the .proto files cannot be compiled")
    (output / "grove/v1/__init__.py").write_text('"""Messages of the protocol, generated from its .proto files."""\n')
