"""Implements turn watches: a member notifies a waiting contender when it gets the lock, so it needs no reads."""

import asyncio

from grove.v1 import session_pb2, tree_pb2, watch_pb2


class TurnWatch:
    """The member's watch on one contender. It lasts as long as the znode, and at most as long as one stream."""

    def __init__(self, watch_id: int) -> None:
        self.watch_id = watch_id
        self.is_acquired = False
        self.is_deleted = False
        self.decided = asyncio.Event()
        """Set when the contender has acquired the lock, or the watch has ended."""
        self.over = asyncio.Event()
        """Set when the watch has ended: the contender has to read the queue itself."""


class TurnWatches:
    """The contender watches of a session."""

    def __init__(self) -> None:
        self._all: dict[int, TurnWatch] = {}

    def add(self, watch_id: int) -> TurnWatch:
        self._all[watch_id] = TurnWatch(watch_id)
        return self._all[watch_id]

    def handle_response(self, turn: TurnWatch, response: session_pb2.Response | None) -> None:
        """Handle the response to the request that creates the contender; None means that no response will arrive."""
        reported = response.create.turn if response is not None else tree_pb2.TURN_UNSPECIFIED
        if reported == tree_pb2.TURN_COME:
            self._grant(turn.watch_id)
        elif reported != tree_pb2.TURN_OF_OTHERS:
            self._end(turn.watch_id)

    def take(self, event: watch_pb2.WatchEvent) -> None:
        for watch_id in event.watch_ids:
            if event.type == watch_pb2.EVENT_TYPE_NODE_TURN:
                self._grant(watch_id)
            elif turn := self._end(watch_id):
                turn.is_deleted = event.type == watch_pb2.EVENT_TYPE_NODE_DELETED

    def broken(self) -> None:
        """The stream has ended. On the next stream, the same name may belong to another znode."""
        for watch_id in list(self._all):
            self._end(watch_id)

    def _grant(self, watch_id: int) -> None:
        if turn := self._all.get(watch_id):
            turn.is_acquired = True
            turn.decided.set()

    def _end(self, watch_id: int) -> TurnWatch | None:
        if turn := self._all.pop(watch_id, None):
            turn.decided.set()
            turn.over.set()
        return turn
