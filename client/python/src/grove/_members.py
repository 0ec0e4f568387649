"""Which member to try next, and for how long."""

import ipaddress
import random
import re
import time
from collections import deque
from collections.abc import Iterable, Sequence

from grove._zone import ZoneReturn

_ADDRESS = re.compile(r"(\[[0-9a-fA-F:.]+\]|[^\s:/,]+):([0-9]{1,5})")
_FIRST_DELAY = 0.05
_DELAY_MAX = 1.0
_DOUBLINGS_MAX = 10
_LIMIT_MIN = 0.2
_OPENING_TIMEOUT_MIN = 6.0  # Minimum time base for opening, so a short session timeout still allows slow links.


def is_address(text: str) -> bool:
    """Whether this is `host:port`."""
    match = _ADDRESS.fullmatch(text)
    return match is not None and 0 < int(match[2]) < 65536


def _is_local(address: str) -> bool:
    """Whether an address refers to the local machine: loopback or a wildcard."""
    host = address.rpartition(":")[0].strip("[]")
    try:
        number = ipaddress.ip_address(host)
    except ValueError:
        return host.lower() == "localhost"
    return number.is_loopback or number.is_unspecified


def _shuffled(addresses: Iterable[str]) -> deque[str]:
    """Return a random order, so that the clients of a failed member do not all move to the same one."""
    order = list(addresses)
    random.shuffle(order)
    return deque(order)


class Members:
    """The configured addresses, and the addresses learned from members.

    A learned address may be unreachable from here, or lead to another ensemble, so the two kinds alternate. If the last
    member advised members in the client's zone, one of those is tried first.
    """

    def __init__(self, addresses: Sequence[str], learns: bool = True) -> None:
        self._configured = _shuffled(addresses)
        self._learned: deque[str] = deque()
        self._learns = learns
        # The configured addresses not yet tried in vain since an address from a member list first denied the session.
        self._untried: set[str] | None = None
        self._in_zone: list[str] = []
        self._zone = ZoneReturn()
        self.current = self._configured[-1]
        self.failures = 0

    @property
    def round_length(self) -> int:
        """The number of attempts needed to try every address."""
        return 2 * max(len(self._configured), len(self._learned)) if self._learned else len(self._configured)

    @property
    def is_learned(self) -> bool:
        """Whether the current address came from a member list rather than the configuration."""
        return self.current not in self._configured

    def learn(self, addresses: Iterable[str]) -> None:
        """Replace the learned addresses with the current member's list."""
        if self._learns:
            is_here = _is_local(self.current)
            usable = {a for a in addresses if is_address(a) and (is_here or not _is_local(a))}
            self._learned = _shuffled(usable.difference(self._configured))
            if self.current in self._learned:
                self._learned.remove(self.current)
                self._learned.append(self.current)

    def advise(self, in_zone: Iterable[str], is_inside: bool, timeout: float) -> bool:
        """Apply the current member's zone advice, after `learn`; returns whether to leave that member now."""
        self._in_zone = [address for address in in_zone if address in self._configured or address in self._learned]
        return self._zone.is_due(is_inside, bool(self._in_zone), timeout, time.monotonic())

    def limits(self, timeout: float, has_session: bool, lease: float) -> tuple[float, float]:
        """Return the timeouts in seconds for connecting, and then for opening or attaching the session.

        They shrink with the remaining lease, and grow only after it has run out: a load balancer may route to an
        unresponsive member repeatedly.
        """
        if lease:
            connect, attach = (
                min(timeout / 6, max(timeout / 12, lease / 3)),
                min(timeout / 3, max(timeout / 6, lease / 2)),
            )
            return max(_LIMIT_MIN, connect), max(_LIMIT_MIN, attach)
        timeout = timeout if has_session else max(timeout, _OPENING_TIMEOUT_MIN)
        longest = timeout * 2 / 3
        if not has_session:
            return max(_LIMIT_MIN, timeout / self.round_length), longest
        to_connect = timeout / 6 * self._growth
        return min(longest, to_connect), min(longest, 2 * to_connect)

    def served(self) -> None:
        """The current member has opened or attached the session."""
        self.failures = 0
        self._untried = None

    def trusts_rejection(self, has_lease: bool) -> bool:
        """Whether to treat the session as ended when the current address rejects the attach.

        Another ensemble would reject it too. So an address from a member list is trusted only when the lease has run
        out, and every configured address has since been tried without success.
        """
        if not self.is_learned:
            return True
        if self._untried is None:
            self._untried = set(self._configured)
        return not self._untried and not has_lease

    def failed(self, timeout: float, lease: float, stalled_streams: int = 0) -> float:
        """Move to the next address; returns the backoff in seconds, which is short while a lease remains."""
        if self._untried:
            self._untried.discard(self.current)
        if self._in_zone:
            self.current, self._in_zone = random.choice(self._in_zone), []
            kind = self._configured if self.current in self._configured else self._learned
        else:
            kind = self._learned if self._learned and self.current in self._configured else self._configured
            self.current = kind[0]
        kind.remove(self.current)
        kind.append(self.current)
        most = min(_DELAY_MAX, timeout / (24 if lease else 12), _FIRST_DELAY * max(self._growth, 1 << stalled_streams))
        self.failures += 1
        return random.uniform(0, most)

    @property
    def _growth(self) -> int:
        """The backoff factor, which doubles each time all addresses have failed."""
        return 1 << min(self.failures // self.round_length, _DOUBLINGS_MAX)
