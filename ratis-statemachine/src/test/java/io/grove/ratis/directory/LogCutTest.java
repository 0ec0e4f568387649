package io.grove.ratis.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.grove.ratis.directory.LogFiles.LogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member stopped while truncating its log to remove entries that a new leader did not have (RB-14). */
class LogCutTest {
    private static final int FIRST_REMOVED = 4;

    @TempDir
    Path directory;

    /** Writes entries 0 to 10, and a marker file for truncation from entry 4 on. */
    @BeforeEach
    void noteACut() throws IOException {
        write("log_0-2", 0, 3);
        write("log_3-5", 3, 3);
        write("log_6-8", 6, 3);
        write("log_inprogress_9", 9, 2);
        Files.writeString(directory.resolve("grove.cut"), FIRST_REMOVED + "\n");
    }

    private void write(String name, int first, int entries) throws IOException {
        Files.write(
                directory.resolve(name),
                new LogFileText(first).entries(entries, 100).withZeros(name.contains("inprogress") ? 4_096 : 0));
    }

    /**
     * Truncates in Ratis's order: deletes whole files from the newest to the oldest, then shortens a file, then renames
     * that file.
     */
    private void stopAfter(int steps) throws IOException {
        if (steps > 0) {
            Files.delete(directory.resolve("log_inprogress_9"));
        }
        if (steps > 1) {
            Files.delete(directory.resolve("log_6-8"));
        }
        Path shortened = directory.resolve("log_3-5");
        if (steps > 2) {
            byte[] whole = Files.readAllBytes(shortened);
            Files.write(
                    shortened,
                    Arrays.copyOf(whole, new LogFileText(3).entries(1, 100).start(1)));
        }
        if (steps > 3) {
            Files.move(shortened, directory.resolve("log_3-3"));
        }
    }

    @Test
    void nextStartCompletesInterruptedTruncation() throws Exception {
        for (int steps = 0; steps <= 4; steps++) {
            noteACut();
            stopAfter(steps);

            LogCheck.run(directory, -1, 3, (index, bytes, from, length) -> {});

            assertThat(LogFiles.list(directory))
                    .as("after %s steps", steps)
                    .extracting(LogFile::first, LogFile::last)
                    .containsExactly(tuple(0L, Optional.of(2L)), tuple(3L, Optional.of(3L)));
            assertThat(directory.resolve("grove.cut")).doesNotExist();
            LogCheck.run(directory, -1, 3, (index, bytes, from, length) -> {});
            Files.delete(directory.resolve("log_3-3"));
        }
    }

    /** RB-48: Ratis has ignored the truncation's failure, and begun a file for the new entries beside the old ones. */
    @Test
    void nextStartCompletesAFailedTruncation() throws Exception {
        write("log_inprogress_4", 4, 0);

        LogCheck.run(directory, -1, 3, (index, bytes, from, length) -> {});

        assertThat(LogFiles.list(directory))
                .extracting(LogFile::first, LogFile::last)
                .containsExactly(tuple(0L, Optional.of(2L)), tuple(3L, Optional.of(3L)));
    }

    /** Committed entries are never truncated, so this is corruption that looks like a truncation. */
    @Test
    void truncationOfCommittedEntriesIsDetected() {
        assertThatThrownBy(() -> LogCheck.run(directory, -1, 5, (index, bytes, from, length) -> {}))
                .hasMessageContaining("ends at entry 3");
    }

    /** A half-written marker file means that the truncation had not begun. */
    @Test
    void halfWrittenTruncationMarkerIsIgnored() throws Exception {
        Files.writeString(directory.resolve("grove.cut"), "4");

        LogCheck.run(directory, -1, 10, (index, bytes, from, length) -> {});

        assertThat(LogFiles.list(directory)).hasSize(4);
    }
}
