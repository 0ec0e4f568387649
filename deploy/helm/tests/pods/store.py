"""What Kubernetes keeps: objects, and the content of claims."""

import shutil
from pathlib import Path

from pods.basics import Spec, require


class Store:
    """The objects of one namespace."""

    def __init__(self, folder: Path) -> None:
        """Keep the content of claims below the folder."""
        self.objects: dict[tuple[str, str], Spec] = {}
        self._folder = folder

    def put(self, item: Spec) -> None:
        """Create or replace an object. What Kubernetes does not let change is refused."""
        key = item["kind"], item["metadata"]["name"]
        old = self.objects.get(key, item)
        if old.get("immutable"):
            require(old["data"] == item["data"], f"{key} can't be changed")
        if item["kind"] == "Job":
            require(old["spec"] == item["spec"], f"{key} can't be changed")
        self.objects[key] = item

    def get(self, kind: str, name: str) -> Spec:
        """Give an object that has to be there."""
        require((kind, name) in self.objects, f"there is no {kind} {name}")
        return self.objects[kind, name]

    def all(self, kind: str) -> list[Spec]:
        """Give the objects of a kind."""
        return [item for item in self.objects.values() if item["kind"] == kind]

    def claim(self, name: str) -> Path:
        """Create a claim unless it exists, and give its folder."""
        self.put({"kind": "PersistentVolumeClaim", "metadata": {"name": name}})
        (self._folder / name).mkdir(parents=True, exist_ok=True)
        return self._folder / name

    def delete_claim(self, name: str) -> None:
        """Lose a claim with all that it holds."""
        del self.objects["PersistentVolumeClaim", name]
        shutil.rmtree(self._folder / name)
