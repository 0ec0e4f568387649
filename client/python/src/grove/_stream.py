"""One stream to one member, on a connection of its own."""

from __future__ import annotations

import asyncio
import json
from typing import Any

import grpc
from grpc import ChannelConnectivity, aio

from grove import errors
from grove._lease import Moment
from grove.v1 import session_pb2

_OPTIONS = (
    ("grpc.use_local_subchannel_pool", 1),  # No other channel shares the connection.
    ("grpc.enable_http_proxy", 0),  # Members are near; a proxy for web pages is not meant for them.
    ("grpc.max_receive_message_length", 64 << 20),
    # The first address of a name may be that of a member which accepts connections and cannot serve them.
    ("grpc.service_config", json.dumps({"loadBalancingConfig": [{"pick_first": {"shuffleAddressList": True}}]})),
    ("grpc.service_config_disable_resolution", 1),
)


class Stream:
    """Each stream has a new channel, which resolves the member's name again."""

    def __init__(
        self, member: str, credentials: grpc.ChannelCredentials | None, metadata: tuple[tuple[str, str], ...]
    ) -> None:
        self.member = member
        self._metadata = metadata
        target = f"dns:///{member}"
        self._channel = (
            aio.secure_channel(target, credentials, options=_OPTIONS)
            if credentials
            else aio.insecure_channel(target, options=_OPTIONS)
        )
        self._call: Any = None

    async def open(
        self, first: session_pb2.ConnectRequest, connect_limit: float, open_limit: float
    ) -> tuple[session_pb2.Opened, Moment]:
        """Connect, and send the first frame. Returns the answer, and when the frame was sent."""
        try:
            async with asyncio.timeout(connect_limit):
                state = self._channel.get_state(try_to_connect=True)
                while state not in (ChannelConnectivity.READY, ChannelConnectivity.TRANSIENT_FAILURE):
                    await self._channel.wait_for_state_change(state)
                    state = self._channel.get_state(try_to_connect=True)
            async with asyncio.timeout(open_limit):
                self._call = self._channel.stream_stream(
                    "/grove.v1.SessionService/Connect",
                    request_serializer=session_pb2.ConnectRequest.SerializeToString,
                    response_deserializer=session_pb2.ConnectResponse.FromString,
                )(metadata=self._metadata)
                sent = Moment.now()
                await self.write(first)
                frame = await self.read()
        except TimeoutError:
            raise self.failure("does not answer") from None
        if not frame.HasField("opened"):
            raise errors.GroveError(f"member {self.member} has sent a frame out of place")
        return frame.opened, sent

    async def write(self, frame: session_pb2.ConnectRequest) -> bool:
        """Send a frame. Returns False when the stream has ended; `read` then says why."""
        try:
            await self._call.write(frame)
        except (aio.AioRpcError, asyncio.InvalidStateError):
            return False
        return True

    async def read(self) -> session_pb2.ConnectResponse:
        """Return the next frame; raises the reason when the stream has ended."""
        call = self._call
        try:
            frame = await call.read()
            if frame is aio.EOF:
                status = await call.code()
                if status is grpc.StatusCode.OK:
                    raise self.failure("has ended the stream")
                raise aio.AioRpcError(
                    status, await call.initial_metadata(), await call.trailing_metadata(), await call.details()
                )
        except aio.AioRpcError as failure:
            raise errors.of_call(failure, self.member) from None
        assert isinstance(frame, session_pb2.ConnectResponse)
        return frame

    def failure(self, what: str) -> errors.GroveError:
        """Return the reason to try another member."""
        return errors.RequestTimeoutError(f"member {self.member} {what}", "REQUEST_TIMEOUT")

    async def close(self) -> None:
        await self._channel.close()
