package io.grove.cli.past;

import io.grove.history.Replay;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.ThreadScheduler;
import java.time.Instant;
import java.util.function.Consumer;

/** Reports a replay's progress every few seconds. A quick replay reports nothing. */
public final class ReplayProgress implements Replay.Progress, AutoCloseable {
    private static final long EVERY_MS = 2_000;

    private final ThreadScheduler timer = new ThreadScheduler("grove-progress");
    private volatile long zxid = -1;
    private volatile long timeMs;

    /** The progress message that was reported last. */
    private volatile String lastLine = "";

    /** Starts reporting. {@code lines} is called from another thread, until {@link #close}. */
    public ReplayProgress(Consumer<String> lines) {
        ScheduledTask _ = timer.repeat(() -> report(lines), EVERY_MS);
    }

    /** Reports only if the line has changed, so that a replay that waits for a pager does not write over its screen. */
    void report(Consumer<String> lines) {
        String line = zxid <= 0
                ? "waiting for the history"
                : "replaying the history: zxid " + zxid + " of " + Instant.ofEpochMilli(timeMs);
        if (!line.equals(lastLine)) {
            lastLine = line;
            lines.accept(line);
        }
    }

    @Override
    public void reached(long zxidNow, long timeNowMs) {
        timeMs = timeNowMs;
        zxid = zxidNow;
    }

    @Override
    public void close() {
        timer.close();
    }
}
