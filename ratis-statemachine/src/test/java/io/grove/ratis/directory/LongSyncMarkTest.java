package io.grove.ratis.directory;

import static io.grove.ratis.directory.LongSyncMark.SHORT_SYNC_ENTRIES_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mark covers the entries of a long sync before they are written, and no synced entry. */
class LongSyncMarkTest {
    @TempDir
    Path directory;

    private LongSyncMark mark;
    private long synced = -1;

    @BeforeEach
    void create() {
        mark = new LongSyncMark(directory, () -> synced);
    }

    private void write(int entries) {
        for (int i = 0; i < entries; i++) {
            mark.beforeEntry();
        }
    }

    private void sync(int entries) {
        write(entries);
        synced += entries;
        mark.afterSync();
    }

    @Test
    void shortSyncsNeedNoMark() {
        for (int i = 0; i < 100; i++) {
            sync(SHORT_SYNC_ENTRIES_MAX);
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void theMarkCoversEachLongSyncDespiteTruncations() throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            if (random.nextInt(20) == 0) {
                synced = Math.max(-1, synced - random.nextInt(100));
            }
            int entries = 1 + random.nextInt(random.nextInt(30) == 0 ? 5_000 : SHORT_SYNC_ENTRIES_MAX + 1);
            write(entries);
            if (entries > SHORT_SYNC_ENTRIES_MAX) {
                assertThat(LongSyncMark.covers(directory, synced + 1)).isTrue();
            }
            synced += entries;
            mark.afterSync();
            assertThat(LongSyncMark.covers(directory, synced)).isFalse();
        }
    }

    @Test
    void theMarkIsRemovedWhenSyncsStayShort() {
        sync(SHORT_SYNC_ENTRIES_MAX + 1);
        for (int i = 0; i < LongSyncMark.SHORT_SYNCS_BEFORE_REMOVAL; i++) {
            assertThat(directory).isNotEmptyDirectory();
            sync(1);
        }

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aMarkThatCouldNotBeMovedIsCreatedAgain() throws IOException {
        sync(100);
        Files.delete(directory.resolve("grove.synced_99"));
        sync(1);

        write(100);

        assertThat(LongSyncMark.covers(directory, synced + 1)).isTrue();
    }
}
