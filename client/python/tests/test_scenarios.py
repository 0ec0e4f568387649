from __future__ import annotations

import contextlib
import json
import os
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from conftest import Ensemble, new_ensemble
from grove import CreateParents, errors
from scenario import FEATURES, FOLDER, Player

FILES = sorted(FOLDER.glob("*.json"))
FILES = [file for file in FILES if not file.name.endswith(".schema.json")]
# Each one also runs below a root, except the last: the ensemble can lose only one member.
RUNS = [(file, "/a/root") for file in FILES[:-1]] + [(file, "/") for file in FILES]


def load(file: Path) -> Any:
    return json.loads(file.read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def members() -> Iterator[Ensemble]:
    """Own ones, of which a scenario kills the leader."""
    with new_ensemble() as ensemble:
        pids = [f"{member['id']}={member['pid']}" for member in ensemble.members]
        command = [sys.executable, str(Path(__file__).with_name("kill_leader.py")), ensemble.servers, *pids]
        os.environ["GROVE_KILL_LEADER"] = shlex.join(command)
        yield ensemble


@pytest.mark.parametrize(("file", "root"), RUNS, ids=[file.stem + root for file, root in RUNS])
async def test_scenario(members: Ensemble, file: Path, root: str) -> None:
    scenario = load(file)
    if not FEATURES.get(scenario.get("needs", ""), True):
        pytest.skip(f"this client has no {scenario['needs']}")
    async with members.client(root=root) as client:
        with contextlib.suppress(errors.NoNodeError):
            await client.delete_tree("/s")
        await client.create("/s", parents=CreateParents.PERSISTENT)
    await Player(members, root).play(scenario)
