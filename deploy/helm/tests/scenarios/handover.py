"""Three pods of ZooKeeper hand their clients over to Grove during `grove move`, with the commands of the manual."""

import re

from runner.basics import CHECKOUT, Spec, attempt, require, run, say, until
from runner.trial import CHART, Trial
from runner.witness import Witness
from scenarios.from_zookeeper import JAVA, deliver_jars, shell, with_image

PAGE = CHECKOUT / "docs/operate/move-in-kubernetes.md"
SERVERS = range(3)
LABELS = {"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/component": "zookeeper"}
CONFIG_DIRECTORY = "/opt/bitnami/zookeeper/conf"
# Writes a configuration whose server lines have client ports. It starts the server once its own name resolves, because
# a server that cannot bind its name gives up.
START = """data=/bitnami/zookeeper/data
mkdir -p $data
echo "$((${HOSTNAME##*-} + 1))" >$data/myid
printf '%s\\n' dataDir=$data clientPort=2181 tickTime=4000 initLimit=30 syncLimit=5 admin.enableServer=false >"$0"
for server in $ZOO_SERVERS; do echo "server.${server##*::}=${server%::*};2181"; done >>"$0"
until getent hosts "$HOSTNAME.zookeeper-headless"; do sleep 1; done
exec "$@" org.apache.zookeeper.server.quorum.QuorumPeerMain "$0"
"""
IS_SERVING = "exec 3<>/dev/tcp/127.0.0.1/2181 && echo srvr >&3 && [[ $(cat <&3) == *Mode:* ]]"


def zookeeper(image: str) -> list[Spec]:
    """Return ZooKeeper's Kubernetes objects. As in common charts, its service names the pods' port `client`."""
    lines = " ".join(f"zookeeper-{n}.zookeeper-headless:2888:3888::{n + 1}" for n in SERVERS)
    container = {
        "name": "zookeeper",
        "image": image,
        "command": ["/bin/bash", "-c", START, f"{CONFIG_DIRECTORY}/zoo.cfg", *JAVA, "-Xmx128m"],
        "env": [{"name": "ZOO_SERVERS", "value": lines}],
        "ports": [{"name": "client", "containerPort": 2181}],
        "readinessProbe": {"exec": {"command": ["/bin/bash", "-c", IS_SERVING]}, "periodSeconds": 2},
        "resources": {"requests": {"cpu": "100m"}},
        "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
        "volumeMounts": [
            {"name": "data", "mountPath": "/bitnami/zookeeper"},
            {"name": "config", "mountPath": CONFIG_DIRECTORY},
            {"name": "jars", "mountPath": "/jars"},
        ],
    }
    jars = {"name": "jars", "persistentVolumeClaim": {"claimName": "jars", "readOnly": True}}
    user = {"runAsNonRoot": True, "runAsUser": 1001, "fsGroup": 1001}
    pod = {
        "securityContext": {**user, "seccompProfile": {"type": "RuntimeDefault"}},
        "containers": [container],
        "volumes": [{"name": "config", "emptyDir": {}}, jars],
    }
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    servers = {
        "replicas": len(SERVERS),
        "serviceName": "zookeeper-headless",
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": LABELS},
        "template": {"metadata": {"labels": LABELS}, "spec": pod},
        "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
    }
    service = {"selector": LABELS, "ports": [{"name": "tcp-client", "port": 2181, "targetPort": "client"}]}
    headless = {"selector": LABELS, "clusterIP": "None", "publishNotReadyAddresses": True}
    return [
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "zookeeper"}, "spec": service},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "zookeeper-headless"}, "spec": headless},
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "zookeeper"}, "spec": servers},
    ]


def play(trial: Trial) -> None:
    """Check that ZooKeeper's Java client and Curator keep their sessions and all their writes."""
    page = PAGE.read_text()
    values, manifests = re.findall(r"(?s)```yaml\n(.*?)```", page)
    advertise, prepare, switch, restore = re.findall(r"(?s)```sh\n(.*?)```", page)
    (trial.directory / "values.yaml").write_text(values)
    (trial.directory / "move.yaml").write_text(with_image(trial, manifests))
    image = f"grove:{trial.options.tag}"
    deliver_jars(trial)
    for item in zookeeper(image):
        trial.namespace.apply(item)
    trial.namespace.helm("install", "grove", CHART, *trial.flags(), "-f", trial.directory / "values.yaml")
    trial.settle()
    trial.settle("zookeeper")
    clients = dict.fromkeys(("zookeeper-service", "curator-service"), "zookeeper:2181")
    witness = Witness(trial.namespace, image, trial.directory, clients)
    trial.cleanup.callback(witness.close)
    witness.await_writes()

    run(*shell(trial, prepare))
    service = trial.namespace.get("service", "zookeeper")["spec"]
    early = attempt(*shell(trial, switch))
    require("Curator clients will not find Grove" in early.stdout, f"without the observers:\n{early.stdout}")
    # A switch that fails later has also changed the Service.
    half_done = ["ZOOKEEPER_SPARE=false", "ZOOKEEPER_HOST=zookeeper-0"]
    trial.namespace.kubectl("exec", "move", "--", "env", *half_done, "sh", "/move/stop")
    run(*shell(trial, restore))
    require(trial.namespace.get("service", "zookeeper")["spec"] == service, "the Service is not as before")
    until("ZooKeeper's pods are ready", lambda: trial.is_settled("zookeeper"))

    run(*shell(trial, advertise + prepare))
    witness.await_writes()
    witness.figures()
    say(run(*shell(trial, switch)))
    trial.check(witness)
