"""Reads the commands of a page, and compares and rewrites the output that it shows.

A `console` block has commands and their output. The prompt names the machine, as in `grove-1$`. The commands of a block
with the prompt `grove-{1,2,3}$` run on one machine after the other. `...` stands for omitted lines. A command may end
with one of these comments:

    # exit code N        the command has to exit with this code instead of 0
    # repeat until ...   the command is repeated until its exit code and output are as shown
    # keeps running      the command runs until the end of the page; a later block without a prompt has more output

A command that begins with `export` also applies to the page's later commands on that machine.

A block such as `properties file=PATH` shows a file on the workstation. Of a page in docs/operate, only the blocks that
begin with a prompt are run.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from pathlib import Path

OMITTED = "..."
PROMPT = re.compile(r"(workstation|terminal-\d|(?:grove|zk)-(?:\d|\{\d(?:,\d)+\}))\$ (.*)")

# Patterns for output that differs from run to run, and is ignored: ids, numbers and times, and the leader. The digits
# in names such as m1 are compared.
IDS = r"\b[0-9a-f]{8,}((-[0-9a-f]{4}){3}-[0-9a-f]{12}|-dirty)?\b"
MASKS = (
    (IDS, "#"),
    (r"(?<![a-z\d])(?<!grove-)\d+([.,]\d+)*([-~]SNAPSHOT)?( ?([KM]i?B|ms|[smh])\b)?", "#"),
    (r"(?<=  )(leader|follower|voter)(?=  )", "role"),
    (r"\s+", " "),
)


class PageError(Exception):
    """A page is malformed, or differs from what really happens."""


@dataclass
class Step:
    """A command with the output that the page shows. Without a command, it is further output of a running command."""

    line: int
    prompt: str
    command: str
    output_line: int
    shown: list[str] = field(default_factory=list)
    is_file: bool = False

    @property
    def machines(self) -> list[str]:
        """The machines that the prompt names."""
        kind, _, numbers = self.prompt.partition("-")
        if kind in ("grove", "zk"):
            return [f"{kind}-{number}" for number in re.findall(r"\d", numbers)]
        return ["workstation"]

    @property
    def exit_code(self) -> int:
        """The exit code that the page promises."""
        comment = re.search(r"# exit code (\d+)$", self.command)
        return int(comment[1]) if comment else 0

    def matches(self, real: list[str], varies: str) -> bool:
        """Whether the page shows this output. `varies` is a pattern for text to ignore."""
        if self.is_file:
            return re.sub(IDS, "#", "\n".join(self.shown)) == re.sub(IDS, "#", "\n".join(real))
        return _masked(self.shown, varies) == _masked(excerpt(self.shown, real), varies)


def blocks(page: Path) -> Iterator[list[Step]]:
    """The steps of each code block."""
    text = page.read_text()
    for block in re.finditer(r"(?ms)^( *)```([^\n]*)\n(.*?)^ *```$", text):
        indent, kind, body = block.groups()
        first = text.count("\n", 0, block.start(3))
        if page.parent.name == "operate" and not PROMPT.match(body):
            continue
        if indent or not (kind == "console" or " file=" in kind):
            raise PageError(f"line {first}: this block would not be checked; use `console`, without indentation")
        if kind == "console":
            yield _steps(first, body.splitlines())
        else:
            path = kind.partition(" file=")[2]
            yield [Step(first, "workstation", f"cat {path}", first, body.splitlines(), is_file=True)]


def _steps(first: int, lines: list[str]) -> list[Step]:
    steps: list[Step] = []
    for index, line in enumerate(lines, first):
        if prompt := PROMPT.fullmatch(line):
            steps.append(Step(index + 1, prompt[1], prompt[2], index + 1))
        elif not steps:
            steps.append(Step(index + 1, "", "", index, [line]))
        elif steps[-1].command.endswith("\\"):
            steps[-1].command += "\n" + line
            steps[-1].output_line += 1
        else:
            steps[-1].shown.append(line)
    return steps


def _masked(lines: list[str], varies: str = "") -> list[str]:
    for pattern, mask in ((varies, ""), *MASKS):
        lines = [re.sub(pattern, mask, line) for line in lines]
    return [line.strip() for line in lines]


def excerpt(shown: list[str], real: list[str]) -> list[str]:
    """The real output, with `...` at the same positions as in the shown output."""
    if OMITTED not in shown:
        return real
    cut = shown.index(OMITTED)
    head, rest, real_rest = real[:cut], shown[cut + 1 :], real[cut:]
    if OMITTED not in rest:
        return [*head, OMITTED, *real_rest[max(0, len(real_rest) - len(rest)) :]]
    wanted = _masked(rest[: rest.index(OMITTED)])

    def similarity(start: int) -> float:
        return SequenceMatcher(None, "\n".join(wanted), "\n".join(_masked(real_rest[start:][: len(wanted)]))).ratio()

    start = max(range(len(real_rest)), key=similarity, default=0)
    return [*head, OMITTED, *excerpt(rest, real_rest[start:])]


def rewrite(page: Path, outputs: list[tuple[Step, list[str]]]) -> None:
    """Replaces the shown output of these steps, which are in the order of the page."""
    lines = page.read_text().split("\n")
    for step, output in reversed(outputs):
        lines[step.output_line : step.output_line + len(step.shown)] = output
    page.write_text("\n".join(lines))
