"""A fake member that implements the session stream, with responses that the test controls."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import grpc
from google.rpc import error_details_pb2, status_pb2

from grove._session import duration
from grove.v1 import common_pb2, session_pb2
from grove.v1.session_pb2 import ConnectRequest, ConnectResponse

CZXID = 7


class FakeMember:
    """In its tree every znode exists, and has the same children: none by default."""

    def __init__(self) -> None:
        self.address = ""
        self.cluster = "grove"
        self.ensemble_id = ""
        self.members: list[str] = []
        self.advice: common_pb2.ZoneAdvice | None = None
        """For clients of the zone east."""
        self._zone = ""
        self.confirmation_limit: float | None = 60
        self.responses_heartbeats = True
        self.responses_requests = True
        self.responses_close = True
        self.has_room_for_watches = True
        self.full_tenant = ""
        self.czxid = CZXID
        self.ctime_ms = 0
        self.children: list[str] = []
        self.rejection = ""
        """If set, the member rejects each open and attach with this reason."""
        self.read_rejections: list[common_pb2.ErrorReason] = []
        self.peers: asyncio.Queue[str] = asyncio.Queue()
        """The client address of each stream."""
        self.heartbeats: asyncio.Queue[None] = asyncio.Queue()
        self.closes: asyncio.Queue[None] = asyncio.Queue()
        self.requests: asyncio.Queue[session_pb2.Request] = asyncio.Queue()
        self._frames: asyncio.Queue[ConnectResponse | str] = asyncio.Queue()
        self._timeout = duration(60)

    def send(self, **frame: Any) -> None:
        self._frames.put_nowait(ConnectResponse(**frame))

    def reject(self, reason: str) -> None:
        """End the stream, and reject further ones."""
        self.rejection = reason
        self._frames.put_nowait(reason)

    async def request(self, operation: str) -> session_pb2.Request:
        """Wait for the next request of this kind."""
        while not (request := await self.requests.get()).HasField(operation):
            pass
        return request

    async def connect(self, frames: AsyncIterator[ConnectRequest], context: Any) -> AsyncIterator[ConnectResponse]:
        first = await anext(frames)
        self.peers.put_nowait(context.peer())
        self._frames = asyncio.Queue()
        outgoing = self._frames
        self._zone = first.open.zone or first.attach.zone
        if first.HasField("open"):
            self._timeout = first.open.timeout
        if self.rejection:
            self.reject(self.rejection)
        else:
            self.send(opened=self._opened())
        reader = asyncio.create_task(self._read(frames))
        try:
            while not isinstance(frame := await outgoing.get(), str):
                yield frame
        finally:
            reader.cancel()
        status = status_pb2.Status()
        status.details.add().Pack(error_details_pb2.ErrorInfo(domain="grove", reason=frame))
        await context.abort(grpc.StatusCode.UNAVAILABLE, "", (("grpc-status-details-bin", status.SerializeToString()),))

    def _opened(self) -> session_pb2.Opened:
        return session_pb2.Opened(
            session={"session_id": 1},
            timeout=self._timeout,
            header={"cluster": self.cluster, "ensemble": self.ensemble_id},
            writes_in_flight_max=10,
            confirmation_limit=duration(self.confirmation_limit) if self.confirmation_limit else None,
            members=self.members,
            zone_advice=self._advice(),
        )

    def _advice(self) -> common_pb2.ZoneAdvice | None:
        return self.advice if self._zone == "east" else None

    async def _read(self, frames: AsyncIterator[ConnectRequest]) -> None:
        async for frame in frames:
            if frame.HasField("close"):
                self.closes.put_nowait(None)
                if self.responses_close:
                    self.send(closed={})
            if frame.HasField("heartbeat"):
                self.heartbeats.put_nowait(None)
                if self.responses_heartbeats:
                    self.send(heartbeat_ack=session_pb2.HeartbeatAck(zone_advice=self._advice()))
            for request in frame.requests.requests:
                self.requests.put_nowait(request)
                if self.responses_requests:
                    self.send(items={"items": [{"response": {"xid": request.xid, **self._result(request)}}]})

    def _result(self, request: session_pb2.Request) -> dict[str, Any]:
        operation = str(request.WhichOneof("operation"))
        stat = {"czxid": self.czxid, "mzxid": self.czxid, "ctime_ms": self.ctime_ms}
        if operation == "add_watch" and not self.has_room_for_watches:
            return {"error": {"reason": common_pb2.ERROR_REASON_OVERLOADED, "metadata": {"limited_by": "watches"}}}
        if operation in ("add_watch", "set") and self.full_tenant:
            return {"error": {"reason": common_pb2.ERROR_REASON_OVERLOADED, "metadata": {"tenant": self.full_tenant}}}
        if operation == "create":
            return {"create": {"path": f"{request.create.path}0000000000", "stat": stat}}
        if operation in ("exists", "list_children", "scan") and self.read_rejections:
            return {"error": {"reason": self.read_rejections.pop()}}
        if operation == "list_children":
            return {operation: {"stat": stat, "names": self.children}}
        return {operation: {"stat": stat} if operation in ("exists", "get") else {}}


@asynccontextmanager
async def fake_member() -> AsyncIterator[FakeMember]:
    member = FakeMember()
    connect = grpc.stream_stream_rpc_method_handler(
        member.connect, ConnectRequest.FromString, ConnectResponse.SerializeToString
    )
    handlers = grpc.method_handlers_generic_handler("grove.v1.SessionService", {"Connect": connect})
    server = grpc.aio.server(handlers=[handlers])
    member.address = f"127.0.0.1:{server.add_insecure_port('127.0.0.1:0')}"
    await server.start()
    try:
        yield member
    finally:
        await server.stop(None)
