package io.grove.deploy.past;

import io.grove.replay.Replay;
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

    /** The lines come from another thread, until {@link #close}. */
    public ReplayProgress(Consumer<String> lines) {
        ScheduledTask unused = timer.repeat(
                () -> lines.accept(
                        zxid <= 0
                                ? "waiting for the history"
                                : "replaying the history: zxid " + zxid + " of " + Instant.ofEpochMilli(timeMs)),
                EVERY_MS);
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
