"""The root (chroot) of a client. Only this module sees absolute paths: it rewrites requests, responses and events."""

import re
from collections.abc import Iterator
from typing import Any

from google.protobuf.message import Message

from grove import errors
from grove.v1 import common_pb2, session_pb2, tree_pb2

_ABOVE = "(above the root) "
_SEQUENTIAL = frozenset(value for name, value in tree_pb2.CreateMode.items() if name.endswith("_SEQUENTIAL"))


def add(root: str, request: session_pb2.Request) -> None:
    """Make the paths of a request absolute. An invalid path stays invalid, so that the member rejects it."""
    for index, part in enumerate(request.commit.operations or [request]):
        for message in _with_paths(part):
            if message.path == "/" and isinstance(message, tree_pb2.DeleteRequest | tree_pb2.DeleteTreeRequest):
                metadata = {"path": "/"} if part is request else {"path": "/", "failed_operation": str(index)}
                raise errors.BadArgumentsError("the root '/' can't be deleted", "BAD_ARGUMENTS", metadata)
            message.path = _absolute(root, message)


def _absolute(root: str, message: Any) -> str:
    path: str = message.path
    if not path and isinstance(message, tree_pb2.ListEphemeralsRequest | tree_pb2.ListQuotasRequest):
        return root
    # A sequential create of `/` keeps the slash, so that the sequence number names a child of the root.
    if path == "/" and not (isinstance(message, tree_pb2.CreateRequest) and message.mode in _SEQUENTIAL):
        return root
    return root + path if path.startswith("/") else path


def remove(root: str, item: session_pb2.Item) -> None:
    """Make the paths of a response or an event relative."""
    for message in _with_paths(item):
        if isinstance(message, common_pb2.Error):
            _remove_from_error(root, message)
        elif isinstance(message, tree_pb2.ListEphemeralsResponse):
            message.paths[:] = [_relative(root, path) for path in message.paths]
        else:
            message.path = _relative(root, message.path)


def _remove_from_error(root: str, error: common_pb2.Error) -> None:
    paths = {name: value for name, value in error.metadata.items() if value.startswith("/")}
    error.metadata.update({name: _relative(root, path) for name, path in paths.items()})
    # Finds the paths in the error message. A name may have spaces, so the known paths are matched first. A quoted '/'
    # is a character, not a path.
    known = "|".join(map(re.escape, sorted({*paths.values(), root, "/"}, key=len, reverse=True)))
    any_path = rf"(?<![^ '(])(?!(?<=')/')(?:{known})[^ ',:;)]*"
    text = re.sub(any_path, lambda path: _relative(root, path[0]), error.message)
    if error.reason == common_pb2.ERROR_REASON_NO_NODE:  # The missing znode may be the root itself.
        text += f" (the client's root is {root})"
    error.message = text


def _relative(root: str, path: str) -> str:
    if path == root or path.startswith(f"{root}/"):
        return path[len(root) :] or "/"
    return _ABOVE + path if path.startswith("/") else path


def _with_paths(message: Any) -> Iterator[Any]:
    """Yield the messages within this one that have paths."""
    fields = message.DESCRIPTOR.fields_by_name
    if "path" in fields or "paths" in fields or isinstance(message, common_pb2.Error):
        yield message
        return
    for field, value in message.ListFields():
        if field.message_type and field.name != "stat":
            for part in (value,) if isinstance(value, Message) else value:
                yield from _with_paths(part)
