package io.grove.cli.program;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Passes the signals that ask this process to end on to the program that it runs. Without a program they end the wait
 * for one. Thread-safe.
 */
public final class SignalRelay implements AutoCloseable {
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final EndSignals signals = new EndSignals(this::received);
    private volatile @Nullable Running program;

    /** Completes at the first signal. */
    public CompletableFuture<Void> stopped() {
        return stopped.copy();
    }

    /** From now on, this program gets the signals. */
    public void runs(Running started) {
        program = started;
        if (stopped.isDone()) {
            started.terminate();
        }
    }

    /** The program has ended. */
    public void ended() {
        program = null;
    }

    private void received(String signal) {
        stopped.complete(null);
        Running running = program;
        // Ctrl-C reaches all programs of a terminal, and some continue after it.
        if (running != null
                && !(signal.equals(EndSignals.INTERRUPT) && running.isInForeground() && Terminals.isInput())) {
            running.terminate();
        }
    }

    @Override
    public void close() {
        signals.close();
    }
}
