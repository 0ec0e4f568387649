package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work for snapshots stays in proportion to the writes, whatever the size of the state. */
class SnapshotScheduleTest {
    private static final long GIB = 1L << 30;

    @TempDir
    Path directory;

    private SnapshotSchedule schedule() {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.snapshots = RatisSettings.Snapshots.DEFAULT;
            return new SnapshotSchedule(group.settings("n1"));
        }
    }

    @Test
    void aLargeStateWaitsForMoreEntries() {
        SnapshotSchedule schedule = schedule();

        assertThat(schedule.isDue(0, 100_000, 0, GIB - 1)).isTrue();
        assertThat(schedule.isDue(0, 299_999, 0, 2 * GIB)).isFalse();
        assertThat(schedule.isDue(0, 300_000, 0, 2 * GIB)).isTrue();
    }

    @Test
    void membersWithTheSameLargeEntriesDoNotSnapshotTogether() {
        List<Integer> firstMebibytes = new ArrayList<>();
        for (int position = 0; position < 3; position++) {
            SnapshotSchedule schedule = new SnapshotSchedule(RatisSettings.Snapshots.DEFAULT, position, 3);
            int mebibytes = 0;
            for (; !schedule.isDue(0, mebibytes, 0, 0); mebibytes++) {
                schedule.applied(1 << 20);
            }
            firstMebibytes.add(mebibytes);
        }

        assertThat(firstMebibytes).containsExactly(256, 235, 214);
    }

    @Test
    void theSnapshotsOfAGrowingTreeAreAFewTimesItsSize() {
        SnapshotSchedule schedule = schedule();
        long written = 0;
        long stateBytes = 0;
        // A znode takes twice as much in the state as in the log.
        for (; stateBytes < 20 * GIB; stateBytes += 2 << 20) {
            schedule.applied(1 << 20);
            if (schedule.isDue(0, 1, 0, stateBytes)) {
                schedule.captured();
                written += stateBytes;
            }
        }

        assertThat(written).isBetween(stateBytes, 3 * stateBytes);
    }
}
