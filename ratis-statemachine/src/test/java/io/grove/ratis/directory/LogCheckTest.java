package io.grove.ratis.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grove.ratis.directory.StartRejectedException.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Log states that a crash can leave behind, and states that indicate corruption (RB-15). */
class LogCheckTest {
    private static final int DATA_BYTES = 2_000;
    private static final int ZEROS = 8_192;
    private static final int SECTOR = 512;
    private static final int NO_SNAPSHOT = -1;

    @TempDir
    Path directory;

    private LogFileText text;
    private byte[] log;

    @BeforeEach
    void writeThreeEntries() throws IOException {
        text = new LogFileText(0).entries(3, DATA_BYTES);
        log = text.withZeros(ZEROS);
    }

    @Test
    void soundLogIsLeftAlone() throws Exception {
        assertThat(repaired(log)).isEqualTo(log);
    }

    @Test
    void recordWithUnwrittenSectorsIsCutOff() throws Exception {
        int third = text.start(2);
        for (int sector = SECTOR * (third / SECTOR); sector < text.start(3); sector += SECTOR) {
            byte[] torn = log.clone();
            Arrays.fill(torn, Math.max(third, sector), Math.min(sector + SECTOR, text.start(3)), (byte) 0);

            assertThat(repaired(torn)).as("sector at %s", sector).isEqualTo(Arrays.copyOf(log, third));
        }
    }

    @Test
    void recordOfWhichOnlyTheStartWasWrittenIsCutOff() throws Exception {
        int third = text.start(2);
        for (int written : new int[] {100, SECTOR, 1_500}) {
            byte[] torn = log.clone();
            Arrays.fill(torn, third + written, torn.length, (byte) 0);

            assertThat(repaired(torn)).hasSize(third);
        }
    }

    /** The second byte of the length is in the next sector, which was not written. */
    @Test
    void recordCutWithinItsLengthIsCutOff() throws Exception {
        LogFileText aligned = new LogFileText(0);
        for (int dataBytes = 1; aligned.start(1) % SECTOR != SECTOR - 1; dataBytes++) {
            aligned = new LogFileText(0).entries(1, dataBytes).entries(1, DATA_BYTES);
        }
        int second = aligned.start(1);
        byte[] torn = aligned.withZeros(ZEROS);
        Arrays.fill(torn, SECTOR * (second / SECTOR + 1), torn.length, (byte) 0);

        assertThat(repaired(torn)).hasSize(second);
        assertThat(repaired(Arrays.copyOf(torn, second + 1))).hasSize(second);
    }

    @Test
    void incompleteRecordAtEndOfFileIsTruncated() throws Exception {
        for (int bytes : new int[] {1, 2, 300, DATA_BYTES}) {
            assertThat(repaired(Arrays.copyOf(log, text.start(2) + bytes))).hasSize(text.start(2));
        }
    }

    @Test
    void fileToWhichNothingWasWrittenIsFine() throws Exception {
        for (byte[] content : new byte[][] {
            {},
            new byte[4_096],
            LogRecords.HEADER,
            Arrays.copyOf(LogRecords.HEADER, 3),
            Arrays.copyOf("RaftL".getBytes(StandardCharsets.US_ASCII), 99)
        }) {
            assertThat(repaired(content)).isEqualTo(content);
        }
        assertThatCode(() ->
                        LogCheck.run(directory.resolve("missing"), NO_SNAPSHOT, -1, (index, bytes, from, length) -> {}))
                .doesNotThrowAnyException();
    }

    /** One fsync may cover many records, and a disk writes sectors in any order. */
    @Test
    void unwrittenSectorBeforeRecordsOfSameFsyncIsTruncated() throws Exception {
        byte[] torn = log.clone();
        Arrays.fill(torn, SECTOR, 2 * SECTOR, (byte) 0);

        assertThat(repaired(torn)).hasSize(text.start(0));
    }

