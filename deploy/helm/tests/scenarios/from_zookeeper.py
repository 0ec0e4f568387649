"""Kafka's chart moves from ZooKeeper to Grove, with the files and commands of the manual."""

import re
import shlex
import shutil
import textwrap
from pathlib import Path

from runner.basics import CHECKOUT, require, run, say, until
from runner.trial import CHART, Trial

PAGE = CHECKOUT / "docs/operate/replace-zookeeper-chart.md"
SHOP = Path(__file__).with_name("shop")
JAVA = ["/opt/grove/java/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", "/jars/*"]


def blocks(language: str) -> list[str]:
    """Return the page's examples in a language."""
    return [textwrap.dedent(it) for it in re.findall(rf"(?s)```{language}\n(.*?) *```", PAGE.read_text())]


def with_image(trial: Trial, text: str) -> str:
    """Put the image under test into an example."""
    return text.replace("YOUR_REGISTRY/", "").replace(":VERSION", f":{trial.options.tag}")


def shell(trial: Trial, script: str) -> list[str]:
    """Return a command that runs a script in the trial's directory and namespace."""
    kubectl = f'kubectl() {{ command kubectl -n {trial.namespace.name} "$@"; }}'
    # The script asks where kubectl is, and must not get the name of the function.
    located = script.replace("command -v kubectl", "type -P kubectl")
    return ["bash", "-ec", f"exec 2>&1; cd {shlex.quote(str(trial.directory))}; {kubectl}\n{located}"]


def deliver_jars(trial: Trial) -> None:
    """Copy Kafka's jars, which include ZooKeeper's server, into the claim `jars`."""
    listed, jars = CHECKOUT / "deploy/target/kafka.classpath", trial.directory / "jars"
    require(listed.exists(), f"{listed} is missing; .ci/stages/pods fetches Kafka and writes it")
    jars.mkdir()
    for jar in listed.read_text().split(":"):
        # Only Kafka Streams needs RocksDB, which is half of the total size.
        if "rocksdb" not in jar:
            shutil.copy(jar, jars)
    trial.namespace.kubectl("apply", "-f", "-", given=with_image(trial, (SHOP / "jars.yaml").read_text()))
    trial.namespace.kubectl("wait", "--for=condition=Ready", "pod/jars", "--timeout=5m")
    trial.namespace.kubectl("cp", "--no-preserve", f"{jars}/.", "jars:/jars")
    trial.delete("jars")


def switched(trial: Trial) -> Path:
    """Return the chart with Grove in place of ZooKeeper. Its templates are the same."""
    _, _, dependencies, values, _, _ = blocks("yaml")
    chart = trial.directory / "shop"
    shutil.copytree(SHOP, chart, ignore=shutil.ignore_patterns("zookeeper"))
    shutil.copytree(CHART, chart / "charts/grove")
    (chart / "Chart.yaml").write_text((SHOP / "Chart.yaml").read_text().split("dependencies:")[0] + dependencies)
    (chart / "values.yaml").write_text((SHOP / "values.yaml").read_text() + with_image(trial, values))
    return chart


def kafka(trial: Trial, tool: str, *arguments: str, given: str = "") -> str:
    """Run one of Kafka's tools in the pod of the broker."""
    until("Kafka is ready", lambda: trial.is_settled("shop"))
    command = [*JAVA, tool, "--bootstrap-server", "localhost:9092", *arguments]
    return trial.namespace.kubectl("exec", "-i", "shop-0", "-c", "kafka", "--", *command, given=given)


def play(trial: Trial) -> None:
    """Kafka has to keep its topic and its messages."""
    image = f"--set=global.image=grove:{trial.options.tag}"
    own = [f"--set=grove.{value}" for value in (f"image.tag={trial.options.tag}", *trial.options.values)]
    deliver_jars(trial)
    trial.namespace.helm("install", "shop", SHOP, image)
    kafka(trial, "org.apache.kafka.tools.TopicCommand", "--create", "--topic", "orders")
    kafka(trial, "kafka.tools.ConsoleProducer", "--topic", "orders", given="before\n")

    job = trial.directory / "import.yaml"
    *_, importer, fence = blocks("yaml")
    job.write_text(with_image(trial, importer))
    (trial.directory / "fence.yaml").write_text(with_image(trial, fence))
    meant = {"OLD_CHART": [str(SHOP)], "NEW_CHART": [str(switched(trial)), image, *own], "import.yaml": [str(job)]}
    for block in blocks("sh"):
        if "fence.yaml" in block:
            say(run(*shell(trial, block)))
            continue
        for line in block.splitlines():
            say(line)
            program, *words = shlex.split(line, comments=True)
            say(run(program, "-n", trial.namespace.name, *(it for word in words for it in meant.get(word, [word]))))

    require(len(trial.members("shop-grove-0")) == len(trial.pods("shop-grove")) > 1, "the other members did not join")
    require("orders" in trial.grove("ls", "/brokers/topics", pod="shop-grove-2"), "Grove lacks the topic")
    kafka(trial, "org.apache.kafka.tools.TopicCommand", "--create", "--topic", "later")
    kafka(trial, "kafka.tools.ConsoleProducer", "--topic", "orders", given="after\n")
    reader = "org.apache.kafka.tools.consumer.ConsoleConsumer"
    read = kafka(trial, reader, "--topic", "orders", "--partition=0", "--offset=earliest", "--max-messages=2")
    require(read.split() == ["before", "after"], f"Kafka gave back: {read}")
