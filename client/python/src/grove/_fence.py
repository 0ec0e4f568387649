"""The path of a holder's znode, as the condition of a commit."""

from typing import Any


class HolderPath(str):
    """A path that also identifies its znode by czxid: sequence numbers restart when a lock's parent is deleted."""

    czxid: int
    mzxid: int

    @staticmethod
    def of(path: str, czxid: int) -> HolderPath:
        own = HolderPath(path)
        own.czxid = own.mzxid = czxid
        return own


def seen(path: str, response: Any) -> Any:
    """If `path` is a lock holder's, store the write's mzxid in it for later commit checks. Returns the response."""
    if isinstance(path, HolderPath) and response.stat.czxid == path.czxid:
        path.mzxid = max(path.mzxid, response.stat.mzxid)
    return response
