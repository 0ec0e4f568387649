"""Plays the scenarios of `client/scenarios`, whose README defines each step."""

import asyncio
import base64
import json
import os
import subprocess
import sys
from collections.abc import AsyncGenerator, Awaitable, Callable
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

from google.protobuf import json_format

import grove
from conftest import LAUNCHER, SESSION_TIMEOUT
from grove.v1 import common_pb2, session_pb2, watch_pb2

DIRECTORY = Path(__file__).parents[2] / "scenarios"
FEATURES = {"oneShotWatches": False}
STEP_LIMIT = 60
AT_A_TIME = 8
POLL_INTERVAL = 0.05
EXPECTATIONS = ("result", "failedOperation", "mayBeApplied")
MODIFIERS = {"client", "begin", "times", "duringKill", "eventually", "error", "message", *EXPECTATIONS}


class Link(AbstractContextManager["Link"]):
    """The process `link.py`: one member, and a link to it that suffers faults."""

    def __init__(self) -> None:
        command = [sys.executable, str(DIRECTORY / "link.py"), LAUNCHER]
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addresses = self._response()

    def _response(self) -> Any:
        assert self._process.stdout
        return json.loads(self._process.stdout.readline())

    async def apply(self, fault: Any) -> Any:
        print(json.dumps(fault), file=self._process.stdin, flush=True)
        response = await asyncio.to_thread(self._response)
        assert "error" not in response, response["error"]
        return response

    def __exit__(self, *_: object) -> None:
        self._process.communicate()


class Holder:
    """A task that holds a lock in `async with` until `release` is set."""

    def __init__(self, lock: grove.Lock) -> None:
        self.held: asyncio.Future[grove.Held] = asyncio.get_running_loop().create_future()
        self.release = asyncio.Event()
        self.task = asyncio.create_task(self._hold(lock))

    async def _hold(self, lock: grove.Lock) -> None:
        async with lock as held:
            self.held.set_result(held)
            await self.release.wait()

    async def acquired(self) -> grove.Held:
        outcomes: set[asyncio.Future[Any]] = {self.task, self.held}
        try:
            await asyncio.wait(outcomes, return_when=asyncio.FIRST_COMPLETED)
        except asyncio.CancelledError:
            self.task.cancel()
            await asyncio.wait({self.task})
            raise
        if self.task.done():
            self.task.result()
        return self.held.result()


class Variables:
    """Scenario variables. The first comparison with a variable binds its value."""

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


def _members(report: list[str] | dict[str, bytes]) -> dict[str, Any]:
    data = [_text(value) for value in report.values()] if isinstance(report, dict) else None
    return {"members": list(report), "data": data}


