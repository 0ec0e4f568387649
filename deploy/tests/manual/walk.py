"""Follows the pages in order, as a reader would, on the machines that `run` has started."""

import argparse
import contextlib
import difflib
import os
import re
import select
import signal
import subprocess
import sys
import time
from itertools import groupby
from pathlib import Path

from pages import PageError, Step, blocks, excerpt, rewrite

HERE = Path(__file__).resolve().parent
DOCS = HERE.parents[2] / "docs"
SETUP = DOCS / "start/secure-ensemble.md"
# replace-a-member comes last, because the other pages name the members of the tutorial. replace-a-lost-ca-key switches
# from the company's CA back to a CA that can sign, and restore-a-backup switches back to the tutorial's addresses.
TASKS = """add-a-team find-a-lock-holder find-a-busy-client undo-a-change reset-an-acl renew-certificates change-the-ca
    use-your-own-ca replace-a-lost-ca-key back-up upgrade-the-members move-to-new-addresses restore-a-backup
    recover-from-a-lost-majority replace-a-member"""
PAGES = [
    DOCS / "start/first-steps.md",
    SETUP,
    DOCS / "operate/backup.md",
    *(DOCS / f"tasks/{name}.md" for name in TASKS.split()),
]
# These pages need ZooKeeper and empty members instead of tutorial 2. The move must also work after going back.
ZOOKEEPER_TASKS = "move-to-other-hosts go-back-to-zookeeper move-to-other-hosts"
ZOOKEEPER_PAGES = [DOCS / f"tasks/{name}.md" for name in ZOOKEEPER_TASKS.split()]

# Placeholders in commands, each with the pattern that extracts its value from the latest matching output.
PLACEHOLDERS = {
    "PID": r"pid (\d+) .*\(lead",
    "SESSION": r" holds +\d+ +(\d+) ",
    "ZXID": r"^\S+ +(\d+) .*  - /",
}
# For each page, a pattern for output that is ignored because the member that it names may vary.
VARIES = {
    "first-steps": r"\(lead\w+\)|\bm\d",
    "renew-certificates": r"subject=CN=m\d",
    "back-up": r"^member +m\d",
    "move-to-other-hosts": r"(?<=Mode: )\w+|0x\w+",
    "go-back-to-zookeeper": r"(?<=Mode: )\w+",
}
# Matches progress messages, which are ignored because commands print them only when they are slow.
PROGRESS = re.compile(r"[Ww]aiting for |replaying the history|grove: warning: (cannot connect, still|connected after)")

TIMEOUT_SECONDS = 120
# A shorter timeout for expected output when pages are being rewritten, because their old output may never match.
REWRITE_WAIT_SECONDS = 30


class Process:
    """A command with its own process group, whose standard output and error are read together."""

    def __init__(self, *command: str) -> None:
        self._process = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True
        )
        self.output = b""

    @property
    def lines(self) -> list[str]:
        """The complete lines that were read."""
        return [line.rstrip() for line in self.output.decode().split("\n")[:-1] if not PROGRESS.match(line)]

    def read(self, deadline: float) -> bool:
        """Waits for more output. Returns false at the end of the output, and at the deadline."""
        pipe = self._process.stdout
        assert pipe is not None
        if not select.select([pipe], [], [], max(0, deadline - time.monotonic()))[0]:
            return False
        chunk = os.read(pipe.fileno(), 65536)
        self.output += chunk
        return bool(chunk)

    def finish(self) -> int:
        """Reads all output, and returns the exit code."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while self.read(deadline):
            pass
        if time.monotonic() >= deadline:
            raise PageError(f"{self._process.args!r} hangs after this output:\n{self.output.decode()}")
        if self.output and not self.output.endswith(b"\n"):
            self.output += b"\n"
        return self._process.wait()

    def interrupt(self) -> None:
        """Presses Ctrl-C, and waits until the command has exited."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGINT)
        self.finish()


def run_script(script: Path) -> Process:
    """Runs a script that has to succeed."""
    process = Process(str(script))
    if process.finish() != 0:
        raise PageError(f"{script} failed:\n{process.output.decode()}")
    return process


