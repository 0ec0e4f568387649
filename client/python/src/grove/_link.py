"""What outlasts a session: the watches, the state, the kept ephemerals and the work in the background."""

from __future__ import annotations

import asyncio
import contextvars
import os
from collections.abc import Coroutine
from typing import Any

from grove import errors
from grove._kept import Kept
from grove._session import Session, Settings
from grove._states import State, States
from grove._watches import Watches


class Link:
    """The present session of an open client. For a lasting client, the next one replaces it when it has expired."""

    def __init__(self, settings: Settings, is_lasting: bool) -> None:
        self.pid = os.getpid()
        self.states = States()
        self.kept = Kept() if is_lasting else None
        self.watches = Watches(lambda request: self.session.send_of_stream(request))
        self._settings = settings
        self._is_closing = False
        self._background: set[asyncio.Task[None]] = set()
        self.session: Session = Session(settings, self.watches, self._changed)

    def _changed(self) -> None:
        session = self.session
        if not session.end:
            self.states.change(State.CONNECTED if session.is_connected else State.SUSPENDED, session.id)
            return
        if isinstance(session.end, errors.SessionExpiredError):
            self.states.change(State.EXPIRED, session.id)
            if self.kept and not self._is_closing:
                self._track(session.task)
                self.session = Session(self._settings, self.watches, self._changed, former=session)
                self.watches.next_session()
                self.in_background(self.kept.restore(self.session))
                return
        self.watches.end(session.end)
        self.states.change(State.CLOSED, session.id)

    def in_background(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Run something that no caller waits for, outside the caller's trace, until the client is closed."""
        return self._track(contextvars.Context().run(asyncio.create_task, work, name="grove-background"))

    def _track(self, task: asyncio.Task[None]) -> asyncio.Task[None]:
        self._background.add(task)
        task.add_done_callback(self._background.discard)
        return task

    async def close(self, limit: float) -> None:
        """Close the session, and end all tasks."""
        self._is_closing = True
        try:
            await self.session.close(limit)
        finally:
            for task in self._background:
                task.cancel()
        if self._background:
            await asyncio.wait(self._background)
