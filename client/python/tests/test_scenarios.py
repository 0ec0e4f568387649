import contextlib
import json
import os
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from conftest import SESSION_TIMEOUT, Ensemble, new_ensemble
from grove import Client, CreateParents, errors
from scenario import DIRECTORY, FEATURES, Link, Player

FILES = sorted(DIRECTORY.glob("*.json"))
FILES = [file for file in FILES if not file.name.endswith(".schema.json")]
# Each scenario also runs below a root, except the last: the ensemble can lose only one member.
RUNS = [(file, "/a/root") for file in FILES[:-1]] + [(file, "/") for file in FILES]
FAULTS = sorted(DIRECTORY.glob("faults/*.json"))
if ONLY := os.environ.get("GROVE_SCENARIO"):
    RUNS, FAULTS = [run for run in RUNS if run[0].stem == ONLY], [file for file in FAULTS if file.stem == ONLY]
    assert RUNS or FAULTS, f"there is no scenario {ONLY}"
RECONNECTS: dict[str, Any] = json.loads(subprocess.check_output([sys.executable, DIRECTORY / "reconnects.py"]))


def load(file: Path) -> Any:
    return json.loads(file.read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def members() -> Iterator[Ensemble]:
    """A dedicated ensemble, because one scenario kills the leader."""
    with new_ensemble() as ensemble:
        pids = [f"{member['id']}={member['pid']}" for member in ensemble.members]
        command = [sys.executable, str(Path(__file__).with_name("kill_leader.py")), ensemble.servers, *pids]
        os.environ["GROVE_KILL_LEADER"] = shlex.join(command)
        yield ensemble


@pytest.mark.parametrize(("file", "root"), RUNS, ids=[file.stem + root for file, root in RUNS])
async def test_scenario(members: Ensemble, file: Path, root: str) -> None:
    await play(load(file), members.servers, root)


@pytest.fixture(scope="module")
def link() -> Iterator[Link]:
    with Link() as started:
        yield started


@pytest.mark.parametrize("file", FAULTS, ids=[file.stem for file in FAULTS])
async def test_fault_scenario(link: Link, file: Path) -> None:
    await link.apply({"mend": True})
    await play(load(file), link.addresses["direct"], "/", link)


@pytest.mark.parametrize("name", RECONNECTS)
async def test_scenario_with_reconnects(link: Link, name: str) -> None:
    await link.apply({"mend": True})
    await play(RECONNECTS[name], link.addresses["direct"], "/", link)


async def play(scenario: dict[str, Any], servers: str, root: str, link: Link | None = None) -> None:
    if "needs" in scenario and not FEATURES[scenario["needs"]]:
        pytest.skip(f"this client has no {scenario['needs']}")
    async with Client(servers, root=root, session_timeout=SESSION_TIMEOUT, learn_members=not link) as client:
        with contextlib.suppress(errors.NoNodeError):
            await client.delete_tree("/s")
        await client.create("/s", parents=CreateParents.PERSISTENT)
    await Player(servers, root, link).play(scenario)
