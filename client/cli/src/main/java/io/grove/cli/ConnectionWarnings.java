package io.grove.cli;

import io.grove.cli.thread.DaemonThreads;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Warns, at a limited rate, while a long-running command cannot connect, and reports the recovery after a warning.
 * Thread-safe.
 */
public final class ConnectionWarnings {
    /** Longer than a leader change, and than a cold JVM needs to skip an unresponsive member. */
    private static final long FIRST_MS = 5_000;

    private static final long REPEAT_MS = 30_000;
    private static final long CHECK_MS = 500;

    private final Consumer<String> warnings;
    private OptionalLong lostAtMs = OptionalLong.empty();
    private long quietUntilMs;
    private boolean hasWarned;
    private boolean isStopped;

    ConnectionWarnings(Consumer<String> warnings, long nowMs) {
        this.warnings = warnings;
        this.quietUntilMs = nowMs;
    }

    /**
     * Checks the connection periodically, until {@link #stop}.
     *
     * @param problem why the command has no connection; empty while it has one
     */
    public static ConnectionWarnings start(Supplier<Optional<String>> problem, Consumer<String> warnings) {
        ConnectionWarnings started = new ConnectionWarnings(warnings, nowMs());
        started.follow(problem);
        return started;
    }

    private synchronized void follow(Supplier<Optional<String>> problem) {
        if (!isStopped) {
            check(problem.get(), nowMs());
            DaemonThreads.runAfter(CHECK_MS, TimeUnit.MILLISECONDS, "grove-connection", () -> follow(problem));
        }
    }

    synchronized void check(Optional<String> problem, long nowMs) {
        long sinceMs = lostAtMs.orElse(nowMs);
        lostAtMs = problem.isEmpty() ? OptionalLong.empty() : OptionalLong.of(sinceMs);
        if (problem.isEmpty()) {
            if (hasWarned) {
                warnings.accept("connected after " + (nowMs - sinceMs) / 1_000 + " s without a connection");
            }
            hasWarned = false;
        } else if (nowMs - sinceMs >= FIRST_MS && nowMs >= quietUntilMs) {
            warnings.accept("cannot connect, still trying: " + problem.get());
            quietUntilMs = nowMs + REPEAT_MS;
            hasWarned = true;
        }
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    public synchronized void stop() {
        isStopped = true;
    }
}
