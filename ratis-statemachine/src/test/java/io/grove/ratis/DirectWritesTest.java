package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Also fails when another version of Ratis has other names for the fields that are replaced. */
class DirectWritesTest {
    @TempDir
    Path folder;

    @Test
    void eachLogFileIsWrittenDirectlyWhereThatIsPossibleAndIsReadAgain() throws Exception {
        boolean isSuitable = DirectWrites.isSuitable(Files.getFileStore(folder));
        try (TestGroup group = new TestGroup(folder, 1)) {
            // The leader resigns after a pause of this process that is longer than the second time.
            group.timing = RatisSettings.Timing.ofElections(60, 60_000);
            group.start();
            long zxid = 0;
            // The second start continues a file that is open.
            for (int start = 0; start < 2; start++) {
                TestMember member = group.awaitLeader();
                // More than one file, with entries that are too long for a direct write among short ones.
                for (int dataBytes : new int[] {10, 5_000, 400_000, 1, 100_000, 400_000, 3, 200_000, 400_000, 7}) {
                    member.node.propose(TestMember.setData(dataBytes, 1)).get(20, TimeUnit.SECONDS);
                    zxid++;
                    assertThat(openFile(member) instanceof DirectLogFile).isEqualTo(isSuitable);
                }
                group.kill("n1");
                TestMember restarted = group.start("n1", false);
                group.awaitEqual(zxid);
                assertThat(restarted.state.digest()).isEqualTo(member.state.digest());
            }
        }
    }

    @Test
    void theAnswersOfAMemberBypassThePool() throws Exception {
        try (TestGroup group = new TestGroup(folder, 1).start()) {
            assertThat(RatisFields.read(group.member("n1").division(), "serverExecutor"))
                    .isInstanceOf(InlineAnswers.class);
        }
    }

    private static Object openFile(TestMember member) {
        return RatisFields.read(DirectWrites.writerOf(member.division()), "fileChannel");
    }
}
