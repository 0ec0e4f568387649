package io.grove.cli.past;

import io.grove.cli.file.BackupWriter;
import io.grove.cli.past.MemberHistory.Freshness;
import io.grove.client.ClientConfig;
import io.grove.history.History;
import io.grove.history.Moment;
import io.grove.machine.MachineState;
import io.grove.machine.Restoration;
import io.grove.ratis.StoppedHistory;
import io.grove.ratis.directory.FileFault;
import io.grove.snapshot.HeapTooSmallException;
import io.grove.snapshot.SnapshotWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The backups of {@code grove backup} that need a replay. Failures are thrown as {@link PastException}. */
public final class ReplayedBackups {
    private static final int BUFFER_BYTES = 256 << 10;

    /**
     * The parameters of a backup.
     *
     * @param above an ensemble that is restored from the backup begins above this zxid
     * @param remarks receives progress and warnings, on any thread
     */
    public record Wanted(PastPoint at, long above, Consumer<String> remarks) {}

    /**
     * A state that was verified by its digest.
     * @param zxid the zxid of its last write
     * @param timeMs the time of that write
     * @param digest the backup's digest, 16 hexadecimal digits
     */
    public record State(long zxid, long timeMs, String digest, long znodes, BackupWriter content) {}

    /**
     * How a continuous backup is written.
     *
     * @param every the time from one poll to the next
     * @param fullEvery the longest time between two full backups, if there are writes
     * @param keep how many full backups are kept
     * @param metrics the address that serves the lag metrics
     * @param copied a file whose modification time records when the last complete copy of the directory began
     */
    public record Plan(
            Path folder,
            Duration every,
            Duration fullEvery,
            int keep,
            @Nullable InetSocketAddress metrics,
            @Nullable Path copied) {}

    private ReplayedBackups() {}

    /** A historical state of a running ensemble. */
    public static State ofEnsemble(ClientConfig config, boolean isStale, Wanted wanted) {
        Freshness freshness = isStale ? Freshness.STALE : Freshness.LINEARIZABLE;
        try (MemberHistory history = new MemberHistory(config, freshness, wanted.remarks())) {
            return state(history, wanted);
        }
    }

    /** A historical state from a stopped member's data directory. */
    public static State ofDataFolder(Path directory, Wanted wanted) {
        return state(new StoppedHistory(directory), wanted);
    }

    /** A historical state from a continuous backup or a backup file. */
    public static State ofFiles(Path files, Wanted wanted) {
        return state(ReplayedHistories.files(files, wanted.remarks()), wanted);
    }

    private static State state(History history, Wanted wanted) {
        Moment moment = ReplayedHistoryView.moment(wanted.at());
        try (ReplayProgress progress = new ReplayProgress(wanted.remarks())) {
            MachineState then = Resolver.resolve(history, moment, history.stateAt(moment, progress));
            MachineState state = Restoration.above(then, wanted.above());
            return new State(
                    then.zxid(),
                    then.timeMs(),
                    HexFormat.of().toHexDigits(state.digest()),
                    state.tree().znodeCount(),
                    out -> SnapshotWriter.write(
                            state, history.ensemble(), new BufferedOutputStream(out, BUFFER_BYTES)));
        } catch (IOException e) {
            throw ReplayedHistoryView.failure(e);
        }
    }

    /**
     * Writes a continuous backup until it is stopped.
     *
     * @param lines receives progress messages, on any thread
     */
    public static void follow(ClientConfig config, Plan plan, Future<?> stop, Consumer<String> lines) {
        try {
            new ContinuousBackup(config, plan, lines).run(stop);
        } catch (HeapTooSmallException e) {
            throw new PastException("HEAP_TOO_SMALL", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new PastException("UNUSABLE", FileFault.text(e));
        }
    }
}
