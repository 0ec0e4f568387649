package io.grove.server.history.replay;

import io.grove.codec.LogCodec;
import io.grove.command.CommandEnvelope;
import io.grove.command.Result;
import io.grove.history.HistorySink;
import io.grove.history.KeptHistory;
import io.grove.history.Mark;
import io.grove.history.Moment;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.server.state.AppliedObserver;
import io.grove.session.RecordedWrite;
import io.grove.session.Session;
import io.grove.snapshot.SnapshotReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether this member's history has anything that not every client may read. Deleting a protected znode does not
 * make its history public, so the answer never falls while the member runs. Commands are judged as they are applied;
 * the history from before the member's start is read once, when it is first needed. Thread-safe.
 */
public final class HistorySensitivity implements AppliedObserver {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySensitivity.class);

    private final Supplier<KeptHistory> history;
    private final Executor scans;
    private final AtomicReference<Sensitivity> seen = new AtomicReference<>(Sensitivity.PUBLIC);

    /** The zxid of the snapshot that this member loaded last; it has applied every later command. */
    private volatile long loadedZxid;

    /** Completes when the history up to {@link #loadedZxid} was read. Guarded by this object. */
    private @Nullable CompletableFuture<?> scan;

    /** {@code scans} runs the reading of the history, which takes seconds. */
    public HistorySensitivity(Supplier<KeptHistory> history, Executor scans) {
        this.history = history;
        this.scans = scans;
    }

    @Override
    public void applied(Applied applied) {
        raise(Sensitivity.of(applied.envelope()));
    }

    @Override
    public void prepare(MachineState state) {
        raise(Sensitivity.of(state));
    }

    @Override
    public synchronized void restored(MachineState state) {
        loadedZxid = state.zxid();
        scan = null;
    }

    private void raise(Sensitivity found) {
        if (found.compareTo(seen.get()) > 0) {
            seen.accumulateAndGet(found, Sensitivity::and);
        }
    }

    /**
     * Whether a session of this state may remember what it read from a protected znode. Such a result can outlive both
     * the znode and the history, so this is assumed for every value that was read before the member's start.
     */
    public boolean mayRememberProtected(MachineState state) {
        if (seen.get() == Sensitivity.PROTECTED_ZNODES) {
            return true;
        }
        for (Session session : state.sessions()) {
            for (RecordedWrite write : session.window().recorded().toList()) {
                if (write.zxid() <= loadedZxid && hasValue(write.result())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean hasValue(Result result) {
        return switch (result) {
            case Result.Committed(List<Result> parts) -> parts.stream().anyMatch(HistorySensitivity::hasValue);
            case Result.DataRead _, Result.ChildrenRead _, Result.Added _ -> true;
            default -> false;
        };
    }

    /** The sensitivity of the whole history. A history that cannot be read counts as protected. */
    public synchronized CompletableFuture<Sensitivity> ofAll() {
        if (loadedZxid == 0 || seen.get() == Sensitivity.PROTECTED_ZNODES) {
            return CompletableFuture.completedFuture(seen.get());
        }
        if (scan == null || scan.isCompletedExceptionally()) {
            scan = CompletableFuture.runAsync(this::readEarlierHistory, scans);
        }
        return scan.handle((_, failure) -> failure == null ? seen.get() : Sensitivity.PROTECTED_ZNODES);
    }

    private void readEarlierHistory() {
        HistoryScan earlier = new HistoryScan() {
            @Override
            public void begin(Mark base, InputStream snapshot) throws IOException {
                SnapshotReader.forEachItem(snapshot, item -> raise(Sensitivity.of(item)));
            }

            @Override
            public void command(CommandEnvelope envelope) {
                raise(Sensitivity.of(envelope));
            }

            @Override
            public boolean mark(Mark mark) {
                return mark.zxid() < loadedZxid && seen.get() != Sensitivity.PROTECTED_ZNODES;
            }
        };
        try {
            earlier.scan(history.get(), Moment.ofZxid(0));
        } catch (IOException e) {
            LOG.warn("event=call_failed operation=read_history reason=\"{}\"", e.toString());
            throw new UncheckedIOException(e);
        }
    }

    /** A sink that passes a history on while it is public, and otherwise runs {@code stop}, which must throw. */
    public HistorySink whilePublic(HistorySink sink, Runnable stop) {
        return new HistorySink() {
            @Override
            public void begin(Mark base, InputStream snapshot) throws IOException {
                check();
                sink.begin(base, snapshot);
            }

            @Override
            public void entry(long index, ByteBuffer batch) throws IOException {
                // Judges the entry itself, so that nothing depends on when the observers heard of it.
                LogCodec.decode(batch.duplicate()).envelopes().forEach(envelope -> raise(Sensitivity.of(envelope)));
                check();
                sink.entry(index, batch);
            }

            @Override
            public boolean mark(Mark mark) throws IOException {
                return sink.mark(mark);
            }

            private void check() {
                if (seen.get() != Sensitivity.PUBLIC) {
                    stop.run();
                }
            }
        };
    }
}
