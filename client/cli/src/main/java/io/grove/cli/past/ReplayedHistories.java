package io.grove.cli.past;

import io.grove.cli.past.MemberHistory.Freshness;
import io.grove.client.ClientConfig;
import io.grove.history.History;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Opens and purges the histories of Grove members and backups, for the history commands. */
public final class ReplayedHistories {
    private ReplayedHistories() {}

    /**
     * Opens the history that an ensemble's members keep.
     * @param isStale whether a member without a leader may respond
     * @param remarks receives progress and warnings, one line at a time, on any thread
     */
    public static Past ofEnsemble(ClientConfig config, boolean isStale, Consumer<String> remarks) {
        MemberHistory history = new MemberHistory(config, isStale ? Freshness.STALE : Freshness.LINEARIZABLE, remarks);
        return new ReplayedHistoryView(history, history::close, remarks);
    }

    /**
     * Opens the history in files. A backup, which may be gzipped or piped, contains a single state.
     * @param source a backup file, or the directory of a continuous backup; - for standard input
     */
    public static Past ofFiles(Path source, Consumer<String> remarks) {
        return new ReplayedHistoryView(files(source, remarks), () -> {}, remarks);
    }

    /** The history in a continuous backup, or in a single one. */
    static History files(Path source, Consumer<String> remarks) {
        return Files.isDirectory(source) ? new BackupChainHistory(source, remarks) : new BackupHistory(source, remarks);
    }

    /**
     * Makes each member erase all deleted and overwritten data from its memory and disk.
     *
     * @param replacesBackups whether the members replace their scheduled backups with a new one
     * @return a line for each reason why the purge is incomplete
     */
    public static List<String> purge(ClientConfig config, boolean replacesBackups, Consumer<String> remarks) {
        return EnsemblePurge.run(config, replacesBackups, remarks);
    }
}
