"""How long the session is guaranteed to survive, and the heartbeats that extend this lease."""

import asyncio
import os
import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass

_CLOCK_MARGIN = 1 / 50  # The share of the timeout left out of the lease, as client and leader clocks may drift.
_STEPS = 4


@dataclass(frozen=True, slots=True)
class Moment:
    """A point in time by two clocks: the monotonic clock stops during a suspend, and the wall clock can be set."""

    steady: float
    wall: float

    @staticmethod
    def now() -> Moment:
        return Moment(time.monotonic(), time.time())

    def elapsed(self) -> float:
        """Seconds since this moment, by the clock that advanced further: members keep running during a suspend."""
        now = Moment.now()
        return max(now.steady - self.steady, now.wall - self.wall)


class Lease:
    """How long the session is guaranteed to survive: its timeout, from the send time of the last confirmed frame.

    Any thread may read it.
    """

    def __init__(self, timeout: float) -> None:
        self.timeout = timeout
        self.lapses = 0
        """How many times the lease had run out when a confirmation arrived."""
        self.changed = asyncio.Event()
        self.at_end: set[Callable[[], None]] = set()
        """The callbacks to run when the lease ends for good."""
        self._since: Moment | None = None
        self._is_ended = False
        self._pid = os.getpid()

    def confirmed(self, sent: Moment) -> None:
        """Extend the lease, because the open, attach or heartbeat that was sent at this moment is confirmed."""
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
        since = self._since if self._pid == os.getpid() else None  # A forked child has no lease.
        return 0.0 if since is None else max(0.0, self.timeout * (1 - _CLOCK_MARGIN) - since.elapsed())


class Heartbeats:
    """The heartbeats of one stream: when the next one is due, and whether the member still responds."""

    def __init__(self, opened: Moment, interval: float, response_timeout: float) -> None:
        self._last = opened
        self._interval = interval
        self._response_timeout = response_timeout
        self._unacknowledged: deque[Moment] = deque()
        self._arrivals = 0

    def due_in(self) -> float:
        """Seconds until the next heartbeat; not positive when it is due."""
        return self._interval - self._last.elapsed()

    def sending(self) -> None:
        self._last = Moment.now()
        self._unacknowledged.append(self._last)

    def acknowledge(self) -> Moment | None:
        """Return the send time of the heartbeat that was just acknowledged."""
        return self._unacknowledged.popleft() if self._unacknowledged else None

    def record_progress(self) -> None:
        """A message has arrived, or another sign of progress."""
        self._arrivals += 1

    async def until_silent(self, is_uploading: Callable[[], object] = bool) -> None:
        """Return when nothing has arrived for the limit, while a heartbeat was unacknowledged or waiting to be sent.

        The limit is counted in steps. A pause of this process uses up only one step, so what arrived meanwhile is still
        read. An upload gets at least half the session timeout, because a member confirms its bytes only after each 512
        KiB.
        """
        silent_steps = 0
        while silent_steps < _STEPS:
            if not self._unacknowledged:
                await asyncio.sleep(self.due_in())
            arrivals = self._arrivals
            await asyncio.sleep(max(self._response_timeout, 1.5 * self._interval if is_uploading() else 0) / _STEPS)
            silent_steps = silent_steps + 1 if arrivals == self._arrivals else 0
