"""The client of an ensemble."""

from __future__ import annotations

import asyncio
import base64
import contextlib
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from types import TracebackType

import grpc

from grove import _pem, _root, _tokens, errors
from grove._calls import Calls
from grove._members import Members, is_address
from grove._session import Session
from grove._stream import Stream
from grove.model import Naming
from grove.recipes import Election, Group, Lock


@dataclass(frozen=True, slots=True)
class Tls:
    """Secures the connections, with files in PEM (certificates also in DER), which are read again for each connection.

    `ca` has the certificates of the authorities that sign those of members. `certificate` and `key` are the client's
    own, if the ensemble asks for one.
    """

    ca: str | Path
    certificate: str | Path | None = None
    key: str | Path | None = None

    def __post_init__(self) -> None:
        """Refuse a certificate without a key, and a file that is missing or in another form."""
        if (self.certificate is None) != (self.key is None):
            raise ValueError("a client's certificate and its key are given together or not at all")
        self.credentials()

    def credentials(self) -> grpc.ChannelCredentials:
        """Read the files."""
        key = _pem.key(self.key) if self.key else None
        chain = _pem.certificates(self.certificate) if self.certificate else None
        return grpc.ssl_channel_credentials(_pem.certificates(self.ca), key, chain)


class Client(Calls):
    """A session with an ensemble, and all that can be done in it.

    Requests take effect in the order of the calls, also when many are awaited at once. A write is applied exactly once,
    whatever breaks between; reads never go back in time. A call waits at most `request_timeout` seconds, while the
    client moves from member to member; cancelling it gives up the answer, not a write that was already sent.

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
        password: str = "",
        learn_members: bool = True,
        token_file: str | Path | None = None,
        token: Callable[[], str | Awaitable[str]] | None = None,
        root: str | None = None,
    ) -> None:
        """Prepare a client; `async with` or `open` connects it.

        `servers` are the members, `host:port`, as a list or separated by commas. The session ends `session_timeout`
        seconds after the client has disappeared. `user` and `password` prove an identity of scheme `digest`. With
        `learn_members`, the client also tries the addresses that the ensemble names for its members.

        With a `root`, which may also end `servers` (`a:4101,b:4101/billing`), all paths are relative to that znode.

        With a user's secret as `password`, the client proves that user. A JWT comes from `token_file`, or from the
        function `token`, which is called in another thread; a coroutine that it returns runs in the client's loop. The
        client asks well before the token expires, at least every minute, and soon after a failure; a call has 10 s.
        Only `open` fails with the source. Later, requests wait for a valid token while the session continues.
        """
        addresses, self._root = _root.split(servers, root)
        for address in addresses:
            if not is_address(address):
                raise ValueError(f"{address!r} is no address of a member, host:port")
        if not addresses:
            raise ValueError("at least one member is needed")
        if not (session_timeout > 0 and request_timeout > 0):
            raise ValueError("timeouts are positive numbers of seconds")
        if token is not None and token_file is not None:
            raise ValueError("token and token_file exclude each other")
        if token is not None and not callable(token):
            raise TypeError("token is a function that returns the token")
        super().__init__(request_timeout)
        self._token = token if token_file is None else _tokens.of_file(token_file)
        self._addresses = list(dict.fromkeys(addresses))
        self._learn_members = learn_members
        self._session_timeout = session_timeout
        self._name = name
        self._tls = tls
        self._credentials = tls.credentials() if tls else None
        self._metadata: tuple[tuple[str, str], ...] = ()
        if user is not None:
            proof = base64.b64encode(f"{user}:{password}".encode()).decode()
            self._metadata = (("authorization", f"Basic {proof}"),)

    async def open(self) -> Client:
        """Open the session. Raises `RequestTimeoutError` when no member does it in time."""
        if self._session:
            raise RuntimeError("a client is opened once")
        members = Members(self._addresses, self._learn_members)
        session = Session(members, self._dial, self._name, self._session_timeout, self._token, self._root)
        self._session = session
        try:
            async with asyncio.timeout(self._request_timeout):
                await asyncio.shield(session.opened)
        except BaseException as failure:
            problem = session.problem
            await self.close()
            if isinstance(failure, TimeoutError):
                raise errors.RequestTimeoutError(f"no session in time: {problem}", "REQUEST_TIMEOUT") from None
            raise
        return self

    async def close(self) -> None:
        """End the session, and with it its ephemerals. Requests that were made before are still answered.

        Without a member it tries to reach one, for at most the session's timeout and `request_timeout`; then it logs a
        warning and leaves the session to expire. No task or connection is left. May be called repeatedly.
        """
        if self._session:
            limit = self._session.lease.timeout
            try:
                await self._session.close(min(limit, (self._request_timeout or limit) * 0.9))
            finally:
                for task in self._background:
                    task.cancel()
            if self._background:
                await asyncio.wait(self._background)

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
            # A file that is being renewed: the last ones still apply.
            with contextlib.suppress(OSError, errors.TlsError):
                self._credentials = self._tls.credentials()
        return Stream(member, self._credentials, self._metadata)

    def lock(self, path: str, *, timeout: float | None = None, naming: Naming = Naming.GROVE) -> Lock:
        """Return a lock at this path, for `async with`, which takes at most `timeout` seconds to get it.

        With a timeout of 0 it takes a free lock and waits for no holder; its requests have `request_timeout`.
        """
        return Lock(self, path, timeout=timeout, naming=naming)

    def election(self, path: str, name: bytes | None = None, *, naming: Naming = Naming.GROVE) -> Election:
        """Return a candidate for the election at this path; `async with` waits until it leads."""
        return Election(self, path, data=name, naming=naming)

    def group(self, path: str) -> Group:
        """Return the group at this path."""
        return Group(self, path)
