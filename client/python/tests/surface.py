"""Prints the public names of the package, one in each line, for `.ci/released`."""

import importlib
import inspect
import re
from collections.abc import Callable, Iterator
from types import ModuleType
from typing import Any


def is_own(thing: object) -> bool:
    return str(getattr(thing, "__module__", "")).partition(".")[0] == "grove"


def of_function(name: str, function: Callable[..., Any]) -> Iterator[str]:
    """Required parameters share a line, so that adding one changes the line. Optional parameters get a line each."""
    required = []
    for place, parameter in enumerate(inspect.signature(function).parameters.values()):
        bare = str(parameter.replace(annotation=parameter.empty, default=parameter.empty))
        text = f"{bare}=" if parameter.kind is parameter.KEYWORD_ONLY else f"{place}:{bare}"
        if parameter.default is parameter.empty:
            required.append(text)
        else:
            yield f"{name} takes {text}"
    yield f"{name}({', '.join(required)}){' async' if inspect.iscoroutinefunction(function) else ''}"


def of_class(name: str, kind: type) -> Iterator[str]:
    yield from (f"{name} is {base.__name__}" for base in kind.__mro__[1:-1] if "._" not in base.__module__)
    for owner in filter(is_own, kind.__mro__):
        assigned = re.findall(r"\bself\.([a-z]\w*)(?: =|:) ", inspect.getsource(owner))
        for member in {*vars(owner), *inspect.get_annotations(owner), *assigned} - {"__annotate_func__"}:
            value = inspect.getattr_static(kind, member, None)
            value = getattr(value, "__func__", value)
            if inspect.isfunction(value) and is_own(value) and not re.match("_[^_]", member):
                if not (value.__doc__ or "").startswith("Created by"):  # Applications do not call this constructor.
                    yield from of_function(f"{name}.{member}", value)
            elif not member.startswith("_"):
                yield f"{name}.{member}"


def of_module(module: ModuleType) -> Iterator[str]:
    defined = [name for name, value in vars(module).items() if getattr(value, "__module__", "") == module.__name__]
    for member in getattr(module, "__all__", defined):
        name, value = f"{module.__name__}.{member}", getattr(module, member)
        if member.startswith("_") or not (is_own(value) or inspect.ismodule(value)):
            continue
        yield name
        if inspect.isclass(value):
            yield from of_class(name, value)
        elif inspect.isfunction(value):
            yield from of_function(name, value)


if __name__ == "__main__":
    # These are the modules that the README shows. The generated package `v1` is checked with the protos.
    for path in ["grove", "grove.operations", "grove.pytest_plugin", "grove.sync", "grove.testing"]:
        for line in of_module(importlib.import_module(path)):
            print(line)
