"""One run's directory, processes, background tasks and violations."""

import os
import subprocess
import threading
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

Command = Sequence[str | Path]
Process = subprocess.Popen[bytes]

REPOSITORY = Path(__file__).resolve().parents[3]
LIGHT_JVM = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")


class AbortError(Exception):
    """The run cannot continue."""


class Run:
    """Thread-safe. Processes need no cleanup, because they end with the PID namespace."""

    def __init__(self, directory: Path) -> None:
        """Keep all files in this directory."""
        self.directory = directory
        self.violations: dict[str, None] = {}
        self.ended = threading.Event()
        self._began = time.monotonic()
        (directory / "logs").mkdir()

    def elapsed(self) -> float:
        """Return the seconds since the start."""
        return time.monotonic() - self._began

    def say(self, text: str) -> None:
        """Print one timestamped progress line."""
        os.write(1, f"{self.elapsed():7.1f} s  {text}\n".encode())

    def violation(self, text: str) -> None:
        """Record a violation once. The run continues, and fails at its end."""
        if text not in self.violations:
            self.violations[text] = None
            self.say(f"VIOLATION: {text}")

    def log(self, name: str) -> Path:
        """Return the log file of a process."""
        return self.directory / "logs" / f"{name}.log"

    def start(
        self, name: str, command: Command, environment: Mapping[str, str] | None = None, *, is_piped: bool = False
    ) -> Process:
        """Start a process. Its output goes to its log, except for standard output if that is piped."""
        with self.log(name).open("ab") as log:
            return subprocess.Popen(
                command,
                env={**os.environ, **(environment or {})},
                cwd=self.directory,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE if is_piped else log,
                stderr=log,
            )

    def attempt(
        self, command: Command, environment: Mapping[str, str] | None = None, text: str = ""
    ) -> subprocess.CompletedProcess[str]:
        """Run a command to its end, with this text as its input."""
        return subprocess.run(
            command,
            env={**os.environ, **(environment or {})},
            cwd=self.directory,
            input=text,
            capture_output=True,
            text=True,
            timeout=300,
        )

    def call(self, command: Command, environment: Mapping[str, str] | None = None, text: str = "") -> str:
        """Return the output of a command that has to succeed."""
        result = self.attempt(command, environment, text)
        if result.returncode != 0:
            raise AbortError(f"{' '.join(map(str, command))}: {result.stdout}{result.stderr}")
        return result.stdout

    def becomes(self, condition: Callable[[], object], seconds: float) -> bool:
        """Return whether the condition holds within this time."""
        limit = time.monotonic() + seconds
        while not condition():
            if time.monotonic() > limit or self.ended.wait(0.5):
                return False
        return True

    def wait(self, what: str, condition: Callable[[], object], seconds: float = 180) -> None:
        """Abort the run unless the condition holds within this time."""
        if not self.becomes(condition, seconds):
            raise AbortError(f"not within {seconds} s: {what}")

    def background(self, name: str, task: Callable[[], object]) -> None:
        """Run a task on its own thread. An exception is a violation."""

        def guarded() -> None:
            try:
                task()
            except Exception as problem:
                if not self.ended.is_set():
                    self.violation(f"{name} has stopped: {problem!r}")

        threading.Thread(target=guarded, name=name, daemon=True).start()

    def repeat(self, name: str, seconds: float, task: Callable[[], object]) -> None:
        """Run a task repeatedly, with a pause of `seconds`."""

        def loop() -> None:
            while not self.ended.wait(seconds):
                task()

        self.background(name, loop)


def replace(file: Path, content: str) -> None:
    """Write a file atomically, because other processes read it at any time."""
    temporary = file.with_name(f"{file.name}.{threading.get_ident()}")
    temporary.write_text(content)
    temporary.replace(file)


def properties(settings: Mapping[str, object]) -> str:
    """Return the text of a properties file."""
    return "".join(f"{key}={value}\n" for key, value in settings.items())
