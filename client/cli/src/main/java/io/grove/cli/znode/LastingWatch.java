package io.grove.cli.znode;

import io.grove.Grove;
import io.grove.cli.program.ResumeFile.Position;
import io.grove.cli.program.ResumingListener;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch that outlives its session: it opens a new session, and resumes after the last event. The listener receives
 * each event once, or RESYNC. Not thread-safe.
 */
final class LastingWatch implements AutoCloseable {
    private static final long PAUSE_MS = 1_000;

    /** Transient failures, after which the watch is retried in a new session. */
    private static final Set<Reason> PASSING = Set.of(
            Reason.SESSION_EXPIRED,
            Reason.NO_LEADER,
            Reason.TOKEN_EXPIRED,
            Reason.TOKEN_UNAVAILABLE,
            Reason.TLS_FAILED,
            Reason.ISSUER_UNAVAILABLE,
            Reason.STALE_READ_REFUSED,
            Reason.REQUEST_TIMEOUT,
            Reason.OVERLOADED);

    private final GroveClient first;
    private final @Nullable ClientConfig renewal;
    private final Target target;
    private final ResumingListener listener;
    private final Consumer<String> remarks;
    private volatile GroveClient client;
    private Part part;

    /** The ensemble to which the watch's position belongs; empty if it is unknown. */
    private String ensembleId = "";

    /** What is watched. */
    record Target(String path, WatchMode mode, WatchOptions options) {}

    /**
     * Prepares the watch.
     *
     * @param first the client of the first session, which the caller closes
     * @param renewal the configuration of later sessions; null if the watch ends with the first session
     */
    LastingWatch(
            GroveClient first,
            @Nullable ClientConfig renewal,
            Target target,
            ResumingListener listener,
            Consumer<String> remarks) {
        this.first = first;
        this.renewal = renewal;
        this.target = target;
        this.listener = listener;
        this.remarks = remarks;
        this.client = first;
        this.part = new Part(new Position(target.options().fromZxid().orElse(0), 0));
    }

    /**
     * Registers the watch. If the watch resumes from a zxid and the session has already expired, {@link #keep}
     * registers it instead.
     */
    void begin() throws InterruptedException {
        boolean isResumed = target.options().fromZxid().isPresent();
        try {
            first.blocking()
                    .addWatch(target.path(), target.mode(), target.options().reportingProgress(), part);
        } catch (GroveException e) {
            if (!isResumed || e.reason() != Reason.SESSION_EXPIRED) {
                throw e;
            }
            part.ended(e);
        }
        ensembleId = first.ensembleId().orElse("");
        if (!isResumed) {
            part.beginAt(first.lastZxidSeen());
        }
    }

    /**
     * Keeps the watch alive until this future completes. Throws {@link CompletionException} if the watch or the future
     * fails.
     */
    void keep(CompletableFuture<?> end) {
        while (!endsBefore(end, part.failure)) {
            GroveException why = part.failure.join();
            if (renewal == null || !PASSING.contains(why.reason())) {
                throw new CompletionException(why);
            }
            if (why.reason() == Reason.SESSION_EXPIRED) {
                remarks.accept("the session has expired; the watch resumes in a new one");
            } else if (endsBefore(
                    end, new CompletableFuture<>().completeOnTimeout(0, PAUSE_MS, TimeUnit.MILLISECONDS))) {
                return;
            }
            renew(renewal, end);
        }
    }

    private static boolean endsBefore(CompletableFuture<?> end, CompletableFuture<?> other) {
        CompletableFuture.anyOf(end, other).join();
        if (end.isDone()) {
            end.join();
        }
        return end.isDone();
    }

    private void renew(ClientConfig config, CompletableFuture<?> end) {
        Position last = part.position();
        close();
        client = Grove.connect(config);
        part = new Part(last);
        try {
            CompletableFuture<Long> newest = client.patient().sync();
            if (endsBefore(end, newest)) {
                return;
            }
            Position now = new Position(newest.join(), 0, client.ensembleId().orElse(""));
            boolean isForeign = last.in(ensembleId).isForeignTo(now);
            ensembleId = now.ensembleId();
            listener.continuesIn(ensembleId);
            if (isForeign) {
                listener.changed(new WatchEvent(WatchEvent.Type.RESYNC, target.path(), now.zxid(), Optional.empty()));
                last = now;
                part = new Part(last);
            }
            WatchOptions resumed =
                    target.options().resumingFrom(last.watchedFrom()).reportingProgress();
            endsBefore(end, client.patient().addWatch(target.path(), target.mode(), resumed, part));
        } catch (CompletionException e) {
            if (end.isDone() || !(e.getCause() instanceof GroveException failure)) {
                throw e;
            }
            part.ended(failure);
        }
    }

    /** Why the watch has no connection; empty while it has one. Any thread may call this method. */
    Optional<String> connectionProblem() {
        return client.connectionProblem();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The first client belongs to the command.
    public void close() {
        if (client == first) {
            var _ = first.removeWatches(target.path(), part);
        } else {
            client.close();
        }
    }

    /** The watch within one session. */
    private final class Part implements WatchListener {
        private final CompletableFuture<GroveException> failure = new CompletableFuture<>();
        private final Position delivered;

        // The position of the last event received. Guarded by this object.
        private Position seen;

        Part(Position delivered) {
            this.delivered = delivered;
            this.seen = new Position(delivered.watchedFrom(), 0);
        }

        synchronized void beginAt(long zxid) {
            if (seen.zxid() == 0) {
                seen = new Position(zxid, 0);
            }
        }

        synchronized Position position() {
            return seen.isAfter(delivered) ? seen : delivered;
        }

        @Override
        public void changed(WatchEvent event) {
            Position position;
            synchronized (this) {
                position = seen.after(event);
                seen = position;
            }
            if (!delivered.includes(event, position)) {
                listener.changed(event);
            }
        }

        @Override
        public void progressed(long zxid) {
            synchronized (this) {
                if (zxid > seen.zxid()) {
                    seen = new Position(zxid, 0);
                }
            }
            listener.progressed(zxid);
        }

        @Override
        public void ended(GroveException why) {
            failure.complete(why);
        }
    }
}
