"""Runs the table of mistakes that all libraries share; the README of `client/scenarios` defines it."""

import asyncio
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

import pytest

import grove
from conftest import LAUNCHER
from scenario import DIRECTORY

CASE_LIMIT = 25
DOCUMENTED = (grove.GroveError, ValueError, FileNotFoundError)


@pytest.fixture
def cases() -> Iterator[list[dict[str, Any]]]:
    command = [sys.executable, str(DIRECTORY / "mistakes.py"), LAUNCHER]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as servers:
        assert servers.stdout
        yield json.loads(servers.stdout.readline())


async def call(settings: dict[str, str], name: str, path: str) -> None:
    tls = grove.Tls(settings["ca"], settings.get("cert"), settings.get("key")) if "ca" in settings else None
    async with grove.Client(
        settings["servers"],
        request_timeout=5,
        tls=tls,
        user=settings.get("user"),
        password=settings.get("password", ""),
        token_file=settings.get("tokenFile"),
    ) as client:
        if name == "exists":
            assert await client.exists(path) is None
        elif name == "create":
            await client.create(path)
        elif name == "leader":
            assert await client.election(path).leader() is None
        else:
            await client.lock(path, timeout={"tryLock": 0, "timedLock": 5}[name]).acquire()


async def deviation(case: dict[str, Any]) -> str | None:
    """Describe the case's outcome if it is not the expected one."""
    try:
        async with asyncio.timeout(CASE_LIMIT):
            await call(case["settings"], case["call"], case["path"])
        is_expected, outcome = not case["error"], "no error"
    except Exception as error:
        matches = all(re.search(pattern, str(error), re.IGNORECASE) for pattern in case["error"])
        is_expected, outcome = case["error"] and matches and isinstance(error, DOCUMENTED), repr(error)
    return None if is_expected else f"{case['name']}, {case['call']}: {outcome}"


async def test_each_mistake_fails_with_its_cause(cases: list[dict[str, Any]]) -> None:
    outcomes = [await deviation(case) for case in cases if not case["waits"]]
    outcomes += await asyncio.gather(*(deviation(case) for case in cases if case["waits"]))
    deviations = [*filter(None, outcomes)]
    assert not deviations, "\n".join(deviations)
