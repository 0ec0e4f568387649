"""What outlasts a session: the watches, the state, the kept ephemerals and the background tasks."""

import asyncio
import contextlib
import contextvars
import logging
import os
import time
from collections.abc import Coroutine
from typing import Any
from weakref import WeakValueDictionary

from grove import errors
from grove._kept import Kept
from grove._session import Session, Settings
from grove._states import State, States
from grove._watches import Watches

_LOG = logging.getLogger("grove")
_CANCELLATION_DELAY_MAX = 1.0


class Link:
    """The current session of an open client. A lasting client replaces an expired session with a new one."""

    def __init__(self, settings: Settings, is_lasting: bool) -> None:
        self.pid = os.getpid()
        self.states = States()
        self.outage = settings.outage
        self.kept = Kept() if is_lasting else None
        self.watches = Watches(lambda request: self.session.send_of_stream(request), self.outage)
        self._settings = settings
        self.joins: WeakValueDictionary[str, asyncio.Event] = WeakValueDictionary()  # Per path; stops a waiting `join`.
        self.leaves: WeakValueDictionary[str, asyncio.Task[None]] = WeakValueDictionary()
        self._closing: asyncio.Task[None] | None = None
        self._background: set[asyncio.Task[None]] = set()
        self.session: Session = Session(settings, self.watches, self._changed)

    def _changed(self) -> None:
        session = self.session
        if not session.end:
            self.states.change(State.CONNECTED if session.is_connected else State.SUSPENDED, session.id)
            return
        if isinstance(session.end, errors.SessionExpiredError):
            self.states.change(State.EXPIRED, session.id)
            if self.kept and not self._closing:
                self._track(session.task)
                self.session = Session(self._settings, self.watches, self._changed, former=session)
                self.watches.next_session()
                self.in_background(self.kept.restore(self.session))
                return
        elif self.states.current is not State.CONNECTING and not isinstance(session.end, errors.ClosedError):
            _LOG.warning("event=client_ended reason=%r", str(session.end))  # An idle client has no call to fail.
        self.outage.stop()
        self.watches.end(session.end)
        self.states.change(State.CLOSED, session.id)

    def in_background(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Run a background task, outside the caller's trace, until the client is closed."""
        return self._track(contextvars.Context().run(asyncio.create_task, work, name="grove-background"))

    def _track(self, task: asyncio.Task[None]) -> asyncio.Task[None]:
        self._background.add(task)
        task.add_done_callback(self._background.discard)
        return task

    async def close(self, limit: float) -> None:
        """Close the session, and end all tasks. Cancellation does not stop that.

        A cancelled caller still waits briefly, because its event loop may end as soon as it returns.
        """
        if not self._closing:
            self.session.begin_closing()
            self._closing = asyncio.create_task(self._close(limit), name="grove-close")
        try:
            await asyncio.wait({self._closing})
        except asyncio.CancelledError:
            end = time.monotonic() + _CANCELLATION_DELAY_MAX
            while not self._closing.done() and time.monotonic() < end:
                with contextlib.suppress(asyncio.CancelledError):  # anyio repeats a cancellation at every await.
                    await asyncio.wait({self._closing}, timeout=end - time.monotonic())
            raise

    async def _close(self, limit: float) -> None:
        await self.session.until_closed(limit)
        for task in self._background:
            task.cancel()
        if self._background:
            await asyncio.wait(self._background)
