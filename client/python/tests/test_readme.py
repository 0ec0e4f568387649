from __future__ import annotations

import re
import subprocess
import sys
import textwrap
from pathlib import Path

from conftest import TEST_LIMIT, Ensemble

SERVERS = "127.0.0.1:4101,127.0.0.1:4201,127.0.0.1:4301"


def test_the_examples_run(ensemble: Ensemble) -> None:
    """The fragments run one after the other, in place of the lock of the first program."""
    readme = (Path(__file__).parents[1] / "README.md").read_text().replace(SERVERS, ensemble.servers)
    first, *others = re.findall(r"```python\n(.*?)```", readme, re.DOTALL)
    fragments = textwrap.indent("".join(block for block in others if "await" in block), " " * 8)
    body = re.compile(r"^ {8}.*\n(?: {8}.*\n)*", re.MULTILINE)
    blocking = [block for block in others if "grove.sync" in block]
    program = "\n".join([first, body.sub(lambda _: fragments, first), *blocking])
    ran = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=TEST_LIMIT)
    assert ran.returncode == 0, ran.stderr
    assert "ChangeType.CREATED /app/b" in ran.stdout
