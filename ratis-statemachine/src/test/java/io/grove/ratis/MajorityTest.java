package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.TermAck;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only responses from a majority prove that a member is the leader. */
@Tag("ensemble")
class MajorityTest {
    @TempDir
    Path directory;

    @Test
    void aSingleMemberIsConfirmedImmediatelyAndOnlyForItsTerm() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            RatisNode leader = group.awaitLeader().node;
            long term = leader.leadership().term();

            assertThat(confirmation(leader, term - 1)).isNotDone();
            assertThat(confirmation(leader, term)).isDone();
            assertThat(readPoint(leader, term - 1, null)).isNotDone();
            assertThat(readPoint(leader, term, null)).succeedsWithin(TestGroup.LIMIT);
        }
    }

    @Test
    void oneFollowerOfTwoConfirmsALeaderWithoutALogEntry() throws Exception {
        try (TestGroup group = startWithLongTimeouts()) {
            RatisNode leader = group.awaitLeader().node;
            RatisNode follower = group.anyFollower().node;
            long term = leader.leadership().term();
            CompletableFuture<Void> ofFollower = confirmation(follower, term);
            group.kill(group.idOf(group.anyFollower()));
            long last = leader.logEnd().index();

            // With only the regular heartbeats, one per second, these confirmations would exceed the time limit.
            await().atMost(TestGroup.LIMIT).untilAsserted(() -> {
                for (int i = 0; i < 50; i++) {
                    confirmation(leader, term).get();
                }
                for (int i = 0; i < 50; i++) {
                    readPoint(leader, term, null).get();
                }
            });

            assertThat(leader.logEnd().index()).isEqualTo(last);
            assertThat(ofFollower).isNotDone();
        }
    }

    @Test
    void aReadPointIncludesWhatIsCommittedAndNotYetApplied() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember leader = group.awaitLeader();
            CompletableFuture<Void> isApplying = new CompletableFuture<>();
            CompletableFuture<Void> mayContinue = new CompletableFuture<>();
            leader.stateObserver = state -> {
                isApplying.complete(null);
                mayContinue.join();
            };
            CompletableFuture<Long> point;
            try {
                var _ = leader.create("/a");
                assertThat(isApplying).succeedsWithin(TestGroup.LIMIT);
                point = readPoint(leader.node, leader.node.leadership().term(), null);
                assertThat(point).isNotDone();
            } finally {
                mayContinue.complete(null);
            }

            assertThat(point).succeedsWithin(TestGroup.LIMIT).isEqualTo(1L);
        }
    }

    @Test
    void aTermAckCountsOnlyFromAVoterInTheLeadersTerm() throws Exception {
        try (TestGroup group = startWithLongTimeouts()) {
            TestMember leader = group.awaitLeader();
            long term = leader.node.leadership().term();
            RatisNode follower = group.anyFollower().node;
            await().atMost(TestGroup.LIMIT).until(() -> follower.witness() != null);
            await().atMost(TestGroup.LIMIT).until(() -> follower.witness().term() == term);
            TermAck voter = follower.witness();
            readPoint(leader.node, term, null).get(TestGroup.LIMIT.toSeconds(), TimeUnit.SECONDS);
            group.ids().stream()
                    .filter(id -> !id.equals(group.idOf(leader))
                            && !id.equals(voter.member().value()))
                    .forEach(group::kill);

            // A follower that is blocked on its server lock responds to no heartbeat.
            synchronized (group.member(voter.member().value()).division()) {
                assertThat(readPoint(leader.node, term, voter)).isDone();
                assertThat(Stream.of(
                                null,
                                leader.node.witness(),
                                new TermAck(voter.member(), voter.admission(), term + 1),
                                new TermAck(voter.member(), voter.admission() + 1, term),
                                new TermAck(new MemberId("stranger"), 0, term)))
                        .noneMatch(other -> readPoint(leader.node, term, other).isDone()
                                || confirmation(leader.node, term, other).isDone());
                assertThat(confirmation(leader.node, term, voter)).isDone();
            }
        }
    }

    /** RB-11: Ratis would answer the second read at once, because the commit index has not changed. */
    @Test
    void aReadIsNotConfirmedByRepliesToEarlierRequests() throws Exception {
        try (TestGroup group = startWithLongTimeouts()) {
            RatisNode leader = group.awaitLeader().node;
            long term = leader.leadership().term();
            group.kill(group.idOf(group.anyFollower()));
            assertThat(readPoint(leader, term, null)).succeedsWithin(TestGroup.LIMIT);
            CompletableFuture<Long> second;

            // A follower that is blocked on its server lock responds to no heartbeat.
            synchronized (group.anyFollower().division()) {
                second = readPoint(leader, term, null);
                assertThat(second).isNotDone();
            }

            assertThat(second).succeedsWithin(TestGroup.LIMIT);
        }
    }

    /** RB-17: Ratis does not check for a majority while it waits for a new member. */
    @Test
    void aLeaderThatLosesItsMajorityWhileAddingAMemberIsNotConfirmedAndStepsDown() throws Exception {
        try (TestGroup group = startWithLongTimeouts()) {
            TestMember leader = group.awaitLeader();
            long term = leader.node.leadership().term();
            Membership now = leader.node.membership();
            CompletableFuture<Void> adding =
                    leader.node.change(now, new Membership(0, true, now.voters(), List.of(TestPeers.next("n4"))));
            confirmation(leader.node, term).get(TestGroup.LIMIT.toSeconds(), TimeUnit.SECONDS);
            assertThat(adding).isNotDone();

            group.ids().stream().filter(id -> !id.equals(group.idOf(leader))).forEach(group::kill);
            CompletableFuture<Void> late = confirmation(leader.node, term);
            CompletableFuture<Long> lateRead = readPoint(leader.node, term, null);

            await().atMost(TestGroup.LIMIT).until(() -> !leader.leads());
            await().atMost(TestGroup.LIMIT).until(adding::isCompletedExceptionally);
            assertThat(late).isNotDone();
            assertThat(lateRead).isNotDone();
            assertThat(leader.failures).isEmpty();
        }
    }

    /** Starts three members with timeouts long enough to keep their leader on a busy machine. */
    private TestGroup startWithLongTimeouts() throws StartRejectedException {
        TestGroup group = new TestGroup(directory, 3);
        group.timing = new RatisSettings.Timing(2_000, 3_000, 3_000, 10_000, 0);
        return group.start();
    }

    private static CompletableFuture<Long> readPoint(RatisNode node, long term, @Nullable TermAck witness) {
        CompletableFuture<Long> found = new CompletableFuture<>();
        node.findReadPoint(term, witness, found::complete);
        return found;
    }

    private static CompletableFuture<Void> confirmation(RatisNode node, long term) {
        return confirmation(node, term, null);
    }

    private static CompletableFuture<Void> confirmation(RatisNode node, long term, @Nullable TermAck witness) {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        node.confirmLeadership(term, witness, 1, () -> confirmed.complete(null));
        return confirmed;
    }
}
