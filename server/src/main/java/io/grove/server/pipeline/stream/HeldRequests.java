package io.grove.server.pipeline.stream;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.security.PasswordGuard;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import io.grove.tree.Identity;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the requests of one stream until its session is attached, and while its credential is verified. Guarded by the
 * state lock, unless a method says otherwise.
 */
final class HeldRequests {
    private static final long RETRY_AFTER_MS = 100;

    /**
     * A client may have as many reads in flight as writes, and send each in a frame with an acknowledgement. The fifth
     * part is for heartbeats and credentials.
     */
    private static final int STEPS_PER_WRITE = 5;

    private final LocalState state;
    private final Credentials credentials;
    private final Scheduler scheduler;
    private final GroveConfig config;
    private final AdmissionController.Share share;
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private boolean isPasswordWaiting;
    private volatile @Nullable StreamRequests open;

    private record Held(Consumer<StreamRequests> step, long bytes) {}

    HeldRequests(
            LocalState state,
            Credentials credentials,
            Scheduler scheduler,
            GroveConfig config,
            AdmissionController.Share share) {
        this.state = state;
        this.credentials = credentials;
        this.scheduler = scheduler;
        this.config = config;
        this.share = share;
    }

    /**
     * The attached stream's request handler; null while requests are held, so that no lock-free read overtakes them.
     * Needs no lock.
     */
    @Nullable StreamRequests open() {
        return open;
    }

    boolean isPasswordWaiting() {
        return isPasswordWaiting;
    }

    /** Queues the step that handles a request of this size, 0 for heartbeats; returns null, or the rejection. */
    Reply.@Nullable Rejection add(Consumer<StreamRequests> step, long bytes) {
        Reply.Rejection rejection = held.size() >= STEPS_PER_WRITE * config.get(Settings.WRITES_IN_FLIGHT_MAX)
                ? Reply.Rejection.overloaded(
                        Overload.REQUESTS, "too many requests await the session or a login", RETRY_AFTER_MS)
                : bytes == 0 ? null : share.admit(bytes);
        if (rejection == null) {
            held.addLast(new Held(step, bytes));
        }
        return rejection;
    }

    /** Runs the held requests, until one of them has to wait for a password check. */
    void run(StreamRequests attached) {
        while (!isPasswordWaiting && !held.isEmpty()) {
            Held next = held.removeFirst();
            if (next.bytes() > 0) {
                // Release the request's memory reservation, because the step reserves it again.
                share.release(next.bytes());
            }
            next.step().accept(attached);
        }
        open = isPasswordWaiting ? null : attached;
        attached.connection().holdBack(isPasswordWaiting || attached.identity().awaitsToken());
    }

    /** Verifies a credential. If that takes time, all later requests wait behind it. Needs no lock. */
    void authenticate(StreamRequests attached, long xid, Request request) {
        SessionConnection from = attached.connection();
        if (from.isReleased() || from.outbox().isEnded()) {
            return;
        }
        boolean isToken =
                request instanceof Request.Authenticate shown && shown.scheme().equals(Identity.JWT);
        CompletableFuture<Proof> proof = examine(from, request);
        if (proof.isDone()) {
            state.locked(() -> {
                attached.authenticated(xid, proof.join(), isToken);
                if (open != null) {
                    from.holdBack(attached.identity().awaitsToken());
                }
            });
            return;
        }
        attached.flush();
        state.locked(() -> {
            isPasswordWaiting = true;
            from.holdBack(true);
            open = null;
        });
        // Resume in a separate task: the credential check may complete while a command is applied or held requests run.
        CompletableFuture<Void> _ = proof.thenAccept(done ->
                scheduler.schedule(() -> state.locked(() -> resume(attached, xid, done, isToken)), 0));
    }

    private CompletableFuture<Proof> examine(SessionConnection from, Request request) {
        if (request instanceof Request.Identified identified) {
            return CompletableFuture.completedFuture(Proof.of(identified.proven()));
        }
        Request.Authenticate shown = (Request.Authenticate) request;
        if (shown.scheme().equals(Identity.JWT) && !from.kind().renewsTokens()) {
            return CompletableFuture.completedFuture(Proof.failed("the ZooKeeper port does not accept tokens"));
        }
        PasswordGuard.Origin origin = new PasswordGuard.Origin(from.caller(), from.sessionId(), null);
        return credentials.examine(origin, shown.scheme(), shown.credential());
    }

    private void resume(StreamRequests attached, long xid, Proof proof, boolean isToken) {
        isPasswordWaiting = false;
        attached.authenticated(xid, proof, isToken);
        run(attached);
    }

    /** Discards the held steps. */
    void clear() {
        held.clear();
    }
}
