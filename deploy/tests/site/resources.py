"""Samples the processes' resource usage, counts the files that rotate, and plots the samples."""

import contextlib
import shutil
from collections import defaultdict
from pathlib import Path

from matplotlib.figure import Figure

from applications import Applications
from ensemble import Ensemble
from hosts import HOSTS, VOTER_HOSTS
from run import LIGHT_JVM, Process, Run, replace
from trend import SAMPLES_MIN, TOLERANCES, growth

_MIB = 1 << 20
_ROTATION_SECONDS_MAX = 36
"""The longest allowed average interval between new files of one kind: 200 files in two hours. Scheduled backups meet it
only when those of several members are counted together.
"""
_LONG_LIVED = {"host1", "backup", "java", "python", "typescript", "go"}


def _size(directory: Path) -> int:
    total = 0
    for file in directory.rglob("*"):
        with contextlib.suppress(FileNotFoundError):
            total += file.stat().st_size
    return total


class Resources:
    """Records resource usage over time, separately for each process, so that restarts do not hide a leak."""

    def __init__(self, run: Run, ensemble: Ensemble, applications: Applications, backups: Path) -> None:
        """Start counting files."""
        self._run, self._ensemble, self._applications, self._backups = run, ensemble, applications, backups
        self._began = run.elapsed()
        self._series: dict[tuple[str, str, int], list[tuple[float, float]]] = defaultdict(list)
        self._files: dict[str, set[Path]] = defaultdict(set)
        run.repeat("the count of files", 5, self._count_files)

    def _count_files(self) -> None:
        data = self._ensemble.data(VOTER_HOSTS[0])
        kinds = {
            "log files": data.glob("raft/*/current/log_inprogress_*"),
            "snapshots": data.glob("raft/*/sm/snapshot.*[0-9]"),
            "history files": data.glob("history/*"),
            "audit files": data.glob("audit/audit-*"),
            "scheduled backups": (file for host in HOSTS for file in self._ensemble.backups(host).glob("*.grove")),
            "continuous full backups": self._backups.glob("*/*.grove"),
        }
        for kind, files in kinds.items():
            with contextlib.suppress(FileNotFoundError):
                self._files[kind].update(files)

    def _heap(self, name: str, process: Process) -> float:
        """Return the live heap. The first and the latest histogram stay in the logs, to explain a leak."""
        histogram = self._run.call(
            ["jcmd", *(f"-J{flag}" for flag in LIGHT_JVM), str(process.pid), "GC.class_histogram"]
        )
        first = self._run.log(f"{name}-{process.pid}-first-heap")
        replace(self._run.log(f"{name}-{process.pid}-last-heap") if first.exists() else first, histogram)
        return int(histogram.split()[-1]) / _MIB

    def _sample(self, name: str, process: Process, others: dict[str, float]) -> None:
        directory = Path(f"/proc/{process.pid}")
        status = dict(line.split(":", 1) for line in (directory / "status").read_text().splitlines())
        values = {
            "resident memory, MiB": int(status["VmRSS"].split()[0]) / 1024,
            "threads": int(status["Threads"]),
            "file descriptors": len(list((directory / "fd").iterdir())),
            **others,
        }
        if "heap, MiB" not in values:
            values["heap, MiB"] = self._heap(name, process)
        for resource, value in values.items():
            self._series[resource, name, process.pid].append((self._run.elapsed() / 60, value))

    def sample(self, backup: Process) -> None:
        """Measure each member, the continuous backup, and the applications that use Grove's libraries."""
        for host, member in self._ensemble.members.items():
            disk = shutil.disk_usage(self._ensemble.data(host)).used + _size(self._ensemble.backups(host))
            others = {"disk, MiB": disk / _MIB, "metric series": len(self._ensemble.metrics(host))}
            self._sample(f"host{host.number}", member.process, others)
        self._sample("backup", backup, {"disk, MiB": _size(self._backups) / _MIB})
        for name, application in self._applications.running.items():
            if application.heap_bytes is not None:
                self._sample(name, application.process, {"heap, MiB": application.heap_bytes / _MIB})

    def check(self) -> None:
        """Report resources that grow, and files that do not rotate."""
        judged = {key: samples for key, samples in self._series.items() if len(samples) >= SAMPLES_MIN}
        if missing := _LONG_LIVED - {name for _, name, _ in judged}:
            self._run.violation(f"too few samples for a trend, which needs about half an hour: {sorted(missing)}")
        for (resource, name, _), samples in judged.items():
            if problem := growth(resource, [value for _, value in samples]):
                self._run.violation(f"{name}: {problem}")
        self._run.say("rotated: " + ", ".join(f"{len(files)} {kind}" for kind, files in self._files.items()))
        for kind, files in self._files.items():
            if len(files) < (self._run.elapsed() - self._began) // _ROTATION_SECONDS_MAX:
                self._run.violation(f"only {len(files)} {kind} were written")

    def plot(self, file: Path) -> None:
        """Draw one chart for each resource. A line ends when its process does."""
        names = list(dict.fromkeys(name for _, name, _ in self._series))
        figure = Figure(figsize=(11, 8), layout="constrained")
        charts = dict(zip(TOLERANCES, figure.subplots(3, 2, sharex=True).flat, strict=True))
        lines = {}
        for (resource, name, _), samples in self._series.items():
            lines[name] = charts[resource].plot(*zip(*samples, strict=True), ".-", color=f"C{names.index(name)}")[0]
        for resource, chart in charts.items():
            chart.set(title=resource, ylim=(0, 1.1 * chart.get_ylim()[1]))
        figure.supxlabel("minutes")
        figure.legend(lines.values(), lines.keys(), loc="outside right center")
        figure.savefig(file)