    @Test
    void unwrittenSectorBeforeRecordsOfLaterFsyncsIsRejected() throws Exception {
        LogFileText longer = new LogFileText(0).entries(1 + LongSyncMark.SHORT_SYNC_ENTRIES_MAX, DATA_BYTES);
        byte[] damaged = longer.withZeros(ZEROS);
        Arrays.fill(damaged, SECTOR, 2 * SECTOR, (byte) 0);

        assertThat(rejection(damaged)).isEqualTo(Reason.LOG_DAMAGED);
    }

    @Test
    void unwrittenSectorInALongSyncIsTruncated() throws Exception {
        LogFileText longer = new LogFileText(0).entries(500, DATA_BYTES);
        Path mark = Files.createFile(directory.resolve("grove.synced_99"));

        assertThat(repaired(withUnwrittenSector(longer, 100))).hasSize(longer.start(100));
        assertThat(mark).doesNotExist();
    }

    @Test
    void unwrittenSectorBeforeALongSyncIsRejected() throws Exception {
        LogFileText longer = new LogFileText(0).entries(500, DATA_BYTES);
        Files.createFile(directory.resolve("grove.synced_99"));

        assertThat(rejection(withUnwrittenSector(longer, 99))).isEqualTo(Reason.LOG_DAMAGED);
    }

    @Test
    void changedByteInALongSyncIsRejected() throws Exception {
        LogFileText longer = new LogFileText(0).entries(500, DATA_BYTES);
        Files.createFile(directory.resolve("grove.synced_99"));
        byte[] damaged = longer.withZeros(ZEROS);
        damaged[longer.start(200) + 100] ^= 1;

        assertThat(rejection(damaged)).isEqualTo(Reason.LOG_DAMAGED);
    }

