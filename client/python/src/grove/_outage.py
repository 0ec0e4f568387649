"""Why a client has no connection: the last problem of each address, for error messages and for warnings."""

import asyncio
import logging
import math
import time
from collections.abc import Callable, Sequence

from grove import errors

ANSWER_GRACE = 2.0
"""Seconds that a timed wait may add to its limit, if it has no current answer from the ensemble by then."""

_LOG = logging.getLogger("grove")
_FIRST_WARNING = 3.0
_WARNING_INTERVAL = 30.0
_CHECK_INTERVAL = 0.5
_PROBLEMS_MAX = 7
_LENGTH_MAX = 400


class Outage:
    """Tracks the time without a connection, across sessions. Its `str` explains why no answer has arrived."""

    def __init__(self, addresses: Sequence[str], clock: Callable[[], float] = time.monotonic) -> None:
        self._addresses = addresses
        self._clock = clock
        self._problems: dict[str, str] = {}
        self._awaited = addresses[0]
        self._silence = f"no member has answered yet at {', '.join(addresses)}"
        self._awaited_since = self._began = clock()
        self._last_warning = -math.inf
        self._has_warned = False
        self._timer: asyncio.TimerHandle | None = None

    def __str__(self) -> str:
        problems = [*dict.fromkeys({self._awaited: self._silence, **self._problems}.values())]
        rest = [f"and {len(problems) - _PROBLEMS_MAX} more"] if len(problems) > _PROBLEMS_MAX else []
        return "; ".join([problem[:_LENGTH_MAX] for problem in problems[:_PROBLEMS_MAX]] + rest)

    def timeout(self, what: str) -> errors.GroveError:
        """Return the error of a call that has had no answer in time."""
        return errors.RequestTimeoutError(f"{what}: {self}", "REQUEST_TIMEOUT")

    def waiting(self, address: str, silence: str = "") -> None:
        """An attempt has begun. `silence` describes it for as long as it has no result."""
        self._awaited, self._awaited_since = address, self._clock()
        self._silence = silence or f"member {address} does not answer"
        self._begin()

    def failed(self, address: str, problem: errors.GroveError) -> None:
        self._problems[address] = str(problem) if address in str(problem) else f"member {address}: {problem}"
        self._begin()

    def connected(self, address: str) -> None:
        self.stop()
        if self._has_warned:
            _LOG.warning("event=connection_restored member=%s seconds=%.0f", address, self._clock() - self._began)
        self._has_warned = False
        self._problems.clear()
        self._awaited, self._silence = address, f"member {address} does not answer"

    def stop(self) -> None:
        if self._timer:
            self._timer.cancel()
            self._timer = None

    def _begin(self) -> None:
        if not self._timer:
            self._began = self._clock()
            self._timer = asyncio.get_running_loop().call_later(_CHECK_INTERVAL, self.check)

    def check(self) -> None:
        """Warn if that is due. The timer calls this method during an outage."""
        self.stop()
        self._timer = asyncio.get_running_loop().call_later(_CHECK_INTERVAL, self.check)
        now = self._clock()
        # One silent member is no outage, so every address gets its turn before the first warning.
        tried = {*self._problems, self._awaited if now - self._awaited_since >= _FIRST_WARNING else ""}
        delay = _FIRST_WARNING if tried.issuperset(self._addresses) else _WARNING_INTERVAL
        if now - self._began >= delay and now - self._last_warning >= _WARNING_INTERVAL:
            self._last_warning, self._has_warned = now, True
            _LOG.warning("event=cannot_connect seconds=%.0f reason=%r", now - self._began, str(self))
