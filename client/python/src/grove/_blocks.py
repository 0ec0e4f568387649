"""Matches each exit from a shared lock object with its acquisition, because `__exit__` receives no handle.

A thread or task does not identify an acquisition: web frameworks enter and leave one block in different pool threads.
The stack frame that contains the `with` statement does, or the exit stack that the lock was added to.
"""

import contextlib
import contextvars
import inspect
import os
import sys
import threading
from dataclasses import dataclass
from types import FrameType

_PROTOCOL_METHODS = frozenset({"__enter__", "__exit__", "__aenter__", "__aexit__"})
_RESUMABLE = inspect.CO_GENERATOR | inspect.CO_COROUTINE | inspect.CO_ASYNC_GENERATOR
_CONTEXT_PROBE: contextvars.ContextVar[None] = contextvars.ContextVar("grove_context_probe")


@dataclass(frozen=True)
class Site:
    """The code that enters or leaves a lock."""

    frame: FrameType | None
    """The frame with the `with` statement. Exit stacks and wrapping managers are skipped."""
    stack: object | None
    """The exit stack that makes the call, if any."""
    users: tuple[FrameType, ...]
    """If the frame belongs to a `contextmanager` generator, the frames whose blocks run inside that manager."""


def block_site() -> Site:
    """Return the site that has called the caller's `__enter__` or `__exit__`."""
    own = inspect.currentframe()
    frame, stack = _skip_managers(own.f_back if own else None)
    users = []
    user = frame
    while user and user.f_code.co_flags & _RESUMABLE and user.f_back and _is_of_contextlib(user.f_back):
        user, _ = _skip_managers(user.f_back)
        if user:
            users.append(user)
    return Site(frame, stack, tuple(users))


def _is_of_contextlib(frame: FrameType) -> bool:
    return frame.f_globals.get("__name__") == "contextlib"


def _skip_managers(frame: FrameType | None) -> tuple[FrameType | None, object | None]:
    """Return the first frame that is not a context manager's method, and the innermost exit stack before it."""
    stack = None
    while frame and (frame.f_code.co_name in _PROTOCOL_METHODS or _is_of_contextlib(frame)):
        if stack is None and _is_of_contextlib(frame):
            manager = frame.f_locals.get("self")
            stack = manager if isinstance(manager, (contextlib.ExitStack, contextlib.AsyncExitStack)) else None
        frame = frame.f_back
    return frame, stack


class _Block[T]:
    def __init__(self, site: Site, acquisition: T) -> None:
        self.acquisition = acquisition
        self.pid = os.getpid()
        self._site = site
        self._context_token = _CONTEXT_PROBE.set(None)

    def is_left_at(self, site: Site) -> bool:
        """Whether an exit at this site ends the block."""
        if site.stack is not None or self._site.stack is not None:
            return site.stack is self._site.stack
        return site.frame is not None and site.frame is self._site.frame and self._is_same_call(site.frame)

    def encloses(self, frame: FrameType) -> bool:
        """Whether the running code in this frame is inside the block."""
        return (frame is self._site.frame or frame in self._site.users) and self._is_same_call(frame)

    def _is_same_call(self, frame: FrameType) -> bool:
        """Whether this frame still runs the call that entered the block.

        A pool thread may use the lock for many requests from one frame, but in a new `contextvars` context each time.
        """
        return bool(frame.f_code.co_flags & _RESUMABLE) or self._is_same_context()

    def _is_same_context(self) -> bool:
        try:
            _CONTEXT_PROBE.reset(self._context_token)
        except ValueError:  # A `contextvars` token is valid only in the context that created it.
            return False
        self._context_token = _CONTEXT_PROBE.set(None)
        return True


class Blocks[T]:
    """The `with` blocks of one lock object that have not released their acquisitions. Thread-safe."""

    def __init__(self) -> None:
        self._mutexes: dict[int, threading.RLock] = {}
        self._open: list[_Block[T]] = []
        self._unmatched_exits = 0

    @property
    def _mutex(self) -> threading.RLock:
        """Reentrant, because garbage collection can close a generator, and its block, at any time.

        A fork or interpreter shutdown stops other threads, even one that holds the mutex, so a new mutex is used then.
        """
        return threading.RLock() if sys.is_finalizing() else self._mutexes.setdefault(os.getpid(), threading.RLock())

    def reject_nesting(self, site: Site) -> None:
        """Raise `RuntimeError` if this site runs inside one of the blocks."""
        frame = site.frame
        with self._mutex:
            while frame and not self._unmatched_exits:  # An exit that matched no block may have ended any block.
                if any(block.encloses(frame) for block in self._open):
                    raise RuntimeError("this lock is not reentrant; create a new one")
                frame = frame.f_back

    def enter(self, site: Site, acquisition: T) -> None:
        with self._mutex:
            self._open.append(_Block(site, acquisition))

    def discard(self, acquisition: T) -> None:
        """Forget an acquisition whose block was interrupted before it began."""
        with self._mutex:
            self._open = [block for block in self._open if block.acquisition is not acquisition]

    def leave(self, site: Site) -> list[T]:
        """Return the acquisitions to release now.

        An exit from another site could belong to any block, so it takes effect only when all blocks have ended.
        """
        with self._mutex:
            ended = []
            if block := next((block for block in reversed(self._open) if block.is_left_at(site)), None):
                self._open.remove(block)
                ended.append(block)
            else:
                self._unmatched_exits += 1
            others = [block for block in self._open if block.pid == os.getpid()]  # Skips blocks copied by a fork.
            if self._unmatched_exits >= len(others):
                self._open = [block for block in self._open if block not in others]
                self._unmatched_exits = 0
                ended += others
            return [block.acquisition for block in ended]
