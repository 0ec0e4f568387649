"""Holds locks with the Python reference client, which uses only the standard library."""

import contextlib
import threading
import time

from lock import GroveError, hold
from protocol import PAUSE, Order, now, say, serve

STEP = 0.3
"""Seconds of work between two renewals of the session's lease."""


class Contender:
    """One session that takes one lock. One thread runs the client, and another reports whether the lease is valid."""

    def __init__(self, order: Order) -> None:
        """Start to contend."""
        self._order = order
        self._stopped = threading.Event()
        self._until: float | None = None
        self._reporter = threading.Thread(target=self._report, daemon=True)
        self._reporter.start()
        threading.Thread(target=self._contend, daemon=True).start()

    def _contend(self) -> None:
        order = self._order
        steps = hold(order.servers.split(","), order.path, f"{order.timeout_ms / 1000:.3f}s")
        try:
            with contextlib.ExitStack() as cleanup:
                cleanup.callback(steps.close)
                cleanup.callback(self._give_up)
                for _, until in steps:
                    if self._until is None and not self._stopped.is_set():
                        say(order.contender, "got", now())
                    self._until = until
                    if self._stopped.wait(STEP):
                        # The lock is released only after the last report.
                        self._reporter.join()
                        return
        except GroveError as error:
            say(order.contender, "over", repr(error))

    def _give_up(self) -> None:
        """Stop claiming the lock before the session is closed, which releases the lock even after a kill."""
        if self._until is not None:
            self._until = 0.0

    def _report(self) -> None:
        while not self._stopped.wait(PAUSE):
            if self._until is not None:
                before = now()
                say(self._order.contender, "yes" if time.monotonic() < self._until else "no", before)

    def stop(self) -> None:
        """Stop reporting. A contender that still waits closes its session when it gets the lock."""
        self._stopped.set()
        self._reporter.join()
        say(self._order.contender, "end")


serve(lambda order: Contender(order).stop)
