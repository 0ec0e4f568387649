"""Plays the scenarios of `client/scenarios`, whose README defines each step."""

from __future__ import annotations

import asyncio
import base64
import os
from collections.abc import AsyncGenerator, Awaitable, Callable
from pathlib import Path
from typing import Any

from google.protobuf import json_format

import grove
from conftest import Ensemble
from grove._timeout import timeout
from grove.v1 import common_pb2, session_pb2, watch_pb2

FOLDER = Path(__file__).parents[2] / "scenarios"
FEATURES = {"oneShotWatches": False}
STEP_LIMIT = 60
AT_A_TIME = 8


class Variables:
    """The values of variables, which the first comparison gives them."""

    def __init__(self) -> None:
        self._values: dict[str, Any] = {}

    def set(self, name: str, value: str) -> None:
        self._values[name] = value

    def fill(self, template: Any) -> Any:
        """Return an action with the values in place of the variables."""
        if isinstance(template, dict):
            if template.keys() == {"repeat", "times"}:
                return template["repeat"] * template["times"]
            return {key: self.fill(value) for key, value in template.items()}
        if isinstance(template, list):
            return [self.fill(value) for value in template]
        return self._values[template] if _is_variable(template) else template

    def compare(self, expected: Any, actual: Any, where: str) -> None:
        if _is_variable(expected):
            expected = self._values.setdefault(expected, actual)
        if isinstance(expected, dict):
            assert isinstance(actual, dict), f"{where} is {actual!r}"
            for key, value in expected.items():
                self.compare(value, actual.get(key), f"{where}.{key}")
        elif isinstance(expected, list):
            assert isinstance(actual, list), f"{where} is {actual!r}"
            assert len(expected) == len(actual), f"{where} has {len(actual)} elements: {actual!r}"
            for index, value in enumerate(expected):
                self.compare(value, actual[index], f"{where}[{index}]")
        else:
            assert type(expected) is type(actual), f"{where} is {actual!r}, not {expected!r}"
            assert expected == actual, f"{where} is {actual!r}, not {expected!r}"


def _is_variable(value: Any) -> bool:
    return isinstance(value, str) and value.startswith("$")


def _json(message: Any) -> dict[str, Any]:
    return json_format.MessageToDict(message, always_print_fields_with_no_presence=True)


def _event(change: grove.Change) -> dict[str, Any]:
    event = watch_pb2.WatchEvent(type=change.type.value, path=change.path, zxid=change.zxid)
    if change.stat:
        fields = {name: getattr(change.stat, name) for name in grove.Stat.__slots__}
        event.node.CopyFrom(watch_pb2.EventNode(data=change.data, stat=common_pb2.Stat(**fields)))
    return _json(event)


def _bytes(text: str) -> bytes:
    return base64.b64decode(text)


def _text(data: bytes | None) -> str | None:
    return None if data is None else base64.b64encode(data).decode()


