package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replication between three real members, while disks or the leader's commit are held back. */
@Tag("ensemble")
class PipeliningTest {
    private final CompletableFuture<Void> disksContinue = new CompletableFuture<>();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;
    private List<TestMember> followers;

    private void start(boolean commitsEarly) throws Exception {
        group = new TestGroup(directory, 3);
        group.timing = new RatisSettings.Timing(2_000, 3_000, 3_000, 10_000, 0, commitsEarly);
        leader = group.start().awaitLeader();
        followers = group.members().stream().filter(member -> member != leader).toList();
        assertThat(leader.create("/first")).succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(1);
    }

    @AfterEach
    void stop() {
        disksContinue.complete(null);
        group.close();
    }

    @Test
    void entriesAndHeartbeatsDoNotWaitForEarlierReplies() throws Exception {
        start(false);
        awaitAcknowledged();
        followers.forEach(this::stallDisk);

        List<CompletableFuture<Void>> writes =
                IntStream.range(0, 10).mapToObj(i -> leader.create("/" + i)).toList();

        for (TestMember follower : followers) {
            awaitValue(() -> lastIndex(follower), lastIndex(leader));
        }
        assertThat(readPoint()).succeedsWithin(TestGroup.LIMIT).isEqualTo(1L);
        assertThat(writes).noneMatch(CompletableFuture::isDone);
        disksContinue.complete(null);
        group.awaitEqual(11);
    }

    @Test
    void aFollowerWithAStalledDiskGetsOneWindowAndThenEverything() throws Exception {
        start(true);
        TestMember stalled = followers.get(0);
        long before = lastIndex(stalled);
        stallDisk(stalled);

        for (int i = 0; i < 200; i++) {
            assertThat(leader.create("/" + i)).succeedsWithin(TestGroup.LIMIT);
        }

        assertThat(lastIndex(stalled) - before).isLessThan(200);
        disksContinue.complete(null);
        group.awaitEqual(201);
    }

    /** The test holds the leader's lock, without which the leader cannot count its majority and commit. */
    @Test
    void followersCommitBeforeTheLeaderAndReadsIncludeThoseCommits() throws Exception {
        start(true);
        CompletableFuture<Long> read;

        synchronized (leader.division()) {
            CompletableFuture<Void> write = leader.create("/a");
            for (TestMember follower : followers) {
                awaitValue(() -> follower.state.zxid(), 2);
            }
            assertThat(write).isNotDone();
            read = readPoint();
            awaitConfirmation();
        }

        assertThat(read).succeedsWithin(TestGroup.LIMIT).isEqualTo(2L);
    }

    @Test
    void withoutEarlyCommitsFollowersWaitForTheLeader() throws Exception {
        start(false);

        synchronized (leader.division()) {
            var _ = leader.create("/a");
            for (TestMember member : group.members()) {
                awaitValue(() -> member.division().getRaftLog().getFlushIndex(), lastIndex(leader));
            }
            assertThat(readPoint()).succeedsWithin(TestGroup.LIMIT).isEqualTo(1L);
            assertThat(followers).allMatch(follower -> follower.state.zxid() == 1);
        }

        group.awaitEqual(2);
    }

    @Test
    void followersDoNotCommitWhatTheLeaderHasNotSynced() throws Exception {
        start(true);
        stallDisk(leader);

        var _ = leader.create("/a");
        for (TestMember follower : followers) {
            awaitValue(() -> follower.division().getRaftLog().getFlushIndex(), lastIndex(leader));
        }

        assertThat(readPoint()).succeedsWithin(TestGroup.LIMIT).isEqualTo(1L);
        assertThat(followers).allMatch(follower -> follower.state.zxid() == 1);
        disksContinue.complete(null);
        group.awaitEqual(2);
    }

    /** Waits until no follower lags, because the leader pipelines only to a follower whose log is known to match. */
    private void awaitAcknowledged() {
        await().atMost(TestGroup.LIMIT)
                .until(() -> leader.node.progress().stream().allMatch(follower -> follower.lag() == 0));
    }

    private void stallDisk(TestMember member) {
        member.stallDisk(disksContinue);
    }

    private static long lastIndex(TestMember member) {
        return member.division().getRaftLog().getNextIndex() - 1;
    }

    private static void awaitValue(LongSupplier actual, long expected) {
        await().atMost(TestGroup.LIMIT).pollInterval(Duration.ofMillis(5)).until(() -> actual.getAsLong() == expected);
    }

    private CompletableFuture<Long> readPoint() {
        CompletableFuture<Long> found = new CompletableFuture<>();
        leader.node.findReadPoint(leader.node.leadership().term(), null, found::complete);
        return found;
    }

    private void awaitConfirmation() throws Exception {
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        leader.node.confirmLeadership(leader.node.leadership().term(), null, 1, () -> confirmed.complete(null));
        confirmed.get(TestGroup.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
