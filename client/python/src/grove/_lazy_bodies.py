"""Rejects functions whose body runs after the call has returned, and so after a decorator has released its lock."""

import inspect
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager, AbstractContextManager


def reject_function(function: Callable[..., object]) -> None:
    """Raise `TypeError` for the function of a coroutine, a generator or an asynchronous generator."""
    if _is_lazy(function):
        raise _error(function)


def reject_result(function: Callable[..., object], result: object) -> None:
    """Raise `TypeError` if the result of a call shows that another decorator hides such a function."""
    is_generator = inspect.isgenerator(result) and result.gi_code.co_name != "<genexpr>"
    is_manager = isinstance(result, (AbstractContextManager, AbstractAsyncContextManager))
    if inspect.iscoroutine(result):
        result.close()  # Otherwise Python also warns that it was never awaited.
        raise _error(function)
    if is_generator or inspect.isasyncgen(result) or (is_manager and _is_lazy(inspect.unwrap(function))):
        raise _error(function)


def _is_lazy(function: Callable[..., object]) -> bool:
    checks = (inspect.iscoroutinefunction, inspect.isgeneratorfunction, inspect.isasyncgenfunction)
    return any(check(function) for check in checks)


def _error(function: Callable[..., object]) -> TypeError:
    return TypeError(f"a lock cannot decorate {function!r}, which would run without it; take the lock in its body")
