"""Checks of what one tenant's applications have recorded. Times are seconds on the monotonic clock."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate, pairwise

EXPIRY_BOUND_SECONDS = 17
"""The longest time until a dead client's session expires, for a timeout of 10 s: docs/reference/guarantees.md."""


@dataclass(frozen=True)
class Operation:
    """A successful call on the tenant's counter: adding 1 under the lock, or a linearizable read."""

    client: str
    is_write: bool
    began: float
    ended: float
    value: int


@dataclass(frozen=True)
class Hold:
    """An interval in which a client was certain that it held the tenant's lock."""

    client: str
    began: float
    ended: float
    token: int


@dataclass(frozen=True)
class Excuse:
    """An interval, such as an election, after which the deadline for a session's expiry starts again."""

    began: float
    ended: float


def _higher(one: Operation, other: Operation) -> Operation:
    return other if other.value > one.value else one


def check_counter(operations: Sequence[Operation]) -> Iterator[str]:
    """Yield violations of linearizability. These include lost writes, which make the counter decrease.

    Each write returns the new value, so the values give the only possible order, which has to respect real time.
    """
    writes = sorted((one for one in operations if one.is_write), key=lambda one: one.value)
    for first, second in pairwise(writes):
        if first.value == second.value:
            yield f"two writes return the same value: {first}, {second}"
    by_end = sorted(operations, key=lambda one: one.ended)
    ends = [one.ended for one in by_end]
    highest = list(accumulate(by_end, _higher))
    for one in operations:
        earlier = bisect_left(ends, one.began)
        if earlier and one.value < highest[earlier - 1].value + one.is_write:
            yield f"{one} does not follow {highest[earlier - 1]}"


def check_holders(holds: Iterable[Hold]) -> Iterator[str]:
    """Yield overlapping holders, and fencing tokens that do not increase."""
    for first, second in pairwise(sorted(holds, key=lambda one: one.began)):
        if second.began <= first.ended:
            yield f"a lock has two holders: {first}, {second}"
        if second.token <= first.token:
            yield f"a fencing token does not increase: {first}, {second}"


def handovers(holds: Iterable[Hold], excuses: Sequence[Excuse]) -> Iterator[tuple[float, Hold]]:
    """Yield each holder with its wait since the previous holder got the lock, or since a later `Excuse` ended."""
    for first, second in pairwise(sorted(holds, key=lambda one: one.began)):
        since = first.began
        if second.began - since > 1:
            since = max([since, *(one.ended for one in excuses if one.began < second.began)])
        yield second.began - since, second