class Reader:
    """Follows one page."""

    def __init__(self, page: Path, rewrites: bool) -> None:
        self._page = page
        self._rewrites = rewrites
        self._running: list[Process] = []
        self._values: dict[str, str] = {}
        self._exports: dict[str, str] = {}

    def follow(self) -> None:
        """Sets up the situation that the page begins with, and runs all of its steps."""
        situation = HERE / "situations" / self._page.stem
        clients = [run_script(situation)] if situation.exists() else []
        outputs: dict[int, tuple[Step, list[str]]] = {}
        for block in list(blocks(self._page)):
            for _, group in groupby(block, lambda step: step.prompt):
                steps = list(group)
                for machine in steps[0].machines:
                    for step in steps:
                        outputs.setdefault(step.line, (step, self._run(step, machine)))
        if not outputs:
            raise PageError("the page has no commands")
        for process in [*reversed(self._running), *clients]:
            process.interrupt()
        if self._rewrites:
            rewrite(self._page, list(outputs.values()))
        if self._page.parent.name == "tasks" and self._page not in ZOOKEEPER_PAGES:
            run_script(HERE / "settled")
        if (cleanup := HERE / "cleanups" / self._page.stem).exists():
            print(run_script(cleanup).output.decode(), end="")

    def _run(self, step: Step, machine: str) -> list[str]:
        command = re.sub(r"\b[A-Z]+\b", lambda word: self._values.get(word[0], word[0]), step.command)
        print(f"{machine}$ {command}" if command else "(more output)", flush=True)
        script = self._exports.get(machine, "") + command
        if command.startswith("export "):
            self._exports[machine] = script + "\n"
        deadline = time.monotonic() + TIMEOUT_SECONDS
        if not command or command.endswith("# keeps running"):
            if command:
                self._running.append(Process("on", machine, script))
            code, real = 0, self._await_output(step)
        else:
            while True:
                process = Process("on", machine, script)
                code, real = process.finish(), process.lines
                is_as_shown = code == step.exit_code and (self._rewrites or self._matches(step, real))
                if is_as_shown or "# repeat until " not in command or time.monotonic() > deadline:
                    break
        if code != step.exit_code:
            raise PageError("\n".join([f"line {step.line}: exit code {code} instead of {step.exit_code}", *real]))
        if not self._rewrites and not self._matches(step, real):
            difference = difflib.unified_diff(step.shown, excerpt(step.shown, real), "shown", "real", lineterm="")
            raise PageError("\n".join([f"line {step.line}: the output differs", *difference]))
        for word, pattern in PLACEHOLDERS.items():
            if value := re.search(pattern, "\n".join(real), re.MULTILINE):
                self._values[word] = value[1]
        return excerpt(step.shown, real)

    def _await_output(self, step: Step) -> list[str]:
        deadline = time.monotonic() + (REWRITE_WAIT_SECONDS if self._rewrites else TIMEOUT_SECONDS)
        if not self._running:
            raise PageError(f"line {step.line}: the block does not begin with a prompt")
        process = self._running[-1]
        while not self._matches(step, process.lines) and process.read(deadline):
            pass
        lines, process.output = process.lines, process.output.rpartition(b"\n")[2]
        return lines

    def _matches(self, step: Step, real: list[str]) -> bool:
        return step.matches(real, VARIES.get(self._page.stem, ""))


def main() -> int:
    """Returns 1 at the first page that is wrong, because later pages depend on it."""
    parser = argparse.ArgumentParser(prog="deploy/tests/manual/run")
    parser.add_argument("--rewrite", action="store_true")
    parser.add_argument("--zookeeper", action="store_true")
    parser.add_argument("names", nargs="*", metavar="PAGE")
    arguments = parser.parse_args()
    if unlisted := set(DOCS.glob("tasks/**/*.md")) - {*PAGES, *ZOOKEEPER_PAGES}:
        parser.error(f"add these pages to TASKS in walk.py: {', '.join(page.stem for page in unlisted)}")
    pages = ZOOKEEPER_PAGES if arguments.zookeeper else PAGES
    known = {page.stem for page in pages}
    names = set(arguments.names) or known
    if names - known:
        parser.error(f"unknown pages: {', '.join(names - known)}")
    if names != {"first-steps"}:
        names.add(SETUP.stem)
    for page in (page for page in pages if page.stem in names):
        title, began = page.relative_to(DOCS.parent), time.monotonic()
        try:
            Reader(page, arguments.rewrite).follow()
        except PageError as error:
            print(f"FAILED: {title}: {error}")
            return 1
        print(f"passed: {title} in {time.monotonic() - began:.0f} s\n", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
