package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a follower that applies entries more slowly than the leader sends them, for example while it loads a large
 * snapshot (RB-24).
 */
@Tag("ensemble")
@Timeout(60)
class ApplyBacklogTest {
    private static final int ENTRY_BYTES = 512 << 10;
    private static final int ENTRIES = 40;

    @TempDir
    Path directory;

    @Test
    void aSlowFollowerLimitsItsBacklogAndCatchesUpLater() throws Exception {
        CompletableFuture<Void> applies = new CompletableFuture<>();
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.awaitLeader();
            TestMember slow = group.anyFollower();
            slow.stateObserver = state -> applies.join();
            try {
                fill(leader);

                assertThat(slow.division().getRaftLog().getNextIndex()).isLessThan(ENTRIES * 3 / 4);
            } finally {
                applies.complete(null);
            }
            group.awaitEqual(ENTRIES);
        }
    }

    @Test
    void aSlowFollowerStillVotesAndTheNewLeaderCommitsOnceItCatchesUp() throws Exception {
        CompletableFuture<Void> applies = new CompletableFuture<>();
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.awaitLeader();
            TestMember slow = group.anyFollower();
            slow.stateObserver = state -> applies.join();
            try {
                fill(leader);
                group.kill(group.idOf(leader));

                await().atMost(Duration.ofSeconds(30))
                        .until(() -> group.members().stream()
                                .anyMatch(member -> member.division().getInfo().isLeader()));
                assertThat(group.members()).noneMatch(TestMember::leads);
            } finally {
                applies.complete(null);
            }
            group.awaitLeader().node.propose(TestMember.setData(1, 1)).get(20, TimeUnit.SECONDS);
            group.awaitEqual(ENTRIES + 1);
        }
    }

    private static void fill(TestMember leader) throws Exception {
        for (int i = 0; i < ENTRIES; i++) {
            leader.node.propose(TestMember.setData(ENTRY_BYTES, 1)).get(20, TimeUnit.SECONDS);
        }
    }
}
