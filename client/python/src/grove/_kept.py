"""The ephemerals that a client with `lasting=True` recreates in each new session."""

import asyncio
import contextlib
import copy
import logging
from collections.abc import Callable, Coroutine, Iterator
from typing import Any

from grove import errors
from grove._session import Session
from grove._window import Observer, Pending, is_write
from grove.v1 import common_pb2, session_pb2, tree_pb2

_LOG = logging.getLogger("grove")
_FIRST_DELAY = 0.05
_DELAY_MAX = 2.0


class Kept:
    """Tracks the client's writes: a znode is recreated with its last data and ACL, unless the client deleted it."""

    def __init__(self) -> None:
        self._all: dict[str, tree_pb2.CreateRequest] = {}
        self._creations = 0
        """The number of pending creations."""
        self._deletions: dict[asyncio.Event, Callable[[str], bool]] = {}
        """The pending deletions, each with a predicate for the paths that it deletes."""

    @contextlib.contextmanager
    def creating(self, request: tree_pb2.CreateRequest) -> Iterator[Observer]:
        """Register this znode for recreation in later sessions, if its creation succeeds while the caller waits."""
        again = tree_pb2.CreateRequest()
        again.CopyFrom(request)
        again.if_exists = tree_pb2.IF_EXISTS_FAIL
        if again.create_parents == tree_pb2.CREATE_PARENTS_NO:  # A container parent may vanish with the znode.
            again.create_parents = tree_pb2.CREATE_PARENTS_PERSISTENT
        is_wanted = True

        def on_response(response: session_pb2.Response | None) -> None:
            if is_wanted and response is not None and not response.HasField("error"):
                self._all[again.path] = again

        self._creations += 1
        try:
            yield on_response
        finally:
            self._creations, is_wanted = self._creations - 1, False

    def forget(self, path: str) -> None:
        self._all.pop(path, None)

    def observer(self, request: session_pb2.Request) -> Observer | None:
        """Return a callback that applies a write's outcome to the kept znodes; None if it cannot affect them."""
        if not is_write(request) or not (self._all or self._creations):
            return None
        request = copy.copy(request)  # Copied, because the session adds the client's root to the original's paths.
        parts: list[Any] = [*request.commit.operations] or [request]
        paths = {part.delete.path for part in parts if part.HasField("delete")}
        trees = tuple(f"{part.delete_tree.path}/" for part in parts if part.HasField("delete_tree"))
        is_commit, settled = request.HasField("commit"), asyncio.Event()

        def is_deleted(path: str) -> bool:
            return path in paths or f"{path}/".startswith(trees)

        def on_response(response: session_pb2.Response | None) -> None:
            self._deletions.pop(settled, None)
            settled.set()
            rejection = response.error.reason if response is not None and response.HasField("error") else None
            # A deletion stops the recreation even if it fails with NO_NODE, as it does between two sessions.
            if rejection is None or (rejection == common_pb2.ERROR_REASON_NO_NODE and not is_commit):
                for path in [*filter(is_deleted, self._all if trees else paths)]:
                    self.forget(path)
            if response is not None and rejection is None:
                for part, result in zip(parts, response.commit.results if is_commit else [response], strict=False):
                    self._written(part, result)

        if paths or trees:
            self._deletions[settled] = is_deleted
        return on_response

    def _written(self, part: Any, result: Any) -> None:
        """Apply a successful operation to the kept data and ACL."""
        if isinstance(part, session_pb2.Request) and (kept := self._all.get(part.set_acl.path)):
            kept.acl.CopyFrom(part.set_acl.acl)
        if part.HasField("add"):
            written = tree_pb2.SetRequest(path=part.add.path, data=b"%d" % result.add.value)
        elif part.HasField("set"):
            written = part.set
        elif result.create.outcome == tree_pb2.CREATE_OUTCOME_DATA_SET:
            written = part.create
        else:
            return
        if kept := self._all.get(written.path):
            kept.ClearField("data")
            if written.HasField("data"):
                kept.data = written.data

    def restore(self, session: Session) -> Coroutine[Any, Any, None]:
        """Create all znodes, ahead of the application's requests. The returned coroutine retries the rejected ones."""
        first = [(request, _send(session, request)) for request in self._all.values()]

        async def finish() -> None:
            await asyncio.gather(*(self._restore(session, request, pending) for request, pending in first))

        return finish()

    async def _restore(self, session: Session, request: tree_pb2.CreateRequest, pending: Pending) -> None:
        delay, reason = _FIRST_DELAY, ""
        while True:
            try:
                if (response := await pending.answer).HasField("error"):
                    raise errors.of_answer(response.error)
                return
            except errors.SessionExpiredError, errors.ClosedError:
                return
            except errors.GroveError as problem:
                if problem.reason != reason:
                    _LOG.warning("event=ephemeral_missing path=%s reason=%r", request.path, str(problem))
                reason = problem.reason
            await asyncio.sleep(delay)
            delay = min(_DELAY_MAX, 2 * delay)
            while deletion := next((d for d, concerns in self._deletions.items() if concerns(request.path)), None):
                await deletion.wait()
            if session.end or self._all.get(request.path) is not request:
                return
            pending = _send(session, request)


def _send(session: Session, request: tree_pb2.CreateRequest) -> Pending:
    pending = Pending(session_pb2.Request(create=request))
    session.send(pending)
    return pending
