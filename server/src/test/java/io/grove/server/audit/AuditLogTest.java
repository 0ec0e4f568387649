package io.grove.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.collection.PersistentSortedMap;
import io.grove.server.audit.AuditRecord.Client;
import io.grove.server.shares.Owner;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import io.grove.tree.Caller;
import io.grove.tree.Identity;
import io.grove.tree.SessionId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searching, rotation and retention of the audit log files. */
class AuditLogTest {
    private static final Owner CLIENT = new Owner("10.0.0.1", "", Owner.ANY_CONNECTION);
    private static final AuditAppender.Limits LIMITS = new AuditAppender.Limits(64 << 10, 10 * 86_400_000L, 0);

    @TempDir
    private Path parent;

    private final SimTime time = new SimTime();
    private final SimClock clock = new SimClock(time, 0);

    private Path directory() {
        return parent.resolve("audit");
    }

    private AuditLog log() {
        return new AuditLog(directory(), true, LIMITS, clock, Runnable::run, Runnable::run);
    }

    private AuditRecord record(long zxid, String path) {
        Caller caller = Caller.ANONYMOUS
                .with(new Identity(Identity.IP, "10.0.0.7"))
                .with(new Identity(Identity.DIGEST, "ann:c2VjcmV0"));
        return new AuditRecord(
                time.wallMillis() + zxid,
                zxid,
                "m1",
                new Client(caller, new SessionId(31), "billing", false),
                "delete",
                List.of(path),
                AuditRecord.OK,
                "");
    }

    @Test
    void theNextProcessFindsTheProgressOfTheStoredRecordsOnly() throws IOException {
        PersistentSortedMap<SessionId, Long> attached =
                PersistentSortedMap.<SessionId, Long>empty().plus(new SessionId(31), 2L);
        AuditLog log = log();
        assertThat(log.storedProgress()).isEqualTo(AuditProgress.UNKNOWN);
        log.start(clock);
        for (long zxid = 1; zxid <= 3; zxid++) {
            time.advance(200);
            log.add(record(zxid, "/a"));
            log.advance(new AuditProgress(zxid, attached, false));
        }

        AuditProgress afterCrash = log().storedProgress();
        assertThat(afterCrash.zxid()).isEqualTo(2);
        assertThat(afterCrash.isComplete()).isFalse();
        assertThat(afterCrash.attached()).containsExactly(Map.entry(new SessionId(31), 2L));

        Path file = directory().resolve(ProgressFile.NAME);
        Files.delete(file);
        log.advance(new AuditProgress(3, attached, true));
        log.close();
        assertThat(log().storedProgress()).matches(stored -> stored.zxid() == 3 && stored.isComplete());

        Files.write(file, new byte[3]);
        assertThat(log().storedProgress()).isEqualTo(AuditProgress.UNKNOWN);
    }

    @Test
    void theProgressFileGrowsOnlyByNewSessionsUntilMostAreOutdated() throws IOException {
        ProgressFile progress = new ProgressFile(directory());
        Path file = directory().resolve(ProgressFile.NAME);
        PersistentSortedMap<SessionId, Long> attached = PersistentSortedMap.empty();
        List<Long> sizes = new ArrayList<>();
        for (long zxid = 1; zxid <= 1_500; zxid++) {
            attached = attached.plus(new SessionId(zxid + 10), 1L).minus(new SessionId(zxid));
            attached = zxid % 2 == 0 ? attached.plus(new SessionId(zxid + 5), 2L) : attached;
            progress.write(new AuditProgress(zxid, attached, false));
            sizes.add(Files.size(file));
        }

        assertThat(sizes.get(101) - sizes.get(99)).as("three entries").isEqualTo(48);
        assertThat(sizes).allMatch(size -> size < 20_000);
        AuditProgress stored = progress.read();
        assertThat(stored.zxid()).isEqualTo(1_500);
        attached.forEach((id, epoch) -> assertThat(stored.attached().get(id)).isEqualTo(epoch));
    }

    private static List<Long> zxids(AuditPage page) {
        return page.records().stream().map(AuditRecord::zxid).toList();
    }

