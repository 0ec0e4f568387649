package io.grove.server.endpoint.zookeeper;

import io.grove.server.endpoint.EndpointServices;
import io.grove.server.endpoint.RejectionLog;
import io.grove.server.metrics.Load;
import io.grove.server.metrics.ServerMeters;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Consistency;
import io.grove.server.request.Credential;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.security.PasswordGuard;
import io.grove.server.session.MovedPassword;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * Serves a client that accepts read-only service from this member's own state while there is no known leader. This does
 * not affect the client's session, if it has one. The service ends as soon as there is a leader, and the client
 * reconnects, registers its watches again and receives the missed events. Use only on the connection's thread.
 */
final class ReadOnlyService {
    /** The interval between checks for a leader. */
    static final long CHECK_MS = 300;

    private static final int PING_XID = -2;
    private static final int IDENTITIES_MAX = 1_000;
    private static final Set<OpCode> OPEN_TO_ALL =
            Set.of(OpCode.PING, OpCode.AUTH, OpCode.SASL, OpCode.WHO_AM_I, OpCode.CLOSE_SESSION);

    /** The last placeholder session id given to a read-only client. These ids are negative. */
    private static final AtomicLong LAST_ID = new AtomicLong();

    private final EndpointServices services;
    private final Connections connections;
    private final RecordWriter writer;
    private final SaslExchange sasl;
    private final EventLoop loop;
    private final Executor resume;
    private final Runnable end;
    private final RequestMapping mapping;
    private Caller caller;
    private SessionId session = SessionId.NONE;
    private boolean isBegun;
    private boolean isWaiting;
    private int timeoutMs;
    private long receivedNanos;

    /**
     * Creates the service.
     *
     * @param resume runs a step on the connection's thread, and then continues to read
     * @param end closes the connection when the service ends
     */
    ReadOnlyService(
            EndpointContext endpoint,
            RecordWriter writer,
            SaslExchange sasl,
            EventLoop loop,
            Executor resume,
            Caller caller,
            Runnable end) {
        this.sasl = sasl;
        this.services = endpoint.services();
        this.connections = endpoint.connections();
        this.writer = writer;
        this.loop = loop;
        this.resume = resume;
        this.caller = caller;
        this.end = end;
        this.mapping = new RequestMapping(new Versions(services.core()::state), Consistency.STALE);
    }

    /** Begins to serve this client, unless its session does not exist or the password is wrong. */
    boolean begin(ConnectFrame handshake) {
        isBegun = true;
        Credential credential = handshake.session();
        if (credential != null && !isKnown(credential)) {
            return false;
        }
        session = credential == null ? SessionId.NONE : credential.sessionId();
        long id = session.isNone() ? LAST_ID.decrementAndGet() : session.value();
        timeoutMs = handshake.timeoutMs(services.config());
        receivedNanos = services.ticker().nanos();
        writer.writeConnected(handshake.readOnly(timeoutMs, id), true);
        checkLater();
        return true;
    }

    /** Whether the connection was given to this service. */
    boolean isBegun() {
        return isBegun;
    }

    /** Whether a read has no response yet, so that later requests must wait. */
    boolean isWaiting() {
        return isWaiting;
    }

    private boolean isKnown(Credential credential) {
        Session session = services.core().state().sessions().find(credential.sessionId());
        return session != null && MovedPassword.resumes(session, credential.secret());
    }

    private void checkLater() {
        Future<?> _ = loop.schedule(this::check, CHECK_MS, TimeUnit.MILLISECONDS);
    }

    private void check() {
        long silentMs = TimeUnit.NANOSECONDS.toMillis(services.ticker().nanos() - receivedNanos);
        if (services.core().isInContact() || silentMs > timeoutMs) {
            end.run();
        } else if (!writer.isClosed()) {
            checkLater();
        }
    }

    /** Handles a request, and responds to it. */
    void take(Frame frame) throws IOException {
        receivedNanos = services.ticker().nanos();
        InputArchive in = Records.in(frame.bytes());
        int bytes = frame.bytes().length;
        RequestHeader header = Records.read(in, new RequestHeader());
        int xid = header.getXid();
        OpCode opCode = OpCode.of(header.getType());
        if (opCode == null) {
            write(xid, ErrorCodes.UNIMPLEMENTED);
            log(Operation.UNKNOWN, "", Rejection.of(RejectionReason.UNIMPLEMENTED, "type " + header.getType()));
            end.run();
            return;
        }
        Rejection stranger = OPEN_TO_ALL.contains(opCode)
                ? null
                : services.core().credentials().rejectionOfUnauthenticated(caller);
        if (stranger != null) {
            write(xid, ErrorCodes.AUTHENTICATION_REQUIRED);
            log(opCode.operation(), "", stranger);
            end.run();
            return;
        }
        if (frame.tooLarge() != null) {
            rejectSkipped(xid, opCode, frame.tooLarge());
            return;
        }
        switch (opCode) {
            case PING -> write(PING_XID, ErrorCodes.OK);
            case AUTH -> authenticate(xid, Records.read(in, new AuthPacket()));
            case CLOSE_SESSION -> {
                write(xid, ErrorCodes.OK);
                end.run();
            }
            // The request's own zxid is repeated, because a newer one would hide missed events from the next restore.
            case SET_WATCHES, SET_WATCHES_2 -> writer.write(xid, in.readLong("relativeZxid"), ErrorCodes.OK);
            case CHECK_WATCHES, REMOVE_WATCHES -> write(xid, ErrorCodes.OK);
            case ADD_WATCH ->
                respond(
                        new RequestInProgress(xid, opCode, List.of(), List.of(), List.of(), bytes, receivedNanos),
                        new Reply.Synced());
            case SASL -> sasl.take(xid, in, origin(), proven -> caller = caller.with(proven));
            case RECONFIG, MULTI -> reject(xid, opCode, "");
            default -> {
                if (opCode.isWrite() || opCode == OpCode.SYNC) {
                    reject(xid, opCode, Texts.orEmpty(in.readString("path"))); // These requests start with a path.
                } else {
                    read(xid, opCode, in, bytes);
                }
            }
        }
    }

