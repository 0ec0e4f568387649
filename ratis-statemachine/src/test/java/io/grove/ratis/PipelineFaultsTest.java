package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.ratis.StallingLinks.Traffic;
import io.grove.ratis.folder.RatisSettings;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections between real members stall or break while requests are in flight. */
@Tag("ensemble")
class PipelineFaultsTest {
    private static final int ELECTION_MAX_MS = 3_000;

    private final StallingLinks links = new StallingLinks();
    private TestGroup group;
    private TestMember leader;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        group = new TestGroup(folder, 3);
        group.timing = new RatisSettings.Timing(2_000, ELECTION_MAX_MS, 3_000, 10_000, 0);
        group.view = links::seenBy;
        leader = group.start().awaitLeader();
        assertThat(leader.create("/first")).succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(1);
    }

    @AfterEach
    void stop() {
        group.close();
        links.close();
    }

    /** Each linearizable read sends a heartbeat, which waits behind the entries. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void entriesOnASaturatedLinkCauseNoElection(boolean hasReads) {
        long term = group.term();
        List<Traffic> toFollowers = group.members().stream()
                .filter(member -> member != leader)
                .map(follower -> Traffic.requests(group.idOf(leader), group.idOf(follower)))
                .toList();
        toFollowers.forEach(links::stall);
        CompletableFuture<Void> write = leader.create("/delayed");
        await().atMost(TestGroup.LIMIT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> toFollowers.stream().allMatch(links::holds));

        List<Runnable> stalled = toFollowers.stream().map(links::resumeOthers).toList();

        await().atMost(TestGroup.LIMIT)
                .during(Duration.ofMillis(ELECTION_MAX_MS + 1_000))
                .pollInterval(Duration.ofMillis(50))
                .until(() -> {
                    if (hasReads) {
                        leader.node.findReadPoint(term, null, zxid -> {});
                    }
                    return leader.leads() && group.term() == term;
                });
        assertThat(write).isNotDone();
        stalled.forEach(Runnable::run);
        assertThat(write).succeedsWithin(TestGroup.LIMIT);
    }

    @Test
    void aSnapshotTransferThatBreaksWithChunksInFlightStartsAgain() throws Exception {
        String follower = group.idOf(group.anyFollower());
        group.close(follower);
        for (int i = 0; i < 20; i++) {
            assertThat(leader.node.propose(incompressible(i))).succeedsWithin(TestGroup.LIMIT);
        }
        group.awaitEqual(21);
        assertThat(leader.node.takeSnapshot()).succeedsWithin(TestGroup.LIMIT);
        await().atMost(TestGroup.LIMIT)
                .until(() -> leader.division().getRaftLog().getStartIndex() > 15);
        CompletableFuture<Void> reset = links.resetAfter(Traffic.requests(group.idOf(leader), follower), 5 << 20);

        TestMember returned = group.start(follower, false);

        group.awaitEqual(21);
        assertThat(reset).isDone();
        assertThat(returned.division().getStateMachine().getLatestSnapshot().getIndex())
                .isEqualTo(
                        leader.division().getStateMachine().getLatestSnapshot().getIndex());
    }

    /** Snapshots are compressed, so only random data makes one large. */
    private static Batch incompressible(int number) {
        byte[] data = new byte[600 << 10];
        new Random(number).nextBytes(data);
        Command create = new Command.Create("/" + number, data, CreateMode.PERSISTENT, SessionId.NONE);
        return new Batch(1_000, List.of(CommandEnvelope.ofEnsemble(create)));
    }
}
