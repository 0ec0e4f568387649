"""Adds the accepted parameters to Python's error for an unknown option or a wrong number of arguments."""

import functools
import inspect
from annotationlib import Format
from collections.abc import Callable
from typing import Any, cast


def explained[F: Callable[..., Any]](function: F, hint: str = "") -> F:
    """Wrap a function or coroutine function. The hint replaces the list of its parameters."""
    signature = inspect.signature(function, annotation_format=Format.FORWARDREF)  # Its class may not be defined yet.
    names = ", ".join(name for name in signature.parameters if name != "self")

    def begin(*args: Any, **kwargs: Any) -> Any:
        try:
            return function(*args, **kwargs)
        except TypeError as error:
            if error.__traceback__ and error.__traceback__.tb_next:  # The function's body has raised it.
                raise
            raise TypeError(f"{error}; {hint or f'the parameters are {names}'}") from None

    async def run(*args: Any, **kwargs: Any) -> Any:
        return await begin(*args, **kwargs)

    return cast(F, functools.wraps(function)(run if inspect.iscoroutinefunction(function) else begin))


def with_explained_options[C: type](kind: C) -> C:
    """Apply `explained` to a class's constructor, and to its methods that have keyword-only options."""
    for name, method in list(vars(kind).items()):
        if inspect.isfunction(method) and (name == "__init__" or method.__code__.co_kwonlyargcount):
            setattr(kind, name, explained(method))
    return kind


def explained_acquire[F: Callable[..., Any]](function: F) -> F:
    """Other libraries' `acquire` takes `blocking` and `timeout`."""
    return explained(function, "pass the time limit as in client.lock(path, timeout=5); 0 does not wait")
