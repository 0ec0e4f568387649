package io.grove.server.endpoint.zookeeper;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.request.Credential;
import io.grove.server.session.OutboundFrame;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.jspecify.annotations.Nullable;

/**
 * The first frame of a connection: it opens a session or attaches to one.
 *
 * @param request the client's connect request
 * @param hasReadOnly whether the frame has the read-only flag, which the response then needs too; old clients omit it
 */
record ConnectFrame(ConnectRequest request, boolean hasReadOnly) {
    /** The size of the C client's password buffer. */
    static final int PASSWORD_BYTES = 16;

    private static final int BYTES_BEFORE_PASSWORD =
            Integer.BYTES + Long.BYTES + Integer.BYTES + Long.BYTES + Integer.BYTES;

    static ConnectFrame read(byte[] frame) throws IOException {
        // A spare byte makes the read-only flag read as false if an old client omits it.
        ConnectRequest request = Records.read(Records.in(Arrays.copyOf(frame, frame.length + 1)), new ConnectRequest());
        return new ConnectFrame(request, frame.length > BYTES_BEFORE_PASSWORD + password(request).length);
    }

    private static byte[] password(ConnectRequest request) {
        return Objects.requireNonNullElseGet(request.getPasswd(), () -> new byte[0]);
    }

    /**
     * Whether the session belongs to another ensemble. A negative session id can be valid here only after a migration
     * from ZooKeeper.
     */
    boolean isOfAnother(MachineState state) {
        return request.getSessionId() < 0 && !state.move().isFinished();
    }

    /** Whether the session id is a placeholder that a member issued in read-only mode. */
    boolean isOfNoSession() {
        return request.getSessionId() < 0 && request.getSessionId() >= Integer.MIN_VALUE;
    }

    /**
     * Whether the client has seen a newer zxid than this state's, such as the opening of its session, whose id is that
     * zxid.
     */
    boolean isAheadOf(MachineState state) {
        long session = request.getSessionId();
        return request.getLastZxidSeen() > state.zxid()
                || (session > state.zxid() && state.sessions().find(new SessionId(session)) == null);
    }

    /** Whether the client accepts a read-only member. */
    boolean allowsReadOnly() {
        return hasReadOnly && request.getReadOnly();
    }

    /** The requested session timeout, adjusted to the limits of the ZooKeeper ports. */
    int timeoutMs(GroveConfig config) {
        return Math.toIntExact(Math.max(
                config.zooKeeperSessionTimeoutMinMs(),
                Math.min(config.get(Settings.SESSION_TIMEOUT_MAX), request.getTimeOut())));
    }

    /** The session to attach to, null for a new one. */
    @Nullable Credential session() {
        return request.getSessionId() == 0
                ? null
                : new Credential(new SessionId(request.getSessionId()), password(request));
    }

    /** The response for an open session. A client that attached keeps its password, unless it gets a new one. */
    ConnectResponse opened(OutboundFrame.Opened opened) {
        return new ConnectResponse(
                0,
                Math.toIntExact(opened.timeoutMs()),
                opened.sessionId().value(),
                Objects.requireNonNullElseGet(opened.secret(), () -> password(request)),
                false);
    }

    /** The response in read-only mode, which opens no session in the ensemble. */
    ConnectResponse readOnly(int timeoutMs, long sessionId) {
        return new ConnectResponse(0, timeoutMs, sessionId, password(request), true);
    }

    /** The response when the session has expired or belongs to another client. */
    static ConnectResponse expired() {
        return new ConnectResponse(0, 0, 0, new byte[PASSWORD_BYTES], false);
    }
}