class Player:
    """Plays one scenario."""

    def __init__(self, ensemble: Ensemble, root: str) -> None:
        self._root = root
        self._ensemble = ensemble
        self._clients: dict[str, grove.Client] = {}
        self._watches: dict[str, grove.Watch] = {}
        self._locks: dict[str, grove.Lock] = {}
        self._caches: dict[str, grove.Cache] = {}
        self._followers: dict[str, AsyncGenerator[bytes | None, None]] = {}
        self._leaders: dict[str, bytes | None] = {}
        self._begun: dict[str, asyncio.Task[None]] = {}
        self._variables = Variables()

    async def play(self, scenario: dict[str, Any]) -> None:
        try:
            for number, step in enumerate(scenario["steps"], 1):
                try:
                    async with timeout(STEP_LIMIT):
                        await self._take(step)
                except Exception as problem:
                    raise AssertionError(f"step {number}, {str(step)[:300]}: {problem!r}") from problem
        finally:
            for follower in self._followers.values():
                await follower.aclose()
            await asyncio.gather(*(client.close() for client in self._clients.values()))

    async def _take(self, step: dict[str, Any]) -> None:
        if "end" in step:
            await self._begun.pop(step["end"])
            return
        name = step["client"]
        if name not in self._clients:
            credential = step.get("open", {})
            self._clients[name] = await self._ensemble.client(name=name, root=self._root, **credential).open()
            self._variables.set(f"$session.{name}", str(self._clients[name].session_id))
        outcome = self._outcome(self._clients[name], step)
        if "begin" in step:
            self._begun[step["begin"]] = asyncio.create_task(outcome, name="begun")
            await asyncio.sleep(0)  # It has made its request when the next step begins.
        else:
            await outcome

    async def _outcome(self, client: grove.Client, step: dict[str, Any]) -> None:
        outcome: dict[str, Any] = {"error": None}
        try:
            outcome["result"] = await self._act(client, step)
        except TimeoutError:
            outcome["error"] = "TIMEOUT"
        except grove.GroveError as problem:
            outcome["error"] = problem.reason
            outcome["failedOperation"] = int(problem.metadata.get("failed_operation", -1))
            outcome["message"] = str(problem)
        expected = {key: step[key] for key in ("result", "failedOperation") if key in step}
        self._variables.compare({"error": step.get("error"), **expected}, outcome, "the outcome")

    async def _act(self, client: grove.Client, step: dict[str, Any]) -> Any:
        if "request" in step:
            return await self._requests(client, self._variables.fill(step["request"]), step)
        if "events" in step:
            return [_event(await self._watches[step["events"]].next()) for _ in step["result"]]
        if "leads" in step:
            return await self._leads(step["leads"], step["result"])
        if "cached" in step:
            return await self._cached(step["cached"], step["result"])
        action = next(name for name in _ACTIONS if name in step)
        return await _ACTIONS[action](self, client, self._variables.fill(step[action]))

    async def _requests(self, client: grove.Client, request: dict[str, Any], step: dict[str, Any]) -> Any:
        message = json_format.ParseDict(request, session_pb2.Request())

        async def several(times: int) -> session_pb2.Response:
            return (await asyncio.gather(*(client.request(message) for _ in range(times))))[-1]

        if "duringKill" in step:
            kill = await asyncio.create_subprocess_shell(os.environ["GROVE_KILL_LEADER"])
            ended = asyncio.create_task(kill.wait())
            times = AT_A_TIME
            while not ended.done():
                await several(AT_A_TIME)
                times += AT_A_TIME
            assert ended.result() == 0, "the leader was not killed"
            answer = await several(AT_A_TIME)
            self._variables.set(step["duringKill"], str(times))
        else:
            answer = await several(step.get("times", 1))
        return _json(answer)[next(iter(request))]

    async def _open(self, client: grove.Client, _: Any) -> None:
        assert client.is_connected

    async def _close(self, client: grove.Client, _: Any) -> None:
        await client.close()

    async def _watch(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        name = arguments.pop("as")
        request = json_format.ParseDict(arguments, watch_pb2.AddWatchRequest())
        self._watches[name] = client.watch(
            request.path,
            recursive=request.mode == watch_pb2.WATCH_MODE_PERSISTENT_RECURSIVE,
            types=[grove.ChangeType(value) for value in request.filter.types],
            with_data=request.filter.with_data,
        )
        await self._watches[name].__aenter__()

    async def _lock(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, str]:
        milliseconds = arguments.get("timeoutMs")
        path, limit = arguments["path"], milliseconds and milliseconds / 1000
        if "permits" in arguments:
            lock = client.semaphore(path, arguments["permits"], timeout=limit)
        else:
            sides = {None: client.lock, "read": client.read_lock, "write": client.write_lock}
            lock = sides[arguments.get("side")](path, timeout=limit)
        return await self._hold(arguments["as"], lock)

    async def _elect(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, str]:
        return await self._hold(arguments["as"], client.election(arguments["path"], _bytes(arguments["name"])))

    async def _hold(self, name: str, lock: grove.Lock) -> dict[str, str]:
        held = await lock.__aenter__()
        self._locks[name] = lock
        return {"znode": str(held.znode), "fencingToken": str(held.fencing_token)}

    async def _release(self, client: grove.Client, name: str) -> None:
        await self._locks.pop(name).__aexit__(None, None, None)
        await client.sync()  # A release does not wait for its answer, and the next step may be another client's.

    async def _leader(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, str | None]:
        return {"name": _text(await client.election(arguments["path"]).leader())}

    async def _follow(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        follower = self._followers[arguments["as"]] = client.election(arguments["path"]).leaders()
        self._leaders[arguments["as"]] = await anext(follower)

    async def _leads(self, name: str, expected: Any) -> Any:
        while (found := {"name": _text(self._leaders[name])}) != expected:
            self._leaders[name] = await anext(self._followers[name])
        return found

    async def _cache(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        self._caches[arguments["as"]] = await client.cache(arguments["path"]).open()

    async def _cached(self, name: str, expected: Any) -> Any:
        async for state in self._caches[name].changes():
            nodes = [{"path": path, "data": _text(state[path].data)} for path in sorted(state) if state[path].data]
            if nodes == expected["nodes"]:
                break
        return {"nodes": nodes}

    async def _count(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, str]:
        counter = client.counter(arguments["path"])
        return {"value": str(await (counter.add(int(arguments["delta"])) if "delta" in arguments else counter.get()))}

    async def _join(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        await client.group(arguments["path"]).join(arguments["name"])

    async def _leave(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        await client.group(arguments["path"]).leave(arguments["name"])

    async def _members(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, list[str]]:
        return {"members": await client.group(arguments["path"]).members()}


_ACTIONS: dict[str, Callable[[Player, grove.Client, Any], Awaitable[Any]]] = {
    "open": Player._open,
    "close": Player._close,
    "watch": Player._watch,
    "lock": Player._lock,
    "elect": Player._elect,
    "release": Player._release,
    "leader": Player._leader,
    "follow": Player._follow,
    "cache": Player._cache,
    "count": Player._count,
    "join": Player._join,
    "leave": Player._leave,
    "members": Player._members,
}
