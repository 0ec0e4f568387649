"""The application whose session has to live through everything: Witness.java in a pod."""

import asyncio
import re
import time
from pathlib import Path

from pods.basics import NAMESPACE, POLL_SECONDS, Spec, require, run, until
from pods.kubernetes import Kubernetes

WRITES_AS_SIGN_OF_LIFE = 20


def manifest(members: Spec) -> Spec:
    """Give a pod that has the image and the certificate of the members, and knows only the name of their service."""
    command = ["/opt/grove/java/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"]
    command += ["--enable-native-access=ALL-UNNAMED"]
    command += ["-Dlogback.configurationFile=/opt/grove/conf/logback-client.xml", "-cp", "/witness:/opt/grove/lib/*"]
    command += ["Witness", f"grove.{NAMESPACE}.svc:4101", "/tls/ca.crt"]
    volumes = [volume for volume in members["volumes"] if volume["name"] in ("tls", "tmp")]
    require(len(volumes) == 2, "the members have no certificate")
    volumes.append({"name": "witness", "persistentVolumeClaim": {"claimName": "witness"}})
    mounts = [{"name": volume["name"], "mountPath": f"/{volume['name']}"} for volume in volumes]
    container = {"image": members["containers"][0]["image"], "command": command, "volumeMounts": mounts}
    spec = {"containers": [container], "volumes": volumes, "restartPolicy": "Never"}
    return {"metadata": {"name": "witness"}, "spec": spec | {"securityContext": members["securityContext"]}}


class Witness:
    """Writes all the time."""

    def __init__(self, kubernetes: Kubernetes) -> None:
        """Compile and start it."""
        libraries = kubernetes.image.root / "opt/grove/lib/*"
        source = Path(__file__).with_name("Witness.java")
        run("javac", "-J-XX:TieredStopAtLevel=1", "-d", kubernetes.store.claim("witness"), "-cp", libraries, source)
        self.pod = kubernetes.create(manifest(kubernetes.store.get("StatefulSet", "grove")["spec"]["template"]["spec"]))
        self.acknowledged = 0
        self.longest_pause_seconds = 0.0

    async def follow(self) -> None:
        """Count its writes until cancelled, and fail when it ends."""
        last = time.monotonic()
        with self.pod.log.open() as log:
            while True:
                if numbers := re.findall(r"(?m)^written (\d+)\n", log.read()):
                    if self.acknowledged:
                        self.longest_pause_seconds = max(self.longest_pause_seconds, time.monotonic() - last)
                    self.acknowledged, last = int(numbers[-1]) + 1, time.monotonic()
                require(not self.pod.exit_codes, "the client has lost its session, or a write has failed")
                await asyncio.sleep(POLL_SECONDS)

    async def writes(self) -> None:
        """Wait for some more writes."""
        goal = self.acknowledged + WRITES_AS_SIGN_OF_LIFE
        await until("the client writes", lambda: self.acknowledged >= goal)
