package io.grove.client.internal.session;

import com.google.protobuf.ByteString;
import io.grove.api.v1.Attach;
import io.grove.api.v1.Close;
import io.grove.api.v1.ConnectRequest;
import io.grove.api.v1.Open;
import io.grove.api.v1.Opened;
import io.grove.api.v1.SessionCredential;
import io.grove.client.ClientConfig;
import io.grove.client.SessionHandover;
import io.grove.client.internal.request.RequestMapping;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The parameters with which a session is opened, attached, closed and handed over. Used on the loop, except for
 * {@link #handover}.
 */
final class SessionHandshake {
    private final ClientConfig config;
    private @Nullable SessionCredential credential;
    private @Nullable Duration linger;
    private volatile @Nullable SessionHandover handover;

    SessionHandshake(ClientConfig config) {
        this.config = config;
        config.identity().session().ifPresent(session -> {
            credential = SessionCredential.newBuilder()
                    .setSessionId(session.sessionId())
                    .setSecret(ByteString.copyFrom(session.secret()))
                    .build();
        });
    }

    /** Whether there is a session to attach to, instead of opening one. */
    boolean hasSession() {
        return credential != null;
    }

    /** The session's ID and secret; null before it is opened. */
    @Nullable SessionCredential credential() {
        return credential;
    }

    /** The first frame of a stream. */
    ConnectRequest first(long lastZxidSeen) {
        if (credential != null) {
            return ConnectRequest.newBuilder()
                    .setAttach(Attach.newBuilder()
                            .setSession(credential)
                            .setLastZxidSeen(lastZxidSeen)
                            .setZone(config.zone()))
                    .build();
        }
        Open.Builder open = Open.newBuilder()
                .setTimeout(RequestMapping.duration(config.sessionTimeout()))
                .setClientName(config.clientName())
                .setZone(config.zone())
                .putAllLabels(config.identity().labels());
        return ConnectRequest.newBuilder().setOpen(open).build();
    }

    /** Processes the response to the first frame; returns the session's id. */
    long opened(Opened response) {
        SessionCredential known = credential == null ? response.getSession() : credential;
        credential = known;
        return known.getSessionId();
    }

    /** Sets how long the session is kept for a successor after this client closes; null ends the session. */
    void setLinger(@Nullable Duration time) {
        linger = time;
    }

    /** The last frame of a stream. */
    ConnectRequest last() {
        Close.Builder close = Close.newBuilder();
        if (linger != null) {
            close.setLinger(RequestMapping.duration(linger));
        }
        return ConnectRequest.newBuilder().setClose(close).build();
    }

    /**
     * Handles the response to Close. If the session is kept for a successor, records what that client needs to continue
     * it.
     */
    void closed(long lastZxidSeen, long lastWriteNumber) {
        if (linger != null && credential != null) {
            handover = new SessionHandover(
                    credential.getSessionId(), credential.getSecret().toByteArray(), lastZxidSeen, lastWriteNumber);
        }
    }

    /** The handover for a successor, if the session was left to one. From any thread. */
    @Nullable SessionHandover handover() {
        return handover;
    }
}