    private void rejectSkipped(int xid, OpCode opCode, Rejection tooLarge) {
        // The zxid is 0, because a newer one would hide missed events from the next restore of the client's watches.
        writer.write(xid, 0, opCode.authenticates() ? ErrorCodes.AUTH_FAILED : ErrorCodes.of(tooLarge.reason()));
        log(opCode.operation(), "", tooLarge);
        connections.logIfTooLarge(writer.client(), opCode, tooLarge);
        if (opCode.authenticates()) {
            end.run();
        }
    }

    private PasswordGuard.Origin origin() {
        return new PasswordGuard.Origin(caller, session, null);
    }

    private void authenticate(int xid, AuthPacket packet) {
        if (caller.identities().size() > IDENTITIES_MAX) {
            write(xid, ErrorCodes.AUTH_FAILED);
            log(Operation.AUTHENTICATE, "", Rejection.of(RejectionReason.AUTH_FAILED, "too many identities"));
            end.run();
            return;
        }
        byte[] proof = Objects.requireNonNullElseGet(packet.getAuth(), () -> new byte[0]);
        String scheme = Texts.orEmpty(packet.getScheme());
        Proof result = scheme.equals(Identity.JWT)
                ? Proof.NONE
                : services.core().credentials().examine(origin(), scheme, proof).getNow(null);
        if (result == null
                || (result.rejection() != null && result.rejection().reason() != RejectionReason.AUTH_FAILED)) {
            // The credential cannot be checked immediately, and requests do not wait in read-only mode. The client gets
            // no response, and reconnects.
            end.run();
            return;
        }
        caller = caller.with(result.proven());
        write(xid, ErrorCodes.OK);
    }

    private void read(int xid, OpCode opCode, InputArchive in, int bytes) {
        List<OpCode> operations = new ArrayList<>();
        Request request;
        try {
            request = mapping.request(opCode, in, operations);
        } catch (RejectedException e) {
            write(xid, ErrorCodes.of(e.rejection().reason()));
            log(opCode.operation(), "", e.rejection());
            return;
        } catch (IOException e) {
            write(xid, ErrorCodes.MARSHALLING_ERROR);
            log(opCode.operation(), "", Rejection.badArguments("the request can't be read: " + e));
            return;
        }
        if (request instanceof Request.Read read) {
            request = new Request.Read(read.query(), read.options());
        }
        List<String> paths = RequestMapping.dataPaths(opCode, request);
        submit(new RequestInProgress(xid, opCode, paths, operations, List.of(), bytes, receivedNanos), request);
    }

    /** An expensive read runs on another thread, and any read may have to wait for capacity. */
    private void submit(RequestInProgress inProgress, Request request) {
        Caller asking = caller;
        Object client = session.isNone() ? asking.address() : session;
        Operation operation = inProgress.opCode().operation();
        services.meters()
                .load()
                .add(
                        asking,
                        new Load.Entry(client, operation, false, request.target(), inProgress.bytes()),
                        receivedNanos);
        CompletableFuture<ServerResponse> later = OverloadRetries.submit(
                services.scheduler(),
                timeoutMs,
                () -> services.core().pipeline().unary().submitUnary(request, asking, timeoutMs));
        isWaiting = true;
        if (later.isDone()) {
            completed(inProgress, request, later.join().reply());
        } else {
            CompletableFuture<ServerResponse> _ = later.whenCompleteAsync(
                    (response, failure) -> completed(inProgress, request, response == null ? null : response.reply()),
                    resume);
        }
    }

    private void completed(RequestInProgress inProgress, Request request, @Nullable Reply reply) {
        isWaiting = false;
        if (reply instanceof Rejection rejection) {
            log(inProgress.opCode().operation(), request.target(), rejection);
        } else if (reply != null) {
            measure(inProgress.opCode().operation(), ServerMeters.OK);
        }
        if (reply == null || (reply instanceof Rejection failed && ErrorCodes.isConnectionLoss(failed.reason()))) {
            end.run();
        } else {
            respond(inProgress, reply);
        }
    }

    /** Rejects a request that needs a leader. */
    private void reject(int xid, OpCode opCode, String path) {
        write(xid, ErrorCodes.NOT_READ_ONLY);
        log(opCode.operation(), path, Rejection.of(RejectionReason.NO_LEADER, "this member serves reads only"));
    }

    private void log(Operation operation, String path, Rejection rejection) {
        RejectionLog.log(caller, session, operation, path, rejection);
        services.audit().rejected(caller, session, operation, rejection);
        measure(operation, rejection.reason().label());
    }

    /** Requests are handled one at a time, so the last frame is the one that has received its response. */
    private void measure(Operation operation, String result) {
        services.meters().requestCompleted(operation, result, services.ticker().nanos() - receivedNanos);
    }

    private void respond(RequestInProgress request, Reply reply) {
        connections.logIfTooLarge(writer.client(), request.opCode(), reply);
        ReplyMapping.write(writer, request, zxid(), reply);
    }

    private void write(int xid, int error) {
        writer.write(xid, zxid(), error);
    }

    private long zxid() {
        return services.core().state().zxid();
    }
}
