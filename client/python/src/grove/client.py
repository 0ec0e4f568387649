"""The client of an ensemble."""

import asyncio
import base64
import inspect
import os
import ssl
from collections.abc import AsyncGenerator, Awaitable, Callable, Sequence
from pathlib import Path
from types import TracebackType
from typing import cast

from grove import _arguments, _servers, _tokens, errors
from grove._cache import Cache
from grove._calls import Calls
from grove._claim import PERMITS_MAX, Claim, Role
from grove._counter import Counter
from grove._link import Link
from grove._members import Members
from grove._outage import Outage
from grove._session import Settings
from grove._states import State
from grove._stream import Stream
from grove._tls import Tls
from grove._usage import with_explained_options
from grove.model import Naming
from grove.recipes import Election, Group, Lock

__all__ = ["Client", "Tls"]


class _Omitted(str):
    """Tells an omitted password from an empty one, which is valid."""

    __slots__ = ()


_NO_PASSWORD: str = _Omitted()


@with_explained_options
class Client(Calls):
    """A session with an ensemble, which provides all operations.

    Requests take effect in the order of the calls, even when many are awaited concurrently. A write is applied exactly
    once, even across failures; reads never go back in time. A call waits at most `request_timeout` seconds, while the
    client moves from member to member; cancelling it discards the response, but does not cancel a write that was
    already sent.

    Use it with `async with`, in one event loop. Not thread-safe.
    """

    def __init__(
        self,
        servers: str | Sequence[str],
        *,
        session_timeout: float = 10.0,
        request_timeout: float = 30.0,
        name: str = "python",
        tls: Tls | None = None,
        user: str | None = None,
        password: str = _NO_PASSWORD,
        learn_members: bool = True,
        token_file: str | Path | None = None,
        token: Callable[[], str | Awaitable[str]] | None = None,
        root: str | None = None,
        lasting: bool = False,
        trace: Callable[[dict[str, str]], object] | None = None,
        zone: str | None = None,
    ) -> None:
        """Prepare a client; `async with` or `open` connects it.

        `servers` are the members, `host:port`, as a list or separated by commas. The session expires `session_timeout`
        seconds after the client has disappeared. `user` and `password` authenticate with the scheme `digest`. With
        `learn_members`, the client also tries the addresses that the ensemble names for its members.

        With a `zone`, the client prefers the members whose setting `zone` has this value. It uses other members while
        none in the zone is ready, and moves back automatically, which its state shows as a short suspension.

        A `lasting` client opens a new session when its session has expired. Its watches and caches continue, and its
        group members and kept ephemerals are recreated. Its locks are lost, and its pending writes fail.

        `trace` is called for each request, in the context of the caller, and puts `traceparent` and `tracestate` of W3C
        Trace Context into the dictionary that it receives, as `opentelemetry.propagate.inject` does.

        With a `root`, which may also end `servers` (`a:4101,b:4101/billing`), all paths are relative to that znode.

        With a user's secret as `password`, the client authenticates as that user. A JWT comes from `token_file`, or
        from the function `token`, which is called in another thread; a coroutine that it returns runs in the client's
        loop. The client fetches a token well before the token expires, at least every minute, and soon after a failure;
        a call has 10 s. A failure of the token source fails only `open`. Later, requests wait for a valid token while
        the session continues.
        """
        addresses, self._root = _servers.parse(servers, root)
        if token is not None and token_file is not None:
            raise ValueError("token and token_file are mutually exclusive")
        if token is not None and not callable(token):
            raise TypeError("token must be a function that returns the token")
        if trace is not None and (not callable(trace) or inspect.iscoroutinefunction(trace)):
            raise TypeError("trace must be a plain function that fills a dictionary")
        super().__init__(_arguments.seconds("request_timeout", request_timeout), trace)
        self._is_lasting = _arguments.flag("lasting", lasting)
        self._token = token if token_file is None else _tokens.of_file(token_file)
        self._addresses = list(dict.fromkeys(addresses))
        self._learn_members = _arguments.flag("learn_members", learn_members)
        self._session_timeout = _arguments.seconds("session_timeout", session_timeout, may_be_infinite=False)
        self._name = _arguments.instance("name", name, str | None, "a str")
        self._zone = _arguments.instance("zone", zone, str | None, "a str") or ""
        self._tls = None if cast(object, tls) is False else _arguments.instance("tls", tls, Tls | None, "a grove.Tls")
        self._tls_context: ssl.SSLContext | None = None
        self._metadata = _authorization(user, password)

    async def open(self) -> Client:
        """Open the session. Raises `RequestTimeoutError` when no member responds in time."""
        link = self._begin()
        try:
            async with asyncio.timeout(self._request_timeout):
                await asyncio.shield(link.session.opened)
        except BaseException as failure:
            await self.close()
            if isinstance(failure, TimeoutError):
                raise link.outage.timeout("could not open a session in time") from None
            raise
        return self

    def _begin(self) -> Link:
        """Begin to open the session; calls wait for it."""
        if self._link:
            raise RuntimeError("a client can be opened only once")
        members, outage = Members(self._addresses, self._learn_members), Outage(self._addresses)
        settings = Settings(
            members, outage, self._dial, self._name, self._session_timeout, self._token, self._root, self._zone
        )
        self._link = Link(settings, self._is_lasting)
        return self._link

    async def close(self) -> None:
        """End the session, and with it its ephemerals. Earlier requests still complete.

        While disconnected it tries to reach a member, for at most the session's timeout and `request_timeout`; then it
        logs a warning and leaves the session to expire. No task or connection is left. May be called repeatedly.
        Cancelling the call does not stop the closing.
        """
        if self._link and self._link.pid == os.getpid():
            await self._link.close(self._close_limit())

    def _close_limit(self) -> float:
        limit = self._link.session.lease.timeout if self._link else 0
        return min(limit, (self._request_timeout or limit) * 0.9)

    async def __aenter__(self) -> Client:
        """Open the session."""
        return await self.open()

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Close the session."""
        await self.close()

    def _dial(self, member: str) -> Stream:
        if self._tls:
            try:
                self._tls_context = self._tls._context()
            except errors.TlsError:
                if not self._tls_context:  # With an earlier TLS context, reuse it: a file may be mid-renewal.
                    raise
        return Stream(member, self._tls_context, self._metadata)

    @property
    def state(self) -> State:
        """The state of the connection."""
        return self._linked().states.current if self._link else State.CONNECTING

    def states(self) -> AsyncGenerator[State]:
        """Yield the state of the connection, now and after every change; CLOSED is the last one.

        When 1,000 states are unread, all are dropped except one EXPIRED.
        """
        return self._linked().states.follow()

    def lock(self, path: str, *, timeout: float | None = None, naming: Naming = Naming.GROVE) -> Lock:
        """Return a lock at this path, for `async with`, which waits at most `timeout` seconds to acquire it.

        With a timeout of 0 it takes a free lock and waits for no holder; its requests have `request_timeout`.
        """
        return Lock(self, path, timeout=timeout, naming=naming)

    def read_lock(self, path: str, *, timeout: float | None = None, naming: Naming = Naming.GROVE) -> Lock:
        """Return the shared side of a read-write lock. A reader waits for all earlier writers."""
        return Lock(self, path, timeout=timeout, naming=naming, claim=Claim(Role.READER))

    def write_lock(self, path: str, *, timeout: float | None = None, naming: Naming = Naming.GROVE) -> Lock:
        """Return the exclusive side of a read-write lock. A `lock` at the same path is a writer, too."""
        return Lock(self, path, timeout=timeout, naming=naming, claim=Claim(Role.WRITER))

    def semaphore(self, path: str, permits: int, *, timeout: float | None = None) -> Lock:
        """Return a lock that at most `permits` contenders hold together. All of them must use the same number."""
        if isinstance(permits, bool) or not isinstance(permits, int) or not 1 <= permits <= PERMITS_MAX:
            raise ValueError(f"a semaphore must have 1 to {PERMITS_MAX} permits")
        return Lock(self, path, timeout=timeout, claim=Claim(Role.LOCK, permits))

    def election(self, path: str, name: bytes | None = None, *, naming: Naming = Naming.GROVE) -> Election:
        """Return a candidate for the election at this path; `async with` waits until it leads."""
        return Election(self, path, data=name, naming=naming)

    def group(self, path: str) -> Group:
        """Return the group at this path."""
        return Group(self, path)

    def counter(self, path: str) -> Counter:
        """Return the counter at this path."""
        return Counter(self, path)

    def cache(self, path: str) -> Cache:
        """Return a cache of the subtree at this path; `async with` or `open` loads it."""
        return Cache(self, path)


def _authorization(user: str | None, password: str | None) -> tuple[tuple[str, str], ...]:
    """Return the gRPC metadata for a digest credential."""
    _arguments.instance("user", user, str | None, "a str")
    _arguments.instance("password", password, str | None, "a str")
    if user == "":
        raise ValueError("user is empty; pass None to connect without credentials")
    has_password = password is not _NO_PASSWORD and password is not None
    if (user and not has_password) or (password and not user):
        raise ValueError("user and password must be given together")
    if not user:
        return ()
    if _arguments.is_secret(user):
        raise ValueError("user must be the user's name; pass the secret as password")
    return (("authorization", f"Basic {base64.b64encode(f'{user}:{password}'.encode()).decode()}"),)
