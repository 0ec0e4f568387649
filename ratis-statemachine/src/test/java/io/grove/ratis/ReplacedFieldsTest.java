package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.ApplySignal;
import io.grove.ratis.inside.DirectWrites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a running member has Grove's replacement objects in Ratis's private fields. */
@Tag("ensemble")
class ReplacedFieldsTest {
    @TempDir
    Path directory;

    @Test
    void logFilesUseDirectWritesWherePossibleAndSurviveARestart() throws Exception {
        boolean isSuitable = DirectWrites.isSuitable(Files.getFileStore(directory));
        try (TestGroup group = new TestGroup(directory, 1)) {
            // The maximum election timeout is long, because the leader steps down after a process pause that exceeds
            // it.
            group.timing = RatisSettings.Timing.ofElections(60, 60_000);
            group.start();
            long zxid = 0;
            // The second start appends to an in-progress log file.
            for (int start = 0; start < 2; start++) {
                TestMember member = group.awaitLeader();
                // More than one file, with entries that are too long for a direct write among short ones.
                for (int dataBytes : new int[] {10, 5_000, 400_000, 1, 100_000, 400_000, 3, 200_000, 400_000, 7}) {
                    member.node.propose(TestMember.setData(dataBytes, 1)).get(20, TimeUnit.SECONDS);
                    zxid++;
                    assertThat(openFile(member)).isEqualTo(isSuitable ? "DirectLogFile" : "FileChannelImpl");
                }
                group.kill("n1");
                TestMember restarted = group.start("n1");
                group.awaitEqual(zxid);
                assertThat(restarted.state.digest()).isEqualTo(member.state.digest());
            }
        }
    }

    /** Covers RB-25. */
    @Test
    void theApplyThreadWaitsOnASignalThatIsNotLost() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            Supplier<?> updater = (Supplier<?>) field(group.member("n1").division(), "state.stateMachineUpdater");

            assertThat(field(updater.get(), "awaitForSignal")).isInstanceOf(ApplySignal.class);
        }
    }

    private static String openFile(TestMember member) {
        Object file = field(member.division().getRaftLog(), "fileLogWorker.out.out.fileChannel");
        return file.getClass().getSimpleName();
    }

    private static Object field(Object owner, String path) {
        return FieldSupport.EXTRACTION.fieldValue(path, Object.class, owner);
    }
}
