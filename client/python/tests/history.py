"""Records what a client does and sees, for the history checker of the chaos campaigns."""

import asyncio
import itertools
import json
import subprocess
from pathlib import Path

import grove
from conftest import LAUNCHER

Fields = dict[str, object]
# Writes and watch events are recorded as if from two clients, because events are queued, so their order relative to
# responses is unknown.
WRITER: Fields = {"client": "writer", "session": 1}
WATCHER: Fields = {"client": "watcher", "session": 2, "watch": 1}


def _view(stat: grove.Stat) -> Fields:
    same = {name: getattr(stat, name) for name in ("czxid", "mzxid", "pzxid", "version", "cversion")}
    return {**same, "children": stat.num_children, "length": stat.data_length}


class History:
    """The writes of one client at and below `root`. A counter of the recorded steps serves as the clock."""

    def __init__(self, client: grove.Client, root: str) -> None:
        self._client = client
        self._root = root
        self._steps = itertools.count(1)
        self._lines: list[str] = []
        self._last_zxid = 0
        self._add("Left", {**WATCHER, "mode": "PERSISTENT_RECURSIVE", "path": root})

    def _add(self, entry: str, fields: Fields, time: str | None = None) -> None:
        step = next(self._steps)
        content = {"step": step, **({time: step} if time else {}), **fields}
        self._lines.append(json.dumps({"entry": entry, "of": content}, separators=(",", ":")))  # No spaces allowed.

    def _responded(self, who: Fields, called: int, request: Fields, outcome: Fields) -> None:
        request = {"mode": "", "consistency": "", "version": -1, **request}
        self._add(
            "Call", {**who, "called": called, "invoked": called, "request": request, "outcome": outcome}, "completed"
        )

    async def write(self, number: int) -> None:
        """Write 0 creates the root, other even numbers create a child of that name, and odd numbers set the root."""
        called, data = next(self._steps), str(number)
        if number % 2:
            kind, path, created = "SET", self._root, {}
            stat = await self._client.set(path, data.encode())
        else:
            kind, path = "CREATE", f"{self._root}/{number}" if number else self._root
            znode = await self._client.create(path, data.encode())
            stat, created = znode.stat, {"path": znode.path}
        self._last_zxid = max(self._last_zxid, stat.mzxid)
        outcome = {"zxid": stat.mzxid, "node": _view(stat), **created}
        self._responded(WRITER, called, {"kind": kind, "path": path, "data": data}, outcome)

    async def finish(self, changes: grove.Watch, reader: grove.Client) -> None:
        """Add the changes up to the last write, and the znodes as `reader` finds them."""
        zxid = 0
        while zxid < self._last_zxid:
            change = await changes.next()
            zxid = change.zxid
            self._add("Told", {**WATCHER, "type": change.type.name, "path": change.path, "zxid": zxid}, "at")
        called, zxid = next(self._steps), await reader.sync()
        self._responded(WATCHER, called, {"kind": "SYNC", "path": "/"}, {"zxid": zxid})
        paths = [self._root, *(f"{self._root}/{name}" for name in await reader.children(self._root))]
        nodes = [
            {"path": path, "node": _view(znode.stat), "data": (znode.data or b"").decode()}
            for path, znode in zip(paths, await asyncio.gather(*map(reader.get, paths)), strict=True)
        ]
        self._add("Tree", {"member": "any", "digest": "", "zxid": zxid, "root": self._root, "nodes": nodes})

    def verdict(self, file: Path) -> str:
        """Write the history to a file, and return the output of `grove chaos check` for it."""
        file.write_text("\n".join(self._lines))
        return subprocess.run([LAUNCHER, "chaos", "check", file], stdout=subprocess.PIPE, text=True).stdout
