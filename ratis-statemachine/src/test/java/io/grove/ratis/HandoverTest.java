package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.transport.Standby;
import io.grove.replication.MemberId;
import io.grove.replication.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The choice of a successor by a leader that stops. */
@Tag("ensemble")
@Timeout(120)
class HandoverTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");

    @Test
    void aVoterThatReachesMoreVotersComesFirstUnlessItIsFarBehind() {
        Progress current = new Progress(A, 0, 0);

        assertThat(Handover.successor(List.of(current, new Progress(B, 5, 50)), Map.of(A, 1, B, 2)))
                .contains(B);
        assertThat(Handover.successor(List.of(current, new Progress(B, 5_000, 0)), Map.of(A, 1, B, 2)))
                .contains(A);
    }

    @Test
    void amongEqualsTheVoterWithLessLagComesFirst() {
        assertThat(Handover.successor(List.of(new Progress(A, 9, 0), new Progress(B, 1, 50)), Map.of(A, 2, B, 2)))
                .contains(B);
    }

    @Test
    void aVoterThatDoesNotRespondIsPreferredToAStoppingVoter() {
        List<Progress> voters = List.of(new Progress(A, 0, 0), new Progress(B, 5, 50));

        assertThat(Handover.successor(voters, Map.of(A, Standby.STOPPING, B, 0)))
                .contains(B);
        assertThat(Handover.successor(voters, Map.of(A, Standby.STOPPING, B, Standby.STOPPING)))
                .isEmpty();
    }

    @Test
    void aVoterWithASlowDiskRanksLikeOneThatDoesNotRespond(@TempDir Path directory) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            Standby standby =
                    Standby.of(group.awaitLeader().division().getRaftServer().getServerRpc());
            RaftServer.Division slow = group.anyFollower().division();
            Standby own = Standby.of(slow.getRaftServer().getServerRpc());
            own.checkDiskWith(() -> false);
            await().atMost(TestGroup.LIMIT)
                    .until(() -> standby.ask(slow.getId()).get() == 2);

            own.checkDiskWith(() -> true);

            assertThat(standby.ask(slow.getId()).get()).isZero();
        }
    }

    @Test
    void leadershipGoesToTheVoterThatDoesNotStop(@TempDir Path directory) throws Exception {
        try (TestGroup group = new TestGroup(directory, 3)) {
            // The timeouts are so long that no further election starts spontaneously.
            group.timing = new RatisSettings.Timing(3_000, 4_000, 10_000, 20_000, 20_000);
            TestMember leader = group.start().awaitLeader();
            TestMember stopping = group.anyFollower();
            Standby standby = Standby.of(leader.division().getRaftServer().getServerRpc());
            Callable<Integer> reachedVoters =
                    () -> standby.ask(stopping.division().getId()).get();
            await().atMost(TestGroup.LIMIT).until(reachedVoters, reached -> reached == 2);
            stopping.node.handOver();
            await().atMost(TestGroup.LIMIT).until(reachedVoters, reached -> reached == Standby.STOPPING);

            leader.node.handOver();

            await().atMost(TestGroup.LIMIT).until(() -> !leader.leads());
            assertThat(group.awaitLeader()).isNotIn(leader, stopping);
        }
    }
}
