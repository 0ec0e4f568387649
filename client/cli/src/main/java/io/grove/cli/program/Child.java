package io.grove.cli.program;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The process that a {@link Parent} has started. Thread-safe. */
final class Child {
    private final Optional<ProcessHandle> handle;
    private final CompletableFuture<Integer> ended;
    private volatile @Nullable Signal stopSignal;

    Child(Optional<ProcessHandle> handle, CompletableFuture<Integer> ended) {
        this.handle = handle;
        this.ended = ended;
    }

    /** Empty if the process was gone before it could be looked at. */
    Optional<ProcessHandle> handle() {
        return handle;
    }

    /** Completes with the exit code: 128 and the number of the signal if one has ended the process. */
    CompletableFuture<Integer> ended() {
        return ended;
    }

    /** Notes that the process has received this signal of the command. */
    void received(Signal signal) {
        Signal earlier = stopSignal;
        if (signal.stopsCommand() && (earlier == null || !earlier.name().equals(Signal.TERMINATE))) {
            stopSignal = signal;
        }
    }

    /** SIGTERM if it has received that, otherwise the last signal that stops a command. */
    Optional<Signal> stopSignal() {
        return Optional.ofNullable(stopSignal);
    }
}
