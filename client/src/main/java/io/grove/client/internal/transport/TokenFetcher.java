package io.grove.client.internal.transport;

import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.TokenSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's {@link TokenSource} on another thread, with a time limit. Fetches made during a call share
 * its outcome. Used on the event loop, where the outcome also arrives.
 */
public final class TokenFetcher {
    /**
     * The maximum number of unfinished calls to the token source, so that a source that ignores interrupts cannot take
     * more and more threads.
     */
    private static final int CALLS_MAX = 4;

    private final TokenSource source;
    private final Loop loop;
    private final long limitMs;
    private final AtomicInteger running = new AtomicInteger();
    private @Nullable Call call;

    private record Waiter(Consumer<String> got, Consumer<GroveException> failed) {}

    public TokenFetcher(TokenSource source, Loop loop, Duration requestTimeout) {
        this.source = source;
        this.loop = loop;
        // Shorter than the request timeout, so that a request that waits for the token fails with the token error, not
        // with its own timeout.
        this.limitMs = Math.max(1, requestTimeout.toMillis() / 10 * 9);
    }

    /** Asynchronously delivers a token or a TOKEN_UNAVAILABLE error. */
    public void fetch(Consumer<String> got, Consumer<GroveException> failed) {
        if (call == null) {
            call = new Call();
            call.begin();
        }
        call.waiters.add(new Waiter(got, failed));
    }

    /** Interrupts the running call to the token source; its waiters are not notified. */
    public void cancel() {
        if (call != null) {
            call.finish();
        }
    }

    private final class Call {
        private final List<Waiter> waiters = new ArrayList<>();
        private final FutureTask<?> task = new FutureTask<>(this::ask, true);
        private Loop.Timer limit = () -> {};

        void begin() {
            limit = loop.after(limitMs, () -> fail("the token source has not answered within " + limitMs + " ms"));
            if (running.get() < CALLS_MAX) {
                SharedThreads.OF_PROCESS.tokens().execute(task);
            }
        }

        /** Runs on the token source's thread. */
        private void ask() {
            running.incrementAndGet();
            try {
                String token = TokenText.bare(source.token());
                loop.execute(() -> finish().forEach(waiter -> waiter.got.accept(token)));
            } catch (Exception | LinkageError | AssertionError e) {
                loop.execute(() -> fail(e.getMessage() == null ? e.getClass().getName() : e.getMessage()));
            } finally {
                running.decrementAndGet();
            }
        }

        private void fail(@Nullable String why) {
            GroveException error = new GroveException(Reason.TOKEN_UNAVAILABLE, "there is no token: " + why);
            finish().forEach(waiter -> waiter.failed.accept(error));
        }

        /** Returns the waiters, or none if the call has already finished. */
        List<Waiter> finish() {
            if (call != this) {
                return List.of();
            }
            call = null;
            limit.cancel();
            task.cancel(true);
            return Collections.unmodifiableList(waiters);
        }
    }
}
