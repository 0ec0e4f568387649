"""The path of a holder's znode, as the condition of a commit."""

from __future__ import annotations

from typing import Any


class HolderPath(str):
    """A path that knows which znode it means: the numbers in a lock start again when its parent was deleted."""

    czxid: int
    mzxid: int

    @staticmethod
    def of(path: str, czxid: int) -> HolderPath:
        own = HolderPath(path)
        own.czxid = own.mzxid = czxid
        return own


def seen(path: str, answer: Any) -> Any:
    """Return the answer to a write. A check can compare only the mzxid, so the path follows its holder's writes."""
    if isinstance(path, HolderPath) and answer.stat.czxid == path.czxid:
        path.mzxid = max(path.mzxid, answer.stat.mzxid)
    return answer
