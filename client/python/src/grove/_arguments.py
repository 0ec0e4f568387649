"""Checks the arguments of public calls. Messages name a wrong value's type, because the value may be a secret."""

import enum
import math
import numbers
import operator
import re
from typing import Any

from grove import errors

PATH = re.compile(r"(/(?!\.\.?(/|\Z))[ -.0-~\xa0-\ud7ff\uf900-\uffef]+)+")
"""Matches every valid path except `/`."""

_SECRET = re.compile(r"grove-secret-[\w-]{16}|eyJ[\w-]+\.eyJ|-----BEGIN")


def wrong_type(name: str, value: object, expected: str) -> TypeError:
    return TypeError(f"{name} must be {expected}, not {'None' if value is None else type(value).__name__}")


def instance[T](name: str, value: T, kind: Any, expected: str) -> T:
    if not isinstance(value, kind):
        raise wrong_type(name, value, expected)
    return value


def path(value: str) -> str:
    """Reject an empty or relative path. The member checks the other rules."""
    if not instance("the path", value, str, "a str").startswith("/"):
        raise bad_path(value, "does not start with '/'")
    return value


def bad_path(value: str, problem: str) -> errors.GroveError:
    shown = "(not shown)" if is_secret(value) else value
    return errors.BadArgumentsError(f"path {shown!r} {problem}", "BAD_ARGUMENTS", {"path": shown})


def child(parent: str, name: object) -> str:
    """Return the path of a group member. Its name can be anything with a text form, such as a process id."""
    if isinstance(name, bytes | None):
        raise wrong_type("the name", name, "a str")
    text = str(name)
    if not text or "/" in text:
        raise errors.BadArgumentsError(f"a name in {parent or '/'} must not be empty or contain '/'", "BAD_ARGUMENTS")
    return f"{parent}/{text}"


def data(value: bytes | None, name: str = "data") -> bytes | None:
    """Return data that the caller can no longer change: a copy of a `bytearray` or another buffer."""
    if value is None or isinstance(value, bytes):
        return value
    try:
        return bytes(memoryview(value))
    except TypeError:
        raise wrong_type(name, value, "bytes (convert text with str.encode)") from None


def choice[E: enum.Enum](name: str, value: E, kind: type[E]) -> Any:
    """Return the value of an enum's member."""
    if not isinstance(value, kind):
        raise wrong_type(name, value, "one of " + ", ".join(f"grove.{kind.__name__}.{each.name}" for each in kind))
    return value.value


def flag(name: str, value: bool | None) -> bool:
    """Reject values such as the text "false", which Python treats as true."""
    if value not in (True, False, None):
        raise wrong_type(name, value, "True or False")
    return bool(value)


def integer(name: str, value: int) -> int:
    if isinstance(value, bool) or not hasattr(value, "__index__"):
        raise wrong_type(name, value, "an int")
    return operator.index(value)


def optional_integer(name: str, value: int | None) -> int | None:
    return None if value is None else integer(name, value)


def _number(name: str, value: float) -> float:
    if isinstance(value, bool) or not isinstance(value, numbers.Real):
        raise wrong_type(name, value, "a number of seconds")
    return value


def seconds(name: str, value: float, *, may_be_infinite: bool = True) -> float:
    if not _number(name, value) > 0 or (value == math.inf and not may_be_infinite):
        raise ValueError(f"{name} must be a positive number of seconds, not {value}")
    return value


def time_limit(value: float | None) -> float | None:
    """Check the `timeout` of a wait: None for no limit, and 0 or less, as after a deadline, for no waiting."""
    if value is None:
        return None
    if math.isnan(_number("timeout", value)):
        raise ValueError("timeout must be a number of seconds, not nan")
    return max(value, 0)


def is_secret(text: str) -> bool:
    """Whether a text contains a user's secret, a JWT or PEM content, and so must not appear in a message."""
    return _SECRET.search(text) is not None
