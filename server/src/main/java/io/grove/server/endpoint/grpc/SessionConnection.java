package io.grove.server.endpoint.grpc;

import io.grove.api.v1.Attach;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.ConnectResponse;
import io.grove.api.v1.Open;
import io.grove.api.v1.Request;
import io.grove.api.v1.Requests;
import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.SerialDrain;
import io.grove.server.endpoint.StreamAudit;
import io.grove.server.endpoint.StreamTimes;
import io.grove.server.endpoint.grpc.mapping.FieldMapping;
import io.grove.server.endpoint.grpc.mapping.Headers;
import io.grove.server.endpoint.grpc.mapping.RejectedException;
import io.grove.server.endpoint.grpc.mapping.RequestMapping;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.session.OutboundFrame;
import io.grove.server.time.FollowUp;
import io.grove.server.tracing.RequestSpan;
import io.grove.server.tracing.Spans;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One session stream. One thread at a time passes the frames in; {@link SessionDrain} sends the outgoing ones. An
 * invalid frame ends the stream, while an invalid request gets an error response and affects no other request. The
 * pipeline checks that the first frame, and only the first, opens or attaches.
 */
final class SessionConnection implements StreamObserver<ConnectRequest> {
    private final MemberCore core;
    private final SessionStream stream;
    private final StreamTimes times;
    private final MemberAddresses members;
    private final @Nullable Spans spans;
    private boolean isHandshakeRead;

    SessionConnection(
            EndpointServices services,
            Headers headers,
            Executor executor,
            ServerCallStreamObserver<ConnectResponse> call) {
        core = services.core();
        spans = services.spans();
        times = new StreamTimes(
                services.meters(), services.ticker(), new StreamAudit(services.audit(), Callers.current()));
        members = new MemberAddresses(services.members()::membership, new Zones(services));
        SessionDrain drain = new SessionDrain(services.config(), headers, members, call, times);
        SerialDrain serial = new SerialDrain(executor, drain::drain);
        // serial::request only hands a task to the executor, so the pipeline may call it under the state lock.
        stream = services.core()
                .pipeline()
                .streams()
                .connect(Callers.current(), Runnable::run, serial::request, SessionDrain::encode);
        drain.connectTo(stream, serial::request);
        serial.follow(services.core()::state, stream.outbox());
        if (Callers.proof().expiresAtMs() != Proof.NEVER) {
            stream.expireWith(Callers.proof());
        }
        call.setOnReadyHandler(serial::request);
        call.setOnCancelHandler(this::disconnected);
        // The close handler runs even when a bug has ended the call.
        call.setOnCloseHandler(this::disconnected);
    }

    private void disconnected() {
        stream.disconnected();
        times.disconnected();
    }

    @Override
    public void onNext(ConnectRequest frame) {
        FollowUp.expect();
        try {
            take(frame);
        } catch (RejectedException e) {
            end(e.rejection());
        } finally {
            FollowUp.run();
        }
    }

    private void take(ConnectRequest frame) {
        // Record liveness first, because other parts of the frame may have to wait.
        stream.alive();
        switch (frame.getFrameCase()) {
            case OPEN -> open(frame.getOpen());
            case ATTACH -> attach(frame.getAttach());
            case REQUESTS -> requests(frame.getRequests());
            case HEARTBEAT -> {
                acknowledge(frame.getHeartbeat().getAcknowledgedWriteNumber());
                stream.heartbeat();
            }
            case CLOSE ->
                stream.close(
                        frame.getClose().hasLinger()
                                ? FieldMapping.durationMs(
                                        "linger", frame.getClose().getLinger())
                                : 0);
            case FRAME_NOT_SET -> throw RejectedException.badArguments("the frame is empty");
        }
    }

    private void open(Open open) {
        isHandshakeRead = true;
        times.handshakeStarted(Operation.OPEN_SESSION);
        ClientLimits.admit(false);
        members.setZone(Zones.name(open.getZone()));
        stream.open(new OpenSessionParams(
                FieldMapping.timeoutMs(open.hasTimeout(), open.getTimeout()),
                open.getClientName(),
                open.getLabelsMap()));
    }

    private void attach(Attach attach) {
        isHandshakeRead = true;
        times.handshakeStarted(Operation.ATTACH_SESSION);
        ClientLimits.admit(true);
        members.setZone(Zones.nameOrNone(attach.getZone()));
        stream.attach(
                FieldMapping.credential(attach.hasSession(), attach.getSession()),
                FieldMapping.notNegative("last_zxid_seen", attach.getLastZxidSeen()));
    }

    private void requests(Requests frame) {
        acknowledge(frame.getAcknowledgedWriteNumber());
        if (frame.getRequestsCount() == 1) {
            request(frame.getRequests(0));
            return;
        }
        stream.hold();
        try {
            frame.getRequestsList().forEach(this::request);
        } finally {
            stream.flush();
        }
    }

    private void request(Request request) {
        CheckedRequest decoded = stream.check(RequestMapping.request(request));
        if (!stream.outbox().isEnded()) {
            Operation operation = RequestMapping.operation(request);
            RequestSpan span = spans == null
                    ? null
                    : spans.begin(operation.label(), request.getTraceparent(), request.getTracestate());
            boolean isApplied = core.state().sessions().hasApplied(times.audit().session(), request.getWriteNumber());
            times.started(request.getXid(), operation, decoded, isApplied, span);
        }
        stream.submit(request.getXid(), request.getWriteNumber(), decoded);
    }

    private void acknowledge(long writeNumber) {
        if (FieldMapping.notNegative("acknowledged_write_number", writeNumber) > 0) {
            stream.acknowledged(writeNumber);
        }
    }

    /** The rejection is queued behind all waiting frames, so that the client still receives them. */
    private void end(Rejection rejection) {
        stream.outbox().offer(new OutboundFrame.Ended(rejection));
    }

    @Override
    public void onError(Throwable cause) {
        disconnected();
    }

    /**
     * The client sends nothing more. Its earlier requests still get responses, until it cancels, or its session expires
     * without heartbeats.
     */
    @Override
    public void onCompleted() {
        if (!isHandshakeRead) {
            end(Rejection.badArguments("the client ended the stream before its first frame"));
        }
    }
}
