package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Keeps a cache that has never been read from the ensemble from answering as if it were empty. Thread-safe. */
final class FirstRead {
    private final LastingClient client;
    private final String path;

    /** Completes when callers no longer wait: the read has succeeded, has failed, or is overdue. */
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    private volatile boolean hasSucceeded;
    private volatile @Nullable GroveException failure;

    /** The limit counts from now, so that an outage does not block every later caller. */
    FirstRead(LastingClient client, String path, Duration limit) {
        this.client = client;
        this.path = path;
        Delays.unlessDone(settled, limit, () -> settled.complete(null));
    }

    void succeeded() {
        hasSucceeded = true;
        settled.complete(null);
    }

    void failed(GroveException why) {
        failure = why;
        settled.complete(null);
    }

    /** Returns once the read has succeeded, or throws why it has not. Never waits on the callback thread. */
    void require() {
        if (hasSucceeded) {
            return;
        }
        GroveClient session = client.client();
        if (!session.onCallbackThread()) {
            await();
        }
        if (!hasSucceeded) {
            GroveException why = failure;
            throw new GroveException(
                    why == null ? Reason.REQUEST_TIMEOUT : why.reason(),
                    "the cache of '" + path + "' has not been read yet; "
                            + (why == null ? Failures.whyUnanswered(session) : why.getMessage()),
                    GroveException.Facts.ofPath(path));
        }
    }

    private void await() {
        try {
            settled.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("this future never fails", e);
        }
    }
}
