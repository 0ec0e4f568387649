"""Runs Prometheus with the shipped alerts, sped up sixty times, and checks that alerts fire only during incidents."""

import contextlib
import json
import re
import threading
import time
import urllib.parse
import urllib.request
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ensemble import ADMIN_PASSWORD, ADMIN_PORT
from hosts import HOSTS
from run import REPOSITORY, Run, replace

BACKUP_METRICS = "127.0.0.1:9291"

_ADDRESS = "127.0.0.1:9090"
_SPEED = 60
_SCRAPE_SECONDS = 2
_SHORTEST_SECONDS = 5 * _SCRAPE_SECONDS
_RESOLVE_SECONDS = 30
_UNIT_SECONDS = {"m": 60, "h": 3600, "d": 86_400}
_SUBJECTS = {
    "GroveCertificateEnds": "instance",
    "GroveDiskFillsUp": "instance",
    "GroveTenantNearLimit": "tenant",
    "GroveTenantThrottled": "tenant",
}
"""For these alerts, the label that must also match the incident."""


def accelerate(rules: str) -> str:
    """Shorten the rules' waiting times, ranges, forecasts and limits on a follower's silence. Other thresholds stay."""

    def shorter(match: re.Match[str]) -> str:
        return f"{match[1]}{max(_SHORTEST_SECONDS, int(match[2]) * _UNIT_SECONDS[match[3]] // _SPEED)}s"

    def divided(match: re.Match[str]) -> str:
        return f"{match[1]}{int(match[2]) // _SPEED}"

    rules = re.sub(r"(for: |\[|offset )(\d+)([mhd])\b", shorter, rules)
    rules = re.sub(r"(grove_raft_follower_silence_seconds\)? > )(\d+)", divided, rules)
    return re.sub(r"(predict_linear\(.*?\], )(\d+)", divided, rules)


def memories(rules: str) -> dict[str, int]:
    """Return the lookback window of each accelerated alert, in seconds."""
    found = re.findall(r"- alert: (\w+)(.*?)labels:", rules, re.DOTALL)
    return {name: max(map(int, re.findall(r"\[(\d+)s\]", text)), default=0) for name, text in found}


def title(labels: Mapping[str, str]) -> str:
    """Return an alert's name, with its host or tenant if that matters: "GroveTenantThrottled for shipping"."""
    name = labels["alertname"]
    return f"{name} for {labels[_SUBJECTS[name]].split(':')[0]}" if name in _SUBJECTS else name


class Alerts:
    """Watches which Prometheus alerts fire. Methods identify an alert by its `title`. Thread-safe."""

    def __init__(self, run: Run, program: Path, ca: Path) -> None:
        """Start Prometheus, and watch it."""
        self.fired: Counter[str] = Counter()
        self.elections: list[float] = []
        """The times at which a new Raft term was seen, on the monotonic clock."""
        self._run = run
        self._guard = threading.Lock()
        self._causes: Counter[str] = Counter()
        self._tolerated_until: dict[str, float] = {}
        self._firing: set[str] = set()
        self._term = ""
        rules = accelerate((REPOSITORY / "deploy/monitoring/alerts.yaml").read_text())
        self._memories = memories(rules)
        replace(run.directory / "alerts.yaml", rules)
        members = {
            "job_name": "grove",
            "scheme": "https",
            "tls_config": {"ca_file": str(ca)},
            "basic_auth": {"username": "prometheus", "password": ADMIN_PASSWORD},
            "static_configs": [{"targets": [f"{host.name}:{ADMIN_PORT}" for host in HOSTS]}],
        }
        backup = {"job_name": "continuous-backup", "static_configs": [{"targets": [BACKUP_METRICS]}]}
        intervals = dict.fromkeys(("scrape_interval", "evaluation_interval"), f"{_SCRAPE_SECONDS}s")
        settings = {"global": intervals, "rule_files": ["alerts.yaml"], "scrape_configs": [members, backup]}
        replace(run.directory / "prometheus.yml", json.dumps(settings))
        options = ["--config.file=prometheus.yml", "--storage.tsdb.path=metrics", f"--web.listen-address={_ADDRESS}"]
        run.start("prometheus", [program, *options])
        run.wait("Prometheus scrapes", self._has_started)
        run.repeat("the watch on alerts", 1, self._look)

    def _query(self, query: str) -> list[dict[str, Any]]:
        url = f"http://{_ADDRESS}/api/v1/query?{urllib.parse.urlencode({'query': query})}"
        with urllib.request.urlopen(url, timeout=60) as response:
            return list(json.load(response)["data"]["result"])

    def _has_started(self) -> bool:
        try:
            return bool(self._query("grove_raft_term"))
        except OSError:
            return False

    def _look(self) -> None:
        now = time.monotonic()
        for result in self._query("max(grove_raft_term)"):
            if result["value"][1] != self._term:
                self._term = result["value"][1]
                self.elections.append(now)
        firing = {title(found["metric"]): found["metric"] for found in self._query('ALERTS{alertstate="firing"}')}
        with self._guard:
            self.fired.update(firing.keys() - self._firing)
            self._firing = set(firing)
            for name, labels in firing.items():
                if not self._causes[name] and now > self._tolerated_until.get(name, 0):
                    self._run.violation(f"an alert fires without a cause: {labels}")

    def _memory(self, name: str) -> int:
        return self._memories[name.split()[0]]

    @contextlib.contextmanager
    def causing(self, *names: str) -> Iterator[None]:
        """Tolerate these alerts during an incident, and afterwards for the time window of their queries."""
        with self._guard:
            self._causes.update(names)
        yield
        with self._guard:
            self._causes.subtract(names)
            for name in names:
                self._tolerated_until[name] = time.monotonic() + self._memory(name) + _RESOLVE_SECONDS

    def expect(self, name: str, seconds: float = 120) -> None:
        """Wait for an alert that an incident has to fire."""
        if self._run.becomes(lambda: name in self._firing, seconds):
            self._run.say(f"    {name} fires")
        else:
            self._run.violation(f"{name} has not fired within {seconds} s")

    def are_quiet(self) -> bool:
        """Return whether the only firing alerts are those with a lookback window of minutes."""
        return all(self._memory(name) > _SPEED for name in self._firing)
