"""An ensemble keeps its name through upgrades, and Kubernetes accepts each change of the objects."""

import shutil
from pathlib import Path

from runner.basics import require
from runner.releases import released_chart
from runner.trial import CHART, Trial
from scenarios.from_zookeeper import SHOP

# Keeps all pods unscheduled, because this scenario checks only the Kubernetes objects.
IDLE = "nodeSelector.nowhere=nowhere"
KEEP = 'grove: {fullnameOverride: "{{ .Release.Name }}"}'


def parent(directory: Path, dependency: Path, values: str = "") -> Path:
    """Make a chart that has nothing but a dependency."""
    shutil.copytree(dependency, directory / "charts/grove")
    (directory / "Chart.yaml").write_text("{apiVersion: v2, name: shop, version: 1.0.0}")
    (directory / "values.yaml").write_text(values)
    return directory


def moved_into_parent(trial: Trial, old: Path) -> None:
    """Turn a release of the chart into a parent's dependency, whose ensemble has another name by default."""
    namespace = trial.namespace
    namespace.helm("install", "shop", old, f"--set={IDLE}")
    before = namespace.get("statefulset", "shop")["metadata"]["uid"]
    flags = ("--reset-then-reuse-values", "--no-hooks", f"--set=grove.{IDLE}")
    said = trial.rejection("upgrade", "shop", parent(trial.directory / "renamed", CHART), *flags)
    require("would be replaced by an empty one called shop-grove" in said, said)
    namespace.helm("upgrade", "shop", parent(trial.directory / "kept", CHART, KEEP), *flags)
    require(namespace.get("statefulset", "shop")["metadata"]["uid"] == before, "the StatefulSet was replaced")

    said = trial.rejection("upgrade", "shop", trial.directory / "renamed", *flags)
    require("The ensemble shop would be replaced" in said, said)

    default = f"--set=global.storageClass={namespace.all('storageclasses')[0]['metadata']['name']}"
    namespace.helm("upgrade", "shop", trial.directory / "kept", *flags, default)
    classed = (*flags, "--set=global.storageClass=-")
    said = trial.rejection("upgrade", "shop", trial.directory / "kept", *classed)
    require("but the volumes were created with the default class" in said, said)
    namespace.kubectl("delete", "statefulset", "shop", "--cascade=orphan")
    namespace.helm("upgrade", "shop", trial.directory / "kept", *classed)


def name_of_another_chart(trial: Trial) -> None:
    """Reject an upgrade from ZooKeeper's chart under the same name: members would get ZooKeeper's volumes."""
    namespace = trial.namespace
    namespace.helm("install", "old", SHOP / "charts/zookeeper", "--set=global.image=none", "--set=replicaCount=0")
    said = trial.rejection("upgrade", "old", CHART, "--reset-values", "--set=nameOverride=zookeeper")
    require("The StatefulSet old-zookeeper is not Grove's" in said, said)


def applied(trial: Trial, name: str, old: Path) -> None:
    """The output of `helm template` can be applied over the released chart, and again with other values."""
    for chart, value in (old, "heap=256m"), (CHART, "heap=256m"), (CHART, "heap=300m,commonLabels.team=a"):
        manifests = trial.namespace.helm("template", name, chart, *trial.flags(IDLE, "tls.enabled=false", value))
        trial.namespace.kubectl("apply", "-f", "-", given=manifests)


def reused_values(trial: Trial, name: str, old: Path) -> None:
    """With --reuse-values, the chart gets the defaults of the released chart, which lack all later values."""
    trial.namespace.helm("install", name, old, *trial.flags(IDLE, "tls.hosts={b,a}"))
    trial.namespace.helm("upgrade", name, CHART, "--reuse-values")
    trial.namespace.helm("upgrade", name, CHART, "--reuse-values", "--set=tls.hosts={a,b,localhost}")
    trial.namespace.helm("rollback", name, "1")


def play(trial: Trial) -> None:
    """Upgrade with Helm, and with kubectl."""
    old = released_chart(trial.directory)
    moved_into_parent(trial, old)
    name_of_another_chart(trial)
    applied(trial, "applied", old)
    reused_values(trial, "reused", old)
