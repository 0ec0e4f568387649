package io.grove.cli;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Signals a long-running command to stop: after Ctrl-C or SIGTERM, or when its work is done. Thread-safe. */
public final class StopSignal {
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();

    /** Completes when the command has to stop. */
    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    public void stop() {
        stopped.complete(null);
    }

    /** Records that the command has finished and closed its session, so that a waiting shutdown can continue. */
    public void finished() {
        finished.complete(null);
    }

    /**
     * Stops the command when the process is asked to terminate, and keeps the process alive until the command has
     * ended, for at most 5 s.
     */
    Thread shutdownHook() {
        return new Thread(
                () -> {
                    stop();
                    var _ = finished.completeOnTimeout(null, 5, TimeUnit.SECONDS)
                            .join();
                },
                "grove-stop");
    }
}
