package io.grove.cli.past;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.history.Mark;
import io.grove.history.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks NO_SILENT_GAP for a continuous backup whose files are damaged, omitted, duplicated and rolled back at random:
 * either the restore fails, or its result equals the model.
 */
class BackupFaultsTest {
    private static final int FIRST_SEED = Integer.getInteger("backup.seed", 0);
    private static final int SEEDS = Integer.getInteger("backup.seeds", 80);
    private static final int LAST = 16;

    @TempDir
    private Path root;

    private int requests;
    private int successes;
    private int successesAfterRollback;
    private int complete;

    /**
     * A file with the entries from {@code after} (exclusive) to {@code last} (inclusive), or a full backup if the two
     * are equal.
     */
    private record Stored(int after, int last, boolean isIntact) {
        boolean isFull() {
            return after == last;
        }
    }

    @Test
    void aRestoreFailsOrEqualsTheModel() throws IOException {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            new Trial(seed).run();
        }

        assertThat(successes).as("of %d requests", requests).isBetween(requests / 3, requests * 9 / 10);
        assertThat(successesAfterRollback).isGreaterThan(SEEDS / 10);
        assertThat(complete).isGreaterThan(SEEDS / 20);
    }

    private final class Trial {
        private final int seed;
        private final Random random;
        private final Path directory;
        private final List<Stored> stored = new ArrayList<>();
        private final ModelTimeline old;
        private ModelTimeline current;

        Trial(int seed) throws IOException {
            this.seed = seed;
            random = new Random(seed * 0x9e3779b97f4a7c15L);
            directory = Files.createDirectories(root.resolve(seed + "/" + ModelTimeline.ENSEMBLE));
            old = ModelTimeline.EMPTY.restartedAt(0, LAST, random);
            current = old;
        }

        void run() throws IOException {
            boolean isRolledBack = random.nextInt(5) < 2;
            if (isRolledBack) {
                rollBack();
            }
            // A second backup process writes the same log with other boundaries.
            for (int processes = 1 + random.nextInt(2); processes > 0; processes--) {
                backUp(old, 1 + random.nextInt(3), true);
            }
            BackupSurvey.Report report =
                    BackupSurvey.verify(directory.getParent()).get(0);
            complete += report.problems().isEmpty() ? 1 : 0;
            boolean isMixed = isRolledBack && stored.stream().anyMatch(file -> file.isFull() && file.last() < LAST);
            if (isMixed || !stored.stream().allMatch(Stored::isIntact) || !isReachable(end())) {
                assertThat(report.problems()).as("seed %d", seed).isNotEmpty();
            }
            check(Moment.LATEST, report);
            for (int i = 0; i < 3; i++) {
                int index = 1 + random.nextInt(current.last());
                check(Moment.ofZxid(index), report);
                ModelTimeline then = index <= LAST && random.nextBoolean() ? old : current;
                check(new Moment(Long.MAX_VALUE, then.mark(index).timeMs() + 500L * random.nextInt(2)), report);
            }
        }

        /** One file of each timeline stays intact, because no reader can detect a timeline that has left no file. */
        private void rollBack() throws IOException {
            int fork = 3 + random.nextInt(LAST - 6);
            store(old, LAST - 1, LAST, false);
            if (random.nextBoolean()) {
                // Continue after the rollback as earlier versions did: wait until the log has overtaken the files, and
                // write a full backup.
                current = old.restartedAt(fork, LAST + 8, random);
                int first = LAST + random.nextInt(3);
                store(current, first, first, false);
                backUp(current, first, false);
            } else {
                // The backup's volume was rolled back too, and a copy has collected the files of both timelines.
                current = old.restartedAt(fork, fork + 2 + random.nextInt(LAST), random);
                int first = fork + 1 + random.nextInt(current.last() - fork);
                store(current, fork, first, false);
                backUp(current, first, false);
            }
        }

        private void backUp(ModelTimeline timeline, int first, boolean beginsWithFull) throws IOException {
            if (beginsWithFull) {
                store(timeline, first, first, true);
            }
            for (int after = first; after < timeline.last(); ) {
                int last = Math.min(timeline.last(), after + 1 + random.nextInt(5));
                store(timeline, after, last, true);
                if (random.nextInt(5) == 0) {
                    store(timeline, last, last, true);
                }
                after = last;
            }
        }

        /** Never replaces an existing file, like a copy to an object store. */
        private void store(ModelTimeline timeline, int after, int last, boolean mayFail) throws IOException {
            String name = after == last ? BackupChain.name(timeline.mark(last)) : BackupChain.name(after, last);
            byte[] bytes = after == last ? timeline.full(last) : timeline.commands(after, last);
            int fault = mayFail ? random.nextInt(30) : -1;
            if (fault == 0 || Files.exists(directory.resolve(name))) {
                return;
            } else if (fault == 1) {
                bytes = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            } else if (fault == 2) {
                // Skips the first bytes, which hold the format version: a newer version aborts every restore.
                bytes[12 + random.nextInt(bytes.length - 12)] ^= (byte) (1 << random.nextInt(8));
            } else if (fault == 3) {
                bytes = timeline.commands(0, 1);
            } else if (fault == 4) {
                Files.write(directory.resolve("copy of " + name), bytes);
            }
            Files.write(directory.resolve(name), bytes);
            stored.add(new Stored(after, last, fault < 1 || fault > 3));
        }

        private void check(Moment moment, BackupSurvey.Report report) {
            boolean wasOld = moment.timeMs() <= old.mark(LAST).timeMs() + 500;
            ModelTimeline then = wasOld ? old : current;
            Mark model = then.mark(moment.equals(Moment.LATEST) ? end() : then.indexAt(moment));
            Optional<String> restored = restore(moment);
            requests++;
            if (restored.isPresent()) {
                assertThat(restored)
                        .as("seed %d, %s", seed, moment)
                        .contains(HexFormat.of().toHexDigits(model.digest()));
                successes++;
                successesAfterRollback += current.equals(old) ? 0 : 1;
            } else if (current.equals(old) && moment.timeMs() == Long.MAX_VALUE) {
                assertThat(isReachable((int) model.index()))
                        .as("seed %d: intact files lead to %s", seed, moment)
                        .isFalse();
                assertThat(report.covered())
                        .as("seed %d", seed)
                        .noneMatch(range -> range.first().zxid() <= model.zxid()
                                && model.zxid() <= range.last().zxid());
            }
        }

        /** Returns the newest index of the current timeline that appears in a file name. */
        private int end() {
            Comparator<Stored> byEnd = Comparator.comparingInt(Stored::last);
            return Math.min(
                    current.last(), stored.stream().max(byEnd).orElseThrow().last());
        }

        private boolean isReachable(int index) {
            return stored.stream()
                    .filter(Stored::isIntact)
                    .anyMatch(file -> file.isFull()
                            ? file.last() == index
                            : file.after() < index && index <= file.last() && isReachable(index - 1));
        }

        private Optional<String> restore(Moment moment) {
            PastPoint point = new PastPoint(moment.zxid(), moment.timeMs());
            try {
                return Optional.of(ReplayedBackups.ofFiles(
                                directory.getParent(), new ReplayedBackups.Wanted(point, 0, remark -> {}))
                        .digest());
            } catch (PastException rejected) {
                return Optional.empty();
            }
        }
    }
}
