"""Native threads, even where gevent has replaced threads with greenlets.

A greenlet is not enough: it survives a fork, and it sends no heartbeats while another greenlet computes.
"""

import asyncio
import contextlib
import importlib
import inspect
import sys
import threading
from collections.abc import Callable
from queue import Empty, SimpleQueue
from typing import Any


def _has_gevent() -> bool:
    """Whether gevent has patched the standard library. Not cached, since it may do so after this import."""
    monkey = sys.modules.get("gevent.monkey")
    return monkey is not None and bool(monkey.is_anything_patched())


def original(module: str, name: str) -> Any:
    """Return a standard library attribute without gevent's patches."""
    if _has_gevent():
        return sys.modules["gevent.monkey"].get_original(module, name)
    return getattr(importlib.import_module(module), name)


def start(name: str, work: Callable[[], None]) -> Callable[[], None]:
    """Start a thread that does not delay process exit. Returns its `join`, which does nothing with gevent."""
    eventlet = sys.modules.get("eventlet.patcher")
    if eventlet and eventlet.is_monkey_patched("thread"):
        raise RuntimeError("Grove's client does not work with eventlet: use gevent, threads or processes instead")
    if _has_gevent():
        original("_thread", "start_new_thread")(work, ())
        return lambda: None
    thread = threading.Thread(target=work, name=name, daemon=True)
    thread.start()
    return thread.join


def call(name: str, function: Callable[[], object]) -> asyncio.Future[Any]:
    """Call a function in a new thread. The result of the future is the function's result or its exception."""
    loop = asyncio.get_running_loop()
    outcome: asyncio.Future[Any] = loop.create_future()

    def deliver(value: object) -> None:
        if not outcome.done():
            outcome.set_result(value)
        elif inspect.iscoroutine(value):
            value.close()

    def work() -> None:
        value: object
        try:
            value = function()
        except Exception as problem:
            value = problem
        with contextlib.suppress(RuntimeError):  # The loop is closed.
            loop.call_soon_threadsafe(deliver, value)

    start(name, work)
    return outcome


class Signal:
    """Wakes the thread or greenlet that created it, from any thread.

    A signal handler can raise an exception at any point in the main thread. So the waiter takes no lock that the sender
    needs, as it would with a `threading.Event`.
    """

    def __init__(self) -> None:
        self._event: Any = None
        if _has_gevent():
            self._event = importlib.import_module("gevent.event").Event()
            self._hub = sys.modules["gevent"].get_hub()
        else:
            self._queue: SimpleQueue[None] = SimpleQueue()

    def send(self) -> None:
        if self._event is None:
            self._queue.put(None)
        else:
            self._hub.loop.run_callback_threadsafe(self._event.set)

    def wait(self, timeout: float) -> bool:
        """Return whether the signal has come in time."""
        if self._event is not None:
            return bool(self._event.wait(timeout))
        try:
            self._queue.get(timeout=timeout)
        except Empty:
            return False
        return True
