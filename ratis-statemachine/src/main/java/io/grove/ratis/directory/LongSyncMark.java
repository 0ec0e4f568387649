package io.grove.ratis.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty file beside the log that announces <i>long syncs</i>, which store more than {@link #SHORT_SYNC_ENTRIES_MAX}
 * entries. Its name has the index of a synced entry. A crash can leave a gap anywhere after that entry; elsewhere, a
 * gap before that many intact records is damage (see {@link BadRecord}).
 *
 * <p>The mark costs one sync, before the first long sync. It then follows the log without syncs, because an outdated
 * mark only names an earlier entry. Only the thread that writes the log uses an instance.
 */
public final class LongSyncMark {
    /** The most entries that a sync may store without a mark. */
    public static final int SHORT_SYNC_ENTRIES_MAX = 32;

    /** The mark is removed after this many consecutive short syncs, so that a varying load seldom pays for it. */
    static final int SHORT_SYNCS_BEFORE_REMOVAL = 32;

    private static final Logger LOG = LoggerFactory.getLogger(LongSyncMark.class);
    private static final String PREFIX = "grove.synced_";

    private final Path logDirectory;
    private final LongSupplier syncedIndex;
    private int unsyncedEntries;
    private int shortSyncs;
    private @Nullable Long markedIndex;

    /** A mark for a log that has none yet; {@code syncedIndex} returns the log's last synced entry. */
    public LongSyncMark(Path logDirectory, LongSupplier syncedIndex) {
        this.logDirectory = logDirectory;
        this.syncedIndex = syncedIndex;
    }

    /** Must be called before each entry is written. */
    public void beforeEntry() {
        unsyncedEntries++;
        if (unsyncedEntries == SHORT_SYNC_ENTRIES_MAX + 1) {
            update(this::announce);
        }
    }

    /** Must be called after each sync of the log. */
    public void afterSync() {
        shortSyncs = unsyncedEntries > SHORT_SYNC_ENTRIES_MAX ? 0 : shortSyncs + 1;
        unsyncedEntries = 0;
        if (markedIndex != null) {
            update(this::follow);
        }
    }

    private void announce() throws IOException {
        long synced = syncedIndex.getAsLong();
        // After a log truncation, the mark may name an entry that is about to be written again.
        if (markedIndex == null || markedIndex > synced) {
            moveTo(synced);
            DurableFiles.force(logDirectory);
        }
    }

    private void follow() throws IOException {
        long synced = syncedIndex.getAsLong();
        if (shortSyncs >= SHORT_SYNCS_BEFORE_REMOVAL) {
            markedIndex = null;
            remove(logDirectory);
        } else if (markedIndex != null && markedIndex < synced) {
            moveTo(synced);
        }
    }

    private void moveTo(long index) throws IOException {
        if (markedIndex == null) {
            Files.write(file(index), new byte[0]);
        } else {
            Files.move(file(markedIndex), file(index), StandardCopyOption.ATOMIC_MOVE);
        }
        markedIndex = index;
    }

    private Path file(long index) {
        return logDirectory.resolve(PREFIX + index);
    }

    private interface Update {
        void run() throws IOException;
    }

    /**
     * A failure need not stop the member: without its mark, a torn write would prevent the next start, but not go
     * unnoticed. The next long sync tries again, and a failed disk fails the log itself.
     */
    private void update(Update update) {
        try {
            update.run();
        } catch (IOException e) {
            markedIndex = null;
            LOG.warn("event=long_sync_not_marked folder={} reason=\"{}\"", logDirectory, e.toString());
        }
    }

    /** Whether the entry with this index may belong to a long sync that was interrupted. */
    static boolean covers(Path logDirectory, long index) throws IOException {
        return files(logDirectory).stream()
                .map(file -> file.getFileName().toString().substring(PREFIX.length()))
                .filter(text -> text.matches("-?\\d{1,18}"))
                .anyMatch(text -> Long.parseLong(text) < index);
    }

    /** Removes the mark. No long sync may be unfinished. */
    static void remove(Path logDirectory) throws IOException {
        for (Path file : files(logDirectory)) {
            Files.delete(file);
        }
    }

    private static List<Path> files(Path logDirectory) throws IOException {
        return SnapshotFiles.entries(logDirectory, PREFIX);
    }
}
