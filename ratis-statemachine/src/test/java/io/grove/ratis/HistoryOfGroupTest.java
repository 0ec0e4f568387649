package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grove.history.History;
import io.grove.history.KeptHistory;
import io.grove.history.Moment;
import io.grove.history.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the history of members whose logs were truncated or replaced. */
@Tag("ensemble")
@Timeout(120)
class HistoryOfGroupTest {
    @TempDir
    Path directory;

    /** ONLY_COMMITTED: truncated log entries never appear in the history. */
    @Test
    void entriesThatALeaderLosesNeverAppear() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            TestHistory testHistory = new TestHistory(group, 1);
            TestMember old = group.start().awaitLeader();
            testHistory.fill(old, 1);
            group.awaitEqual(10);
            List<String> others = group.ids().stream()
                    .filter(id -> !id.equals(group.idOf(old)))
                    .toList();
            others.forEach(group::kill);
            for (int i = 0; i < 6; i++) {
                var _ = old.node.propose(TestMember.batch(300 << 10, "/lost" + i));
            }
            await().atMost(TestGroup.LIMIT).until(() -> !old.leads());

            assertThat(latestZxid(TestHistory.of(old))).isEqualTo(10);
            group.kill(group.idOf(old));
            assertThat(latestZxid(new StoppedHistory(group.directory(group.idOf(old)))))
                    .isEqualTo(10);

            for (String id : others) {
                group.start(id);
            }
            testHistory.write(group.awaitLeader());
            TestMember back = group.start(group.idOf(old));
            group.awaitEqual(12);
            back.node.takeSnapshot().get();
            assertThat(testHistory.rejected(TestHistory.of(back), 12, 1)).isEmpty();
        }
    }

    private static long latestZxid(History history) throws IOException {
        return history.stateAt(Moment.LATEST, Replay.Progress.NONE).state().zxid();
    }

    @Test
    void anInstalledSnapshotLeavesAReportedGapAndKeepsEarlierHistory() throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            TestHistory testHistory = new TestHistory(group, 1);
            TestMember leader = group.start().awaitLeader();
            TestMember follower = group.anyFollower();
            testHistory.fill(leader, 1);
            group.awaitEqual(10);
            follower.node.takeSnapshot().get();
            testHistory.fill(leader, 1);
            group.awaitEqual(20);
            follower.node.takeSnapshot().get();
            group.kill(group.idOf(follower));
            testHistory.fill(leader, 3);

            TestMember back = group.start(group.idOf(follower));
            group.awaitEqual(50);

            assertThat(testHistory.rejected(TestHistory.of(back), 50, 5))
                    .contains(25L, 45L)
                    .doesNotContain(0L, 5L, 50L);
            assertThatThrownBy(() -> testHistory.assertRight(TestHistory.of(back), 30))
                    .hasMessageContaining("it resumes at zxid 50");
            await().atMost(TestGroup.LIMIT)
                    .until(() -> back.node
                                    .history()
                                    .reach()
                                    .map(KeptHistory.Reach::zxid)
                                    .orElse(0L)
                            == 50);
        }
    }
}
