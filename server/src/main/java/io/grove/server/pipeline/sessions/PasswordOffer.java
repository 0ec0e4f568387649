package io.grove.server.pipeline.sessions;

import io.grove.command.FeatureLevel;
import io.grove.machine.MachineState;
import io.grove.server.request.Credential;
import io.grove.server.session.MovedPassword;
import io.grove.server.state.LocalState;
import io.grove.server.time.Ticker;
import io.grove.server.write.InternalSession;
import io.grove.session.Session;
import io.grove.tree.Caller;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A {@link MovedPassword replacement password} in the connect response of one stream. It replaces the session's
 * password once the client has certainly read that response. Thread-safe.
 */
public final class PasswordOffer {
    private final LocalState state;
    private final InternalSession internal;
    private final Ticker ticker;
    private final Credential offered;
    private final long readByNanos;
    private final AtomicBoolean isProposed = new AtomicBoolean();

    PasswordOffer(LocalState state, InternalSession internal, Ticker ticker, Session session, byte[] random) {
        this.state = state;
        this.internal = internal;
        this.ticker = ticker;
        this.offered = new Credential(session.id(), MovedPassword.replacement(session.id(), random));
        this.readByNanos = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(session.timeoutMs());
    }

    /** Whether the session needs a replacement, and all members would accept one. */
    static boolean isDue(MachineState root, Session session) {
        return root.featureLevel() >= FeatureLevel.SESSION_SECRETS
                && root.move().isFinished()
                && MovedPassword.isDerived(session);
    }

    /** Whether a client presents a replacement that is not yet its session's password. */
    public static boolean isTakenUp(MachineState root, Credential credential) {
        Session session = root.sessions().find(credential.sessionId());
        return session != null && isDue(root, session) && MovedPassword.canReplace(session, credential.secret());
    }

    public byte[] password() {
        return offered.secret();
    }

    /** Clients ping only after they have read the connect response. */
    public void pinged() {
        replace();
    }

    /**
     * A busy client never pings, and a client may send requests before it has read the connect response. But it waits
     * for that response for at most its session timeout.
     */
    public void requested() {
        if (!isProposed.get() && ticker.nanos() - readByNanos > 0) {
            replace();
        }
    }

    private void replace() {
        if (!isProposed.getAndSet(true)) {
            InternalSession.Write write = new InternalSession.Write(
                    Caller.ENSEMBLE,
                    MovedPassword.replacing(offered.sessionId(), offered.secret()),
                    _ -> {},
                    () -> isProposed.set(false));
            state.locked(() -> internal.submit(write));
        }
    }
}