class Player:
    """Plays one scenario."""

    def __init__(self, servers: str, root: str, link: Link | None = None) -> None:
        self._root = root
        self._servers = servers
        self._link = link
        self._clients: dict[str, grove.Client] = {}
        self._watches: dict[str, grove.Watch] = {}
        self._objects: dict[tuple[grove.Client, str], grove.Lock] = {}
        self._holders: dict[str, Holder] = {}
        self._caches: dict[str, grove.Cache] = {}
        self._followers: dict[str, AsyncGenerator[Any]] = {}
        self._reports: dict[str, list[Any]] = {}
        self._begun: dict[str, asyncio.Task[None]] = {}
        self._variables = Variables()

    async def play(self, scenario: dict[str, Any]) -> None:
        try:
            for number, step in enumerate(scenario["steps"], 1):
                try:
                    async with asyncio.timeout(STEP_LIMIT):
                        await self._take(step)
                except Exception as problem:
                    raise AssertionError(f"step {number}, {str(step)[:300]}: {problem!r}") from problem
        finally:
            tasks = [*self._begun.values(), *(holder.task for holder in self._holders.values())]
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
            for follower in self._followers.values():
                await follower.aclose()
            await asyncio.gather(*(client.close() for client in self._clients.values()))

    async def _take(self, step: dict[str, Any]) -> None:
        actions = step.keys() - MODIFIERS
        assert len(actions) == 1, f"a step needs one action, not {actions}"
        assert actions <= {"end", "cancel", "fault", "request", "events", "leads", "observed", "cached", *_ACTIONS}
        for name, client in self._clients.items():
            self._variables.set(f"$session.{name}", str(client.session_id))
        if "end" in step:
            await self._begun.pop(step["end"])
        elif "cancel" in step:
            task = self._begun.pop(step["cancel"])
            task.cancel()
            await asyncio.wait({task})
            assert task.cancelled(), "the step had ended before"
        elif "fault" in step:
            assert self._link
            response = await self._link.apply(self._variables.fill(step["fault"]))
            self._variables.compare(step.get("result", {}), response, "the answer")
        elif "begin" in step:
            self._begun[step["begin"]] = asyncio.create_task(self._outcome(await self._client(step), step))
            for _ in range(3):  # Lets the step send its request, even from a subtask, before the next step.
                await asyncio.sleep(0)
        else:
            await self._outcome(await self._client(step), step)

    async def _client(self, step: dict[str, Any]) -> grove.Client:
        if (name := step["client"]) not in self._clients:
            options = dict(step.get("open", {}))
            servers = self._link.addresses["link"] if self._link and options.pop("link", False) else self._servers
            options["session_timeout"] = options.pop("sessionTimeoutMs", SESSION_TIMEOUT * 1000) / 1000
            client = grove.Client(servers, name=name, root=self._root, learn_members=not self._link, **options)
            self._clients[name] = await client.open()
            self._variables.set(f"$session.{name}", str(client.session_id))
        return self._clients[name]

    async def _outcome(self, client: grove.Client, step: dict[str, Any]) -> None:
        while step.get("eventually"):
            try:
                return await self._compare(client, step)
            except AssertionError:
                await asyncio.sleep(POLL_INTERVAL)
        return await self._compare(client, step)

    async def _compare(self, client: grove.Client, step: dict[str, Any]) -> None:
        outcome: dict[str, Any] = {"error": None, "message": ""}
        try:
            outcome["result"] = await self._act(client, step)
        except TimeoutError:
            outcome["error"] = "TIMEOUT"
        except grove.GroveError as problem:
            outcome["error"] = problem.reason
            outcome["failedOperation"] = int(problem.metadata.get("failed_operation", -1))
            outcome["message"] = str(problem)
            is_unknown = isinstance(problem, grove.OutcomeUnknownError)
            outcome["mayBeApplied"] = is_unknown or problem.metadata.get("applied") == "perhaps"
        expected = {key: step[key] for key in EXPECTATIONS if key in step}
        self._variables.compare({"error": step.get("error"), **expected}, outcome, "the outcome")
        assert step.get("message", "") in outcome["message"], outcome["message"]

    async def _act(self, client: grove.Client, step: dict[str, Any]) -> Any:
        if "request" in step:
            return await self._requests(client, self._variables.fill(step["request"]), step)
        if "events" in step:
            return [_event(await self._watches[step["events"]].next()) for _ in step["result"]]
        if "leads" in step:
            return await self._followed(step["leads"], step["result"], lambda name: {"name": _text(name)})
        if "observed" in step:
            return await self._followed(step["observed"], step["result"], _members)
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
            response = await several(AT_A_TIME)
            self._variables.set(step["duringKill"], str(times))
        else:
            response = await several(step.get("times", 1))
        return _json(response)[next(iter(request))]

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
        if "object" in arguments:
            lock = self._objects.setdefault((client, arguments["object"]), lock)
        return await self._hold(arguments["as"], lock)

    async def _elect(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, str]:
        return await self._hold(arguments["as"], client.election(arguments["path"], _bytes(arguments["name"])))

    async def _hold(self, name: str, lock: grove.Lock) -> dict[str, str]:
        holder = self._holders[name] = Holder(lock)
        held = await holder.acquired()
        return {"znode": str(held.znode), "fencingToken": str(held.fencing_token)}

    async def _release(self, client: grove.Client, name: str) -> None:
        self._holders[name].release.set()
        await self._holders[name].task
        await client.sync()  # A release does not await its response, and the next step may be another client's.

    async def _leader(self, client: grove.Client, arguments: dict[str, Any]) -> dict[str, str | None]:
        return {"name": _text(await client.election(arguments["path"]).leader())}

    async def _lost(self, client: grove.Client, name: str) -> None:
        await self._holders[name].held.result().lost.wait()

    async def _holds(self, client: grove.Client, name: str) -> dict[str, bool]:
        return {"held": self._holders[name].held.result().is_certain}

    async def _session(self, client: grove.Client, _: Any) -> dict[str, str]:
        return {"session": str(client.session_id)}

    async def _renewed(self, client: grove.Client, old: str) -> dict[str, str]:
        async for state in client.states():
            if state is grove.State.CONNECTED and client.session_id not in (0, int(old)):
                return {"session": str(client.session_id)}
        raise AssertionError("the client has ended")

    async def _keep(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        await client.create(arguments["path"], _bytes(arguments["data"]), mode=grove.CreateMode.EPHEMERAL, keep=True)

    async def _follow(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        follower = self._followers[arguments["as"]] = client.election(arguments["path"]).leaders()
        self._reports[arguments["as"]] = [await anext(follower)]

    async def _observe(self, client: grove.Client, arguments: dict[str, Any]) -> None:
        group = client.group(arguments["path"])
        follower = group.changes_with_data() if arguments.get("withData") else group.changes()
        self._followers[arguments["as"]] = follower
        self._reports[arguments["as"]] = [await anext(follower)]

    async def _followed(self, name: str, expected: Any, result: Callable[[Any], Any]) -> Any:
        reports = self._reports[name]
        while True:
            found = {**result(reports[-1]), "reports": str(len(reports))}
            if expected.items() <= found.items():
                return found
            reports.append(await anext(self._followers[name]))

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
        data = _bytes(arguments["data"]) if "data" in arguments else None
        await client.group(arguments["path"]).join(arguments["name"], data)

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
    "lost": Player._lost,
    "holds": Player._holds,
    "session": Player._session,
    "renewed": Player._renewed,
    "keep": Player._keep,
    "observe": Player._observe,
    "leader": Player._leader,
    "follow": Player._follow,
    "cache": Player._cache,
    "count": Player._count,
    "join": Player._join,
    "leave": Player._leave,
    "members": Player._members,
}