    private static AuditQuery all(String pageToken, String afterToken) {
        return new AuditQuery(AuditFilter.ALL, 10, pageToken, afterToken);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.sorted().toList();
        }
    }

    @Test
    void pagesGoBackInTimeAndATokenShowsWhatCameLater() {
        try (AuditLog log = log()) {
            IntStream.rangeClosed(1, 25).forEach(zxid -> log.add(record(zxid, "/a" + zxid)));
            AuditPage first = log.find(CLIENT, all("", "")).join();
            log.add(record(26, "/later"));
            AuditPage second = log.find(CLIENT, all(first.nextPageToken(), "")).join();
            AuditPage third = log.find(CLIENT, all(second.nextPageToken(), "")).join();

            assertThat(zxids(first)).startsWith(25L, 24L).hasSize(10);
            assertThat(zxids(second)).startsWith(15L).endsWith(6L);
            assertThat(zxids(third)).containsExactly(5L, 4L, 3L, 2L, 1L);
            assertThat(third.nextPageToken()).isEmpty();
            assertThat(zxids(log.find(CLIENT, all("", first.newestToken())).join()))
                    .containsExactly(26L);
        }
    }

    @Test
    void clientTextCannotForgeRecords() throws Exception {
        String forged = "/a\"}\n{\"operation\":\"delete\",\"users\":[\"digest:eve\"]}\r\u0085\u2028\u202e\u009b31m";
        try (AuditLog log = log()) {
            log.add(record(1, forged));
            AuditRecord found = log.find(CLIENT, all("", "")).join().records().get(0);

            assertThat(found.paths()).containsExactly(forged);
            assertThat(found.client().users()).containsExactly(new Identity(Identity.DIGEST, "ann"));
            assertThat(found.client().session()).isEqualTo(new SessionId(31));
        }
        String content = Files.readString(files().get(0));
        assertThat(content).doesNotContain("c2VjcmV0").endsWith("}\n");
        assertThat(content.chars().filter(c -> c < ' ' || c > '~')).containsExactly((int) '\n');
    }

    @Test
    void theFilesKeepToTheirLimit() throws Exception {
        try (AuditLog log = log()) {
            for (int zxid = 1; zxid <= 2_000; zxid++) {
                log.add(record(zxid, "/a" + zxid));
                if (zxid % 20 == 0) {
                    log.find(CLIENT, all("", "")).join();
                }
            }
            assertThat(zxids(log.find(CLIENT, all("", "")).join())).startsWith(2_000L);
        }
        long bytes = 0;
        for (Path file : files()) {
            bytes += Files.size(file);
        }
        assertThat(bytes).isBetween(40L << 10, 64L << 10);
        assertThat(files()).hasSizeBetween(6, 14);
    }

    @Test
    void oldFilesAreDeletedAlthoughNothingIsWritten() throws Exception {
        try (AuditLog log = log()) {
            log.add(record(1, "/a"));
            log.find(CLIENT, all("", "")).join();
            long writtenMs = Files.getLastModifiedTime(files().get(0)).toMillis();
            clock.setWall(writtenMs - time.wallMillis() + 11 * 86_400_000L);
            time.advance(11 * 60_000);
            log.find(CLIENT, all("", "")).join();
            assertThat(files()).as("the clock may have jumped a second ago").hasSize(1);
            time.advance(11 * 60_000);
            log.find(CLIENT, all("", "")).join();

            assertThat(files()).isEmpty();
        }
    }

    @Test
    void aDeletedOrMovedFileIsReplaced() throws Exception {
        try (AuditLog log = log()) {
            log.add(record(1, "/a"));
            log.find(CLIENT, all("", "")).join();
            Files.delete(files().get(0));
            log.add(record(2, "/a"));
            assertThat(zxids(log.find(CLIENT, all("", "")).join())).containsExactly(2L);

            Files.move(files().get(0), parent.resolve("moved"));
            log.add(record(3, "/a"));
            assertThat(zxids(log.find(CLIENT, all("", "")).join())).containsExactly(3L);
            assertThat(Files.readString(parent.resolve("moved"))).contains("\"zxid\":2");
        }
    }

    @Test
    void unwritableRecordsAreQueuedThenDroppedAndCounted() throws Exception {
        Files.writeString(directory(), "not a folder");
        try (AuditLog log = log()) {
            IntStream.rangeClosed(1, 50_003).forEach(zxid -> log.add(record(zxid, "/a")));
            long lost = log.lost();
            assertThat(lost).as("3 % are kept for other clients").isBetween(1_500L, 1_550L);

            Files.delete(directory());
            AuditFilter losses = new AuditFilter("", 0, Long.MAX_VALUE, "", Set.of(AuditRecord.RECORDS_LOST), false);
            Files.createDirectory(directory());
            assertThat(found(log, losses))
                    .extracting(AuditRecord::detail)
                    .containsExactly(lost + " records could not be written", "earlier records may be missing");
        }
    }

    private static List<AuditRecord> found(AuditLog log, AuditFilter filter) {
        return log.find(CLIENT, new AuditQuery(filter, 10, "", "")).join().records();
    }

    @Test
    void lineTruncatedByCrashDoesNotAffectOtherRecords() throws Exception {
        try (AuditLog log = log()) {
            log.add(record(1, "/a"));
        }
        Files.write(files().get(0), "{\"time\":\"2026".getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
        try (AuditLog log = log()) {
            log.add(record(2, "/a"));
            assertThat(zxids(log.find(CLIENT, all("", "")).join())).containsExactly(2L, 1L);
        }
        assertThat(files()).hasSize(2);
    }

    @Test
    void theSameFileContinuesAfterARestart() throws Exception {
        for (int zxid = 1; zxid <= 3; zxid++) {
            try (AuditLog log = log()) {
                log.add(record(zxid, "/a"));
            }
        }
        assertThat(files()).hasSize(1);
        assertThat(zxids(new AuditSearch(directory()).page(all("", "")))).containsExactly(3L, 2L, 1L);
    }
}
