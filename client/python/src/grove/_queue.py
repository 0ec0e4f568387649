"""The contenders of a path. Contenders from all libraries form one queue, ordered by sequence number."""

import asyncio
import re
from collections.abc import Iterable
from typing import Any

from grove import errors
from grove._calls import Calls
from grove._claim import Claim, Role
from grove._held import OwnZnode
from grove._watches import ChangeType
from grove.model import Znode
from grove.v1 import session_pb2, tree_pb2

_CONTENDER = re.compile(r"(.*(?:lock-|candidate-|latch-|__lock__|__rlock__|__READ__|__WRIT__))([0-9]{10,})", re.DOTALL)
_READERS = ("__READ__", "__rlock__")
_DIGITS = 10
_SHORT_QUEUE = 32


def _parts(name: str) -> tuple[str, str]:
    """Return prefix and number of a contender's name; both are empty for other names."""
    match = _CONTENDER.fullmatch(name)
    return (match[1], match[2]) if match else ("", "")


def _in_order(names: Iterable[str], before: str | None = None) -> list[str]:
    """Return the contenders among these names in queue order, up to but excluding `before`."""
    positions = sorted({(int(number), name) for name in names if (number := _parts(name)[1])})
    end = None if before is None else int(_parts(before)[1])
    return [name for number, name in positions if end is None or number < end]


class Queue:
    """Reads the queue at a path. Its methods raise `NoNodeError` when the path does not exist."""

    def __init__(self, client: Calls, path: str) -> None:
        self._client = client
        self._path = path
        self.has_unreadable = False  # Whether a contender's ACL denies reading; it then causes no watch events.

    async def contenders(self) -> list[str]:
        """Return the names of all contenders, in order."""
        return _in_order(await self._names())

    async def awaited(self, claim: Claim, name: str) -> str | None:
        """Return the contender that this contender must wait for; None when it has acquired the lock.

        Raises `BadArgumentsError` when an earlier contender with Grove's naming belongs to another kind of recipe.
        """
        if claim.role is not Role.READER and claim.permits == 1:
            earlier = await self._earlier(name)
            self._reject_other_kinds(claim, (await self._some_claims(claim, earlier)).values())
            return earlier[-1] if earlier else None
        claims = await self._all_claims()
        earlier = _in_order(claims, name)
        self._reject_other_kinds(claim, (claims[other] for other in earlier))
        if claim.role is Role.READER:
            earlier = [other for other in earlier if claims[other] != claim and not _parts(other)[0].endswith(_READERS)]
        elif len(earlier) < claim.permits:
            earlier = [other for other in earlier if _parts(other)[0] != _parts(name)[0]]
        return earlier[-1] if earlier else None

    async def wait_behind(self, name: str, own: OwnZnode) -> None:
        """Return when the contender with this name, or the caller's znode, may be gone."""
        async with (
            self._client.watch(f"{self._path}/{name}", types=[ChangeType.DELETED]) as predecessor,
            self._client.watch(own.path, types=[ChangeType.DELETED]) as itself,
        ):
            # Checks the caller's znode last: if it still exists, the queue was not recreated and `name` was not reused.
            if not await self.read(name, optional=True) or not await own.mzxid():
                return
            deletions = [asyncio.create_task(watch.next(), name="grove-queue") for watch in (predecessor, itself)]
            try:
                await asyncio.wait(deletions, return_when=asyncio.FIRST_COMPLETED)
            finally:
                for deletion in deletions:
                    deletion.cancel()
                await asyncio.gather(*deletions, return_exceptions=True)

    async def _earlier(self, name: str) -> list[str]:
        """Return contenders before this one, in order: the first, the last, and all that have another prefix.

        Names with the same prefix are sorted like their numbers, so a long queue is read only at its two ends.
        """
        page = await self._page(self._listing(page_size=_SHORT_QUEUE))
        if not page.next_page_token:
            return _in_order(page.names, name)
        prefix, number = _parts(name)
        if len(number) > _DIGITS:  # Numbers of different lengths are not sorted like text.
            return _in_order(await self._names(), name)
        names = await self._names(before=f"{prefix}0") + await self._names(after=f"{prefix}:")  # `:` follows `9`.
        for order in (tree_pb2.CHILD_ORDER_ASCENDING, tree_pb2.CHILD_ORDER_DESCENDING):
            names += await self._end(self._listing(after=prefix, before=name, order=order, page_size=1), name)
        return _in_order(names, name)

    async def _some_claims(self, own: Claim, earlier: list[str]) -> dict[str, Claim | None]:
        """Return what the earlier contenders request, by name.

        Only the data distinguishes a semaphore from a lock, so it is read for the first and the last contender.
        """
        claims = {}
        for name in earlier:
            prefix = _parts(name)[0]
            by_name = Claim.of(prefix, None)
            is_at_end = prefix == "lock-" and name in (earlier[0], earlier[-1])
            if by_name and (by_name.kind != own.kind or is_at_end) and (znode := await self.read(name, optional=True)):
                claims[name] = Claim.of(prefix, znode.data)
        return claims

    async def _all_claims(self) -> dict[str, Claim | None]:
        try:
            entries = await self._client.list_children(self._path or "/", with_data=True, ephemeral=True)
        except errors.NoAuthError:  # A contender that this client may not read is still waited for.
            self.has_unreadable = True
            return dict.fromkeys(await self._names())
        return {entry.name: Claim.of(_parts(entry.name)[0], entry.data) for entry in entries}

    def _reject_other_kinds(self, own: Claim, others: Iterable[Claim | None]) -> None:
        for other in others:
            if other and other.kind != own.kind:
                text = f"{self._path} is in use as {other.kind}, and cannot also be {own.kind}"
                raise errors.BadArgumentsError(text, "BAD_ARGUMENTS", {"path": self._path})

    async def read(self, name: str, *, optional: bool = False) -> Znode | None:
        """Return the znode of a contender; None when it is gone, or when it is optional and may not be read."""
        try:
            return await self._client.get(f"{self._path}/{name}")
        except errors.NoAuthError:
            if not optional:
                raise
            self.has_unreadable = True
        except errors.NoNodeError:
            pass
        return None

    def _listing(self, **options: Any) -> tree_pb2.ListChildrenRequest:
        return tree_pb2.ListChildrenRequest(path=self._path or "/", filter=tree_pb2.CHILD_FILTER_EPHEMERAL, **options)

    async def _page(self, listing: tree_pb2.ListChildrenRequest) -> tree_pb2.ListChildrenResponse:
        return (await self._client._request(session_pb2.Request(list_children=listing))).list_children

    async def _names(self, **bounds: str) -> list[str]:
        return await self._client._all_children(self._listing(**bounds))

    async def _end(self, listing: tree_pb2.ListChildrenRequest, name: str) -> list[str]:
        """Read pages until one has a contender before this one."""
        while True:
            page = await self._page(listing)
            if (found := _in_order(page.names, name)) or not page.next_page_token:
                return found
            listing.page_token = page.next_page_token
