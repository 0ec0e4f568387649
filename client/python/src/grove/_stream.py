"""One stream to one member, on a connection of its own."""

import asyncio
import ssl

from google.protobuf.message import DecodeError, Message

from grove import errors
from grove._grpc import Call
from grove._lease import Moment
from grove.v1 import session_pb2


class Stream:
    """The frames of a session."""

    def __init__(self, member: str, tls: ssl.SSLContext | None, metadata: tuple[tuple[str, str], ...]) -> None:
        self.member = member
        self._metadata = metadata
        self.call = Call(member, tls)

    async def open(
        self, first: session_pb2.ConnectRequest, connect_limit: float, open_limit: float
    ) -> tuple[session_pb2.Opened, Moment]:
        """Connect, and send the first frame. Returns the response, and when the frame was sent."""
        try:
            async with asyncio.timeout(connect_limit):
                await self.call.connect()
            async with asyncio.timeout(open_limit):
                self.call.begin("/grove.v1.SessionService/Connect", self._metadata)
                sent = Moment.now()
                await self.write(first)
                frame = await self.read()
        except TimeoutError:
            raise self.failure("does not answer") from None
        if not frame.HasField("opened"):
            raise errors.GroveError(f"member {self.member} sent an unexpected frame")
        return frame.opened, sent

    async def write(self, frame: session_pb2.ConnectRequest) -> bool:
        """Send a frame. Returns False when the stream has ended; `read` then raises the reason."""
        return await self.call.write(frame.SerializeToString())

    async def read(self) -> session_pb2.ConnectResponse:
        """Return the next frame; raises the reason when the stream has ended."""
        try:
            return session_pb2.ConnectResponse.FromString(await self.call.read())
        except DecodeError:
            raise self.failure("sent an invalid frame") from None

    async def unary(self, method: str, request: Message, limit: float, token: str = "") -> None:
        """Make one call of the session service instead of opening the stream, and close the connection."""
        try:
            async with asyncio.timeout(limit):
                await self.call.connect()
                metadata = (("authorization", f"Bearer {token}"),) if token else self._metadata
                self.call.begin(f"/grove.v1.SessionService/{method}", metadata)
                await self.call.write(request.SerializeToString(), is_last=True)
                await self.call.read()
        except TimeoutError:
            raise self.failure("does not answer") from None
        finally:
            self.close()

    def failure(self, what: str) -> errors.GroveError:
        """Return the reason to try another member."""
        return errors.RequestTimeoutError(f"member {self.member} {what}", "REQUEST_TIMEOUT")

    def too_old(self) -> errors.GroveError:
        """Return the error of a member whose release this library does not support."""
        step = "upgrade it to 0.3.0 first: docs/operate/upgrade.md, From a release before 0.3"
        return errors.GroveError(f"member {self.member} is older than Grove 0.3.0; {step}", "UNIMPLEMENTED")

    def close(self) -> None:
        self.call.close()
