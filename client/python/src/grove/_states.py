"""The state of a client's connection, and its subscribers."""

import asyncio
import enum
import logging
from collections import deque
from collections.abc import AsyncGenerator

_LOG = logging.getLogger("grove")
_UNREAD_MAX = 1_000


class State(enum.Enum):
    """The state of a client's connection."""

    CONNECTING = "connecting"
    """The client has not had a session yet."""
    CONNECTED = "connected"
    """A member serves the session."""
    SUSPENDED = "suspended"
    """The client is reconnecting. Calls wait; the session and its locks are safe while the lease lasts."""
    EXPIRED = "expired"
    """The session has ended, with its ephemerals and locks. A lasting client opens the next one."""
    CLOSED = "closed"
    """The client has ended."""


class States:
    """Passes each change to all subscribers."""

    def __init__(self) -> None:
        self.current = State.CONNECTING
        self._subscribers: dict[asyncio.Event, deque[State]] = {}

    def change(self, state: State, session_id: int) -> None:
        if state is self.current:
            return
        self.current = state
        level = logging.WARNING if state is State.EXPIRED else logging.INFO
        _LOG.log(level, "event=session_%s session=%d", state.value, session_id)
        for changed, unread in self._subscribers.items():
            if len(unread) >= _UNREAD_MAX:
                has_expired = State.EXPIRED in unread
                unread.clear()
                unread.extend([State.EXPIRED] * has_expired)
            unread.append(state)
            changed.set()

    async def follow(self) -> AsyncGenerator[State]:
        changed = asyncio.Event()
        unread = self._subscribers[changed] = deque([self.current])
        try:
            while unread or self.current is not State.CLOSED:
                if unread:
                    yield unread.popleft()
                else:
                    changed.clear()
                    await changed.wait()
        finally:
            del self._subscribers[changed]
