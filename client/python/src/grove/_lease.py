"""How long the session is certain, and the heartbeats that extend this time."""

from __future__ import annotations

import asyncio
import os
import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass

_CLOCK_MARGIN = 1 / 50  # The clocks of client and leader may run at different rates.
_STEPS = 4


@dataclass(frozen=True, slots=True)
class Moment:
    """A moment by two clocks: one stops while the machine is suspended, the other can be set."""

    steady: float
    wall: float

    @staticmethod
    def now() -> Moment:
        return Moment(time.monotonic(), time.time())

    def elapsed(self) -> float:
        """Seconds since then; the longer time counts, since members do not stop with this machine."""
        now = Moment.now()
        return max(now.steady - self.steady, now.wall - self.wall)


class Lease:
    """How long the session lives in any case: its timeout, from the sending of what a leader has confirmed last.

    Any thread may read it.
    """

    def __init__(self, timeout: float) -> None:
        self.timeout = timeout
        self.lapses = 0
        """How often the lease was over when a confirmation came."""
        self.changed = asyncio.Event()
        self.at_end: set[Callable[[], None]] = set()
        """Called by `ended`."""
        self._since: Moment | None = None
        self._is_ended = False
        self._pid = os.getpid()

    def confirmed(self, sent: Moment) -> None:
        """The open, attach or heartbeat that was sent at this moment is confirmed."""
        if self._is_ended:
            return
        if not self.remaining():
            self.lapses += 1
        self._since = sent
        self.changed.set()

    def ended(self) -> None:
        """The session has ended, or may end at any moment. No later confirmation counts."""
        self._since, self._is_ended = None, True
        self.changed.set()
        for action in list(self.at_end):
            action()

    def remaining(self) -> float:
        since = self._since if self._pid == os.getpid() else None  # A forked child does not learn of the end.
        return 0.0 if since is None else max(0.0, self.timeout * (1 - _CLOCK_MARGIN) - since.elapsed())


class Heartbeats:
    """The heartbeats of one stream: when the next one is due, and whether the member still answers."""

    def __init__(self, opened: Moment, interval: float, answer_limit: float) -> None:
        self._last = opened
        self._interval = interval
        self._answer_limit = answer_limit
        self._unanswered: deque[Moment] = deque()
        self._arrivals = 0

    def due_in(self) -> float:
        """Seconds until the next heartbeat; not positive when it is due."""
        return self._interval - self._last.elapsed()

    def sending(self) -> None:
        self._last = Moment.now()
        self._unanswered.append(self._last)

    def answered(self) -> Moment | None:
        """Return when the heartbeat was sent to which the next answer belongs."""
        return self._unanswered.popleft() if self._unanswered else None

    def heard(self) -> None:
        """A message has arrived, or another sign of progress."""
        self._arrivals += 1

    async def until_silent(self, is_uploading: Callable[[], object] = bool) -> None:
        """Return when nothing has arrived for the limit, while a heartbeat waited for its answer or to be sent.

        The limit is counted in steps. A pause of this process uses up only one, so what came meanwhile is still read.
        An upload gets at least half the session timeout, because a member confirms its bytes only after each 512 KiB.
        """
        silent_steps = 0
        while silent_steps < _STEPS:
            if not self._unanswered:
                await asyncio.sleep(self.due_in())
            arrivals = self._arrivals
            await asyncio.sleep(max(self._answer_limit, 1.5 * self._interval if is_uploading() else 0) / _STEPS)
            silent_steps = silent_steps + 1 if arrivals == self._arrivals else 0
