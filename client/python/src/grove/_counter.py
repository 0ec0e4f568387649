"""A shared counter."""

import contextlib
import re

from grove import _arguments, errors
from grove._calls import Calls
from grove.model import Consistency, CreateParents

_NUMBER = re.compile(rb"[+-]?[0-9]{1,64}")
_RANGE = range(-(1 << 63), 1 << 63)


class Counter:
    """A 64-bit counter, stored as text in its znode. A znode that is missing or has no data is treated as 0."""

    def __init__(self, client: Calls, path: str) -> None:
        """Created by `Client.counter`."""
        self._client = client
        self._path = _arguments.path(path)

    async def add(self, delta: int = 1) -> int:
        """Add exactly once, and return the sum. The first addition creates the znode and its parents.

        Raises `BadArgumentsError` when the znode has no number, or the sum is out of range.
        """
        delta = self._checked(_arguments.integer("delta", delta))
        while True:
            with contextlib.suppress(errors.NoNodeError):
                return await self._add(delta)
            with contextlib.suppress(errors.NodeExistsError):
                await self._client.create(self._path, b"%d" % delta, parents=CreateParents.PERSISTENT)
                return delta

    async def get(self) -> int:
        """Return the value, including every addition that was acknowledged to any client before the call."""
        try:
            return self._number((await self._client.get(self._path, consistency=Consistency.LINEARIZABLE)).data)
        except errors.NoNodeError:
            return 0

    async def _add(self, delta: int) -> int:
        with contextlib.suppress(errors.BadArgumentsError):  # Members accept fewer forms of a number than `get` does.
            return await self._client.add(self._path, delta)
        while True:
            znode = await self._client.get(self._path)
            total = self._checked(self._number(znode.data) + delta)
            with contextlib.suppress(errors.BadVersionError):
                await self._client.set(self._path, b"%d" % total, mzxid=znode.stat.mzxid)
                return total

    def _number(self, data: bytes | None) -> int:
        text = (data or b"").removeprefix("\ufeff".encode()).strip() or b"0"
        if not _NUMBER.fullmatch(text):
            raise self._rejection(f"{text[:64]!r} is not a number")
        return self._checked(int(text))

    def _checked(self, number: int) -> int:
        if number not in _RANGE:
            raise self._rejection(f"{number} does not fit in 64 bits")
        return number

    def _rejection(self, why: str) -> errors.GroveError:
        return errors.BadArgumentsError(f"the counter {self._path}: {why}", "BAD_ARGUMENTS", {"path": self._path})
