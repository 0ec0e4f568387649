"""The asyncio client behind a blocking client. Each process has its own, so that a blocking client survives a fork."""

import os
import threading
from collections.abc import AsyncGenerator, Callable, Coroutine, Generator
from typing import Any

from grove import errors
from grove._loop import Loop
from grove.client import Client


class PerProcess[T]:
    """A value that each process creates on first use.

    A forked child keeps a reference to the parent's value, so that its finalizer does not run.
    """

    def __init__(self, first: T, make: Callable[[], T], discard: Callable[[T], None]) -> None:
        self._values = {os.getpid(): first}
        self._make = make
        self._discard = discard
        self._locks: dict[int, threading.RLock] = {}
        self._failure: errors.GroveError | None = None

    def peek(self) -> T | None:
        return self._values.get(os.getpid())

    def get(self) -> T:
        """Return the value. Among concurrent callers, one creates it; the others share the value or the failure."""
        if (value := self.peek()) is not None:
            return value
        earlier = self._failure
        with self._locks.setdefault(os.getpid(), threading.RLock()):
            if (value := self.peek()) is not None:
                return value
            if self._failure and self._failure is not earlier:
                raise errors.GroveError.of(self._failure.reason, str(self._failure), self._failure.metadata)
            try:
                made = self._make()
            except errors.GroveError as problem:
                self._failure = problem
                raise
            if (value := self._values.setdefault(os.getpid(), made)) is not made:  # A signal handler created it first.
                self._discard(made)
            return value


class Engine:
    """An asyncio client, and the loop in which it runs."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.loop = Loop()

    def close(self) -> None:
        if not self.loop.is_closed:
            try:
                self.loop.close(self.client.close, self.client._close_limit())
            except BaseException:  # Wait again after an interrupt; after a second one, the thread continues alone.
                self.loop.close(self.client.close, self.client._close_limit())
                raise


class Engines:
    """Gives each process its own `Engine` (asyncio client and event loop), also after a fork."""

    def __init__(self, make: Callable[[], Client]) -> None:
        self._make = make
        self._first = make()
        self._all: PerProcess[Engine] | None = None
        self._is_closed = False

    def open(self) -> None:
        if self._all:
            raise RuntimeError("a client can be opened only once")
        engine = Engine(self._first)
        self._all = PerProcess(engine, self._after_fork, Engine.close)
        try:
            engine.loop.run(engine.client.open())
        except BaseException:
            self.close()
            raise

    def _after_fork(self) -> Engine:
        """Create the child's engine. Does not wait for a member: each call waits within its own timeout."""
        if self._is_closed:
            raise errors.ClosedError("the client is closed", "CLOSED")
        engine = Engine(self._make())

        async def begin() -> None:
            engine.client._begin()

        engine.loop.run(begin())
        return engine

    def close(self) -> None:
        if self._all:
            self._is_closed = True
            if engine := self._all.peek():
                engine.close()

    def check(self, make: Callable[[Client], object]) -> None:
        """Create a recipe and discard it, so that a wrong argument fails now and not at the recipe's first use."""
        make(self._first)

    @property
    def is_unopened(self) -> bool:
        return self._all is None

    def get(self) -> Engine:
        if not self._all:
            raise errors.ClosedError("the client is not open", "CLOSED")
        return self._all.get()

    def run[T](self, call: Callable[[Client], Coroutine[Any, Any, T]]) -> T:
        engine = self.get()
        return engine.loop.run(call(engine.client))

    def iterate[T](self, call: Callable[[Client], AsyncGenerator[T, Any]]) -> Generator[T]:
        """Yield the values of an asynchronous generator.

        The event loop closes the asynchronous generator, and so its watch, when this generator is gone.
        """
        engine = self.get()
        values = call(engine.client)

        async def following() -> list[T]:
            async for value in values:
                return [value]
            return []

        while found := engine.loop.run(following()):
            yield found[0]
