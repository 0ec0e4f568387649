package io.grove.server.entrances;

import io.grove.api.v1.AddWatchRequest;
import io.grove.api.v1.CreateRequest;
import io.grove.api.v1.DeleteRequest;
import io.grove.api.v1.GetRequest;
import io.grove.api.v1.Request;
import io.grove.api.v1.Response;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.WatchMode;
import io.grove.server.testing.StreamClient;
import java.util.Optional;

/** A client of the session stream. */
final class SessionStreamClient implements Client {
    private final GrpcTransport transport;
    private final SessionCredential session;
    private StreamClient stream;
    private long xid;
    private long writeNumber;
    private String createdPath = "";

    SessionStreamClient(GrpcTransport transport) {
        this.transport = transport;
        stream = StreamClient.open(transport.channel(), 3_600_000);
        session = stream.opened().getSession();
    }

    @Override
    public long session() {
        return session.getSessionId();
    }

    @Override
    public String create(String path) {
        writeNumber++;
        createdPath = path;
        return retry();
    }

    @Override
    public void reconnect() {
        stream.cancel();
        stream = StreamClient.attach(transport.channel(), session, 0);
        stream.opened();
    }

    @Override
    public String retry() {
        return send(Request.newBuilder()
                .setWriteNumber(writeNumber)
                .setCreate(CreateRequest.newBuilder().setPath(createdPath)));
    }

    @Override
    public String delete(String path) {
        return send(Request.newBuilder()
                .setWriteNumber(++writeNumber)
                .setDelete(DeleteRequest.newBuilder().setPath(path)));
    }

    @Override
    public String read(String path) {
        return send(Request.newBuilder().setGet(GetRequest.newBuilder().setPath(path)));
    }

    @Override
    public String watch(String path) {
        return send(Request.newBuilder()
                .setAddWatch(AddWatchRequest.newBuilder()
                        .setPath(path)
                        .setMode(WatchMode.WATCH_MODE_PERSISTENT)
                        .setWatchId(xid + 1)));
    }

    private String send(Request.Builder request) {
        stream.send(request.setXid(++xid));
        Response response = stream.response(xid);
        return response.hasError() ? response.getError().getReason().name().replace("ERROR_REASON_", "") : OK;
    }

    @Override
    public String heartbeat() {
        stream.heartbeat();
        return stream.awaitFrame(frame -> frame.hasHeartbeatAck() ? Optional.of(OK) : Optional.empty());
    }

    @Override
    public void leave() {
        transport.leave();
    }
}
