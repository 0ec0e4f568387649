package io.grove.tools.history;

import io.grove.history.Replay;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.ThreadScheduler;
import java.time.Instant;
import java.util.function.Consumer;

/** Says every few seconds how far a replay is. A quick replay says nothing. */
public final class ReplayProgress implements Replay.Progress, AutoCloseable {
    private static final long EVERY_MS = 2_000;

    private final ThreadScheduler timer = new ThreadScheduler("grove-progress");
    private volatile long zxid = -1;
    private volatile long timeMs;

    /** The last line. */
    private volatile String said = "";

    /** The lines come from another thread, until {@link #close}. */
    public ReplayProgress(Consumer<String> lines) {
        ScheduledTask unused = timer.repeat(() -> report(lines), EVERY_MS);
    }

    /** A replay that waits for the reader of its output is silent, or it would write over the screen of a pager. */
    void report(Consumer<String> lines) {
        String line = zxid <= 0
                ? "waiting for the history"
                : "replaying the history: zxid " + zxid + " of " + Instant.ofEpochMilli(timeMs);
        if (!line.equals(said)) {
            said = line;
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
