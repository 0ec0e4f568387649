package io.grove.server.pipeline.sessions;

import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.Renewal;
import io.grove.server.state.LocalState;
import io.grove.session.Session;
import io.grove.tree.SessionId;
import java.util.concurrent.CompletableFuture;

/** A pending unary heartbeat. Compared by identity. */
public final class KeepAliveCall implements Renewal {
    private final LocalState state;
    private final SessionId sessionId;
    private final long timeoutMs;
    private final CompletableFuture<ServerResponse> response = new CompletableFuture<>();

    KeepAliveCall(LocalState state, SessionId sessionId, long timeoutMs) {
        this.state = state;
        this.sessionId = sessionId;
        this.timeoutMs = timeoutMs;
    }

    CompletableFuture<ServerResponse> response() {
        return response;
    }

    @Override
    public SessionId sessionId() {
        return sessionId;
    }

    @Override
    public long timeoutMs() {
        return timeoutMs;
    }

    @Override
    public int takeHeartbeats() {
        return 1;
    }

    @Override
    public boolean isOver() {
        return state.current().sessions().findUsable(sessionId) == null;
    }

    @Override
    public void confirmed(int heartbeats) {
        Session session = state.current().sessions().findUsable(sessionId);
        // A session that is kept for another client to attach has a second timeout. Report the shorter one, because the
        // attach may happen at any time.
        complete(
                session == null
                        ? expired(sessionId)
                        : new Reply.KeptAlive(Math.min(session.timeoutMs(), session.expiryTimeoutMs())));
    }

    @Override
    public void abandon() {
        complete(isOver() ? expired(sessionId) : UNCONFIRMED);
    }

    public static Reply.Rejection expired(SessionId sessionId) {
        return Reply.Rejection.of(RejectionReason.SESSION_EXPIRED, "session " + sessionId + " does not exist");
    }

    private void complete(Reply reply) {
        response.complete(ServerResponse.at(state.current().zxid(), reply));
    }
}
