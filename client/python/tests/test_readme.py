import re
import subprocess
import sys
import textwrap
from pathlib import Path

from conftest import TEST_LIMIT, Ensemble
from grove.testing import Member

SERVERS = "127.0.0.1:4101,127.0.0.1:4201,127.0.0.1:4301"
FIRST, *OTHERS = re.findall(r"```python\n(.*?)```", (Path(__file__).parents[1] / "README.md").read_text(), re.DOTALL)


def kind(block: str) -> str:
    """Classify a README example as test, program, tls or fragment. Each kind has a test that runs it."""
    if block.startswith("def test_"):
        return "test"
    return "program" if block.startswith("import") else "tls" if "tls=" in block else "fragment"


def examples(wanted: str) -> str:
    return "".join(block for block in OTHERS if kind(block) == wanted)


def run(*arguments: str, directory: Path | None = None) -> str:
    ran = subprocess.run(
        [sys.executable, *arguments], capture_output=True, text=True, timeout=TEST_LIMIT, cwd=directory
    )
    assert ran.returncode == 0, ran.stdout + ran.stderr
    return ran.stdout


def test_the_programs_and_fragments_run(grove_member: Member) -> None:
    """The README's code fragments run in sequence, in place of the lock block of its first example."""
    body = re.compile(r"^ {8}.*\n(?: {8}.*\n)*", re.MULTILINE)
    fragments = body.sub(lambda _: textwrap.indent(examples("fragment"), " " * 8), FIRST)
    program = "\n".join([FIRST, fragments, examples("program")])
    assert "ChangeType.CREATED /app/b" in run("-c", program.replace(SERVERS, grove_member.servers))


def test_the_examples_with_certificates_run(secure: Ensemble) -> None:
    run("-c", "import grove\n" + examples("tls"), directory=secure.directory / "certs")


def test_the_example_of_a_test_passes(tmp_path: Path) -> None:
    (tmp_path / "test_example.py").write_text(examples("test"))
    assert "1 passed" in run("-m", "pytest", directory=tmp_path)