    private static byte[] withUnwrittenSector(LogFileText file, int entry) {
        byte[] content = file.withZeros(ZEROS);
        int sector = SECTOR * (file.start(entry) / SECTOR + 1);
        Arrays.fill(content, sector, sector + SECTOR, (byte) 0);
        return content;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, ZEROS})
    void anyChangedByteIsRejected(int zeros) throws Exception {
        Random random = new Random(1);
        for (int at = 0; at < text.start(3); at += 1 + random.nextInt(40)) {
            byte[] damaged = text.withZeros(zeros);
            damaged[at] ^= (byte) (1 << random.nextInt(8));

            assertThat(rejection(damaged)).as("byte %s", at).isEqualTo(Reason.LOG_DAMAGED);
        }
    }

    /** In all-zero data, every sector looks as if it was never written. */
    @ParameterizedTest
    @ValueSource(ints = {700, 20_000})
    void changedByteInDataOfZerosIsNotTakenForATornRecord(int dataBytes) throws Exception {
        LogFileText zeros = new LogFileText(0).entry(new byte[10]).entry(new byte[dataBytes]);
        Random random = new Random(2);
        for (int at = zeros.start(1); at < zeros.start(2); at += 1 + random.nextInt(dataBytes / 50)) {
            byte[] damaged = zeros.withZeros(ZEROS);
            damaged[at] ^= (byte) (1 + random.nextInt(255));

            assertThat(rejection(damaged)).as("byte %s", at).isEqualTo(Reason.LOG_DAMAGED);
        }
    }

    /**
     * With a damaged length, the following data appears to be part of the record, and the record's end appears
     * unwritten.
     */
    @Test
    void damagedLengthIsNotTakenForATornRecord() throws Exception {
        for (int record = 0; record < 3; record++) {
            for (int highByte = 0; highByte < 256; highByte += 5) {
                byte[] damaged = log.clone();
                damaged[text.start(record) + 1] = (byte) highByte;
                if (!Arrays.equals(damaged, log)) {
                    assertThat(rejection(damaged)).as("%s %s", record, highByte).isEqualTo(Reason.LOG_DAMAGED);
                }
            }
        }
    }

    @Test
    void closedFileHasAllItsEntriesOrIsRejected() throws Exception {
        Path open = directory.resolve("log_inprogress_3");
        Path closed = directory.resolve("log_0-2");
        Files.write(open, new LogFileText(3).entries(1, 10).withZeros(0));

        Files.write(closed, text.withZeros(ZEROS));
        LogCheck.run(directory, NO_SNAPSHOT, -1, (index, bytes, from, length) -> {});

        for (int length : new int[] {0, 5, 8, text.start(2), text.start(3) - 1}) {
            Files.write(closed, Arrays.copyOf(log, length));
            assertThat(rejection()).as("%s bytes", length).isEqualTo(Reason.LOG_DAMAGED);
        }
        Files.write(closed, new LogFileText(0).entries(4, DATA_BYTES).withZeros(0));
        assertThat(rejection()).isEqualTo(Reason.LOG_DAMAGED);
    }

    @Test
    void missingAndRepeatedFilesAreRejected() throws Exception {
        Files.write(directory.resolve("log_0-2"), log);
        Files.write(
                directory.resolve("log_inprogress_6"),
                new LogFileText(6).entries(1, 10).withZeros(0));
        assertThat(rejection()).isEqualTo(Reason.LOG_GAP);

        Files.write(
                directory.resolve("log_3-5"), new LogFileText(3).entries(3, 10).withZeros(0));
        LogCheck.run(directory, NO_SNAPSHOT, -1, (index, bytes, from, length) -> {});

        Files.write(
                directory.resolve("log_inprogress_3"),
                new LogFileText(3).entries(3, 10).withZeros(0));
        assertThat(rejection()).isEqualTo(Reason.LOG_GAP);
        Files.delete(directory.resolve("log_inprogress_3"));

        Files.delete(directory.resolve("log_0-2"));
        assertThat(rejection()).isEqualTo(Reason.LOG_GAP);
        LogCheck.run(directory, 2, -1, (index, bytes, from, length) -> {});
    }

    /** Ratis deletes the newest of the purged files first. */
    @Test
    void filesLeftByInterruptedPurgeAreRemoved() throws Exception {
        Path left = Files.write(directory.resolve("log_0-2"), log);
        Path kept = Files.write(
                directory.resolve("log_6-8"), new LogFileText(6).entries(3, 10).withZeros(0));

        LogCheck.run(directory, 7, -1, (index, bytes, from, length) -> {});

        assertThat(left).doesNotExist();
        assertThat(kept).exists();
    }

    @Test
    void logThatEndsBeforeWhatWasCommittedIsRejected() throws Exception {
        Files.write(directory.resolve("log_inprogress_0"), log);

        LogCheck.run(directory, NO_SNAPSHOT, 2, (index, bytes, from, length) -> {});
        assertThat(rejection(3)).isEqualTo(Reason.LOG_SHORT);
        LogCheck.run(directory, 3, 3, (index, bytes, from, length) -> {});

        byte[] torn = Arrays.copyOf(log, text.start(2) + 300);
        Files.write(directory.resolve("log_inprogress_0"), torn);
        assertThat(rejection(2)).isEqualTo(Reason.LOG_SHORT);
        assertThat(directory.resolve("log_inprogress_0")).hasBinaryContent(torn);
        Files.delete(directory.resolve("log_inprogress_0"));
        assertThat(rejection(2)).isEqualTo(Reason.LOG_SHORT);
    }

    private byte[] repaired(byte[] content) throws Exception {
        Path file = Files.write(directory.resolve("log_inprogress_0"), content);
        LogCheck.run(directory, NO_SNAPSHOT, -1, (index, bytes, from, length) -> {});
        return Files.readAllBytes(file);
    }

    private Reason rejection(byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("log_inprogress_0"), content);
        Reason reason = rejection();
        assertThat(file).as("left for people to look at").hasBinaryContent(content);
        return reason;
    }

    private Reason rejection() {
        return rejection(-1);
    }

    private Reason rejection(long committed) {
        StartRejectedException rejected = catchThrowableOfType(
                StartRejectedException.class,
                () -> LogCheck.run(directory, NO_SNAPSHOT, committed, (index, bytes, from, length) -> {}));
        assertThat(rejected).as("not refused").isNotNull();
        return rejected.reason();
    }
}
