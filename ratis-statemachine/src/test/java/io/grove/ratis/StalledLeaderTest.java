package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real leader that cannot commit for an unknown reason, or cannot finish its handover, nominates a successor. */
@Tag("ensemble")
class StalledLeaderTest {
    private static final int ELECTION_MAX_MS = 600;

    private final CompletableFuture<Void> applyContinues = new CompletableFuture<>();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;
    private List<TestMember> followers;

    /** Only n1 has an election timer, so another member leads only if it is nominated. */
    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(directory, 3);
        RatisSettings.Timing usual = group.timing;
        group.timing = RatisSettings.Timing.ofElections(300_000, 600_000);
        followers = List.of(group.start("n2"), group.start("n3"));
        group.timing = usual;
        leader = group.start("n1");
        assertThat(group.awaitLeader().create("/first")).succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(1);
    }

    @AfterEach
    void stop() {
        applyContinues.complete(null);
        group.close();
    }

    @Test
    void aLeaderWhoseWritesNeverReachTheLogIsReplaced() {
        leader.node.expectWrite();

        await().atMost(TestGroup.LIMIT).until(() -> overdueMs() > 0);
        await().atMost(TestGroup.LIMIT).until(() -> followers.stream().anyMatch(TestMember::leads));
    }

    @Test
    void aLeaderWhoseApplyThreadIsBlockedIsReplaced() {
        leader.stateObserver = state -> applyContinues.join();
        CompletableFuture<Void> _ = leader.create("/blocks");
        await().atMost(TestGroup.LIMIT).until(() -> leader.state.zxid() == 2);

        leader.node.expectWrite();

        await().atMost(TestGroup.LIMIT).until(() -> followers.stream().anyMatch(TestMember::leads));
    }

    @Test
    void theLeaderStaysWhileAllMembersApplyALongEntry() {
        long term = group.term();
        group.members().forEach(member -> member.stateObserver = state -> applyContinues.join());
        CompletableFuture<Void> write = leader.create("/long");
        await().atMost(TestGroup.LIMIT).until(() -> leader.state.zxid() == 2);

        leader.node.expectWrite();
        await().atMost(TestGroup.LIMIT).until(() -> write.isDone() || overdueMs() > 4 * ELECTION_MAX_MS);
        applyContinues.complete(null);

        assertThat(write).succeedsWithin(TestGroup.LIMIT);
        assertThat(group.term()).isEqualTo(term);
    }

    @Test
    void aStoppingLeaderResignsIfItsSuccessorCannotSyncInTime() {
        CompletableFuture<Void> disksContinue = new CompletableFuture<>();
        followers.forEach(follower -> follower.stallDisk(disksContinue));
        CompletableFuture<Void> _ = leader.create("/unsynced");
        try {
            leader.node.handOver();
        } finally {
            disksContinue.complete(null);
        }

        await().atMost(TestGroup.LIMIT).until(() -> followers.stream().anyMatch(TestMember::leads));
    }

    private double overdueMs() {
        return 1_000 * (gauge("grove.raft.commit.stalled.seconds") - gauge("grove.raft.progress.bound.seconds"));
    }

    private double gauge(String name) {
        return leader.meters.get(name).gauge().value();
    }
}
