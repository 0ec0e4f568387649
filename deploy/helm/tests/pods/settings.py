"""What a container is given: variables, its command, and the files of its volumes."""

import base64
import re
from pathlib import Path

from pods.basics import NAMESPACE, Spec, run
from pods.image import Image
from pods.store import Store


def expand(text: str, variables: dict[str, str]) -> str:
    """Replace $(NAME) as Kubernetes does: unknown names stay, and $$ is one $."""
    return re.sub(r"\$\$|\$\(([^)]*)\)", lambda it: "$" if it[0] == "$$" else variables.get(it[1], it[0]), text)


def field(metadata: Spec, reference: Spec) -> str:
    """Give a field of a pod, by the downward API."""
    fields = {f"metadata.annotations['{key}']": value for key, value in metadata.get("annotations", {}).items()}
    fields |= {"metadata.name": metadata["name"], "metadata.namespace": NAMESPACE}
    return str(fields[reference["fieldRef"]["fieldPath"]])


def secret(store: Store, name: str) -> dict[str, str]:
    """Give the content of a secret."""
    return {key: base64.b64decode(value).decode() for key, value in store.get("Secret", name)["data"].items()}


def variables_of(container: Spec, metadata: Spec, store: Store) -> dict[str, str]:
    """Give the variables of a container, without those of its image."""
    found: dict[str, str] = {}
    for source in container.get("envFrom", []):
        found |= secret(store, source["secretRef"]["name"])
    for one in container.get("env", []):
        found[one["name"]] = expand(one["value"], found) if "value" in one else field(metadata, one["valueFrom"])
    return found


def command_of(container: Spec, image: Image, variables: dict[str, str]) -> list[str]:
    """Give the command: `command` replaces both entry point and arguments of the image, `args` only the latter."""
    own = [expand(word, variables) for word in container.get("command", []) + container.get("args", [])]
    return own if "command" in container else image.entry_point + (own or image.arguments)


def files_of(volume: Spec, metadata: Spec, store: Store) -> dict[str, str]:
    """Give the files that the kubelet keeps up to date in a volume."""
    if "configMap" in volume:
        return dict(store.get("ConfigMap", volume["configMap"]["name"])["data"])
    if "secret" in volume:
        return secret(store, volume["secret"]["secretName"])
    if "downwardAPI" in volume:
        return {item["path"]: field(metadata, item) for item in volume["downwardAPI"]["items"]}
    if "emptyDir" in volume:
        return {}
    raise NotImplementedError(f"volume {volume}")


def mount(volume: Spec, pod: Spec, store: Store, folder: Path) -> Path:
    """Prepare a volume of a pod, or bring it up to date, and give its place. Its own ones are below the folder."""
    if "persistentVolumeClaim" in volume:
        name = volume["persistentVolumeClaim"]["claimName"]
        store.get("PersistentVolumeClaim", name)
        return store.claim(name)
    place: Path = folder / volume["name"]
    place.mkdir(exist_ok=True)
    for name, text in files_of(volume, pod["metadata"], store).items():
        (place / "..new").write_text(text)
        (place / "..new").replace(place / name)
    return place


def share(place: Path, group: int) -> None:
    """Give a volume to the fsGroup of its pod."""
    run("chgrp", "-R", group, place)
    run("chmod", "-R", "g+rwX", place)
    run("find", place, "-type", "d", "-exec", "chmod", "g+s", "{}", "+")
