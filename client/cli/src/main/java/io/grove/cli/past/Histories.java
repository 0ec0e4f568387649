package io.grove.cli.past;

import io.grove.client.ClientConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Opens histories. The client does not know the state machine: a build that includes the server implements this
 * interface.
 */
public interface Histories {
    /**
     * Opens the history that an ensemble's members keep.
     * @param isStale whether a member without a leader may respond
     * @param remarks receives progress and warnings, one line at a time, on any thread
     */
    Past ofEnsemble(ClientConfig config, boolean isStale, Consumer<String> remarks);

    /**
     * Opens the history in files. A backup, which may be gzipped or piped, contains a single state.
     * @param source a backup file, or the directory of a continuous backup; - for standard input
     */
    Past ofFiles(Path source, Consumer<String> remarks);

    /**
     * Makes each member erase all deleted and overwritten data from its memory and disk.
     *
     * @param replacesBackups whether the members replace their scheduled backups with a new one
     * @return a line for each reason why the purge is incomplete
     */
    List<String> purge(ClientConfig config, boolean replacesBackups, Consumer<String> remarks);

    /** Creates point-in-time and continuous backups. */
    PastBackups backups();
}
