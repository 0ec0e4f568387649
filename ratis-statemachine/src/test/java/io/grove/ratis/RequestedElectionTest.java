package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.StallingLinks.Traffic;
import io.grove.ratis.directory.RatisSettings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.FutureTask;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leadership transfer succeeds although a request of the former leader arrives while the candidacy begins. */
@Tag("ensemble")
class RequestedElectionTest {
    private final StallingLinks links = new StallingLinks();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;
    private TestMember successor;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(directory, 3);
        group.view = links::seenBy;
        group.timing = RatisSettings.Timing.ofElections(2_000, 3_000);
        group.start();
        leader = group.awaitLeader();
        assertThat(leader.create("/first")).succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(1);
        successor = group.anyFollower();
    }

    @AfterEach
    void stop() {
        group.close();
        links.close();
    }

    @Test
    void aHeartbeatDoesNotEndTheCandidacy() throws Exception {
        assertWinsAlthoughHandling("fromLeader", () -> {});
    }

    @Test
    void aRepeatedRequestDoesNotEndTheCandidacy() throws Exception {
        RaftServer.Division from = leader.division();
        FutureTask<?> repetition = new FutureTask<>(() -> from.getRaftServer()
                .getServerRpc()
                .startLeaderElection(RatisSuccession.request(
                        from, from.getId(), successor.division().getId(), TermIndex.valueOf(group.term(), 0))));

        assertWinsAlthoughHandling("startLeaderElection", () -> new Thread(repetition).start());

        assertThat(repetition).succeedsWithin(TestGroup.LIMIT);
    }

    /** Begins the candidacy while a request in this method of the transport waits for the division's lock. */
    private void assertWinsAlthoughHandling(String method, Runnable send) throws Exception {
        long term = group.term();
        for (TestMember voter : group.members()) {
            if (voter != successor) {
                links.stall(Traffic.requests(group.idOf(successor), group.idOf(voter)));
            }
        }
        synchronized (successor.division()) {
            send.run();
            await().atMost(TestGroup.LIMIT).until(() -> isWaitingForALock(method));
            group.nominate(group.idOf(successor));
        }
        await().atMost(TestGroup.LIMIT).until(() -> !isWaitingForALock(method));

        links.resumeAll();

        await().atMost(TestGroup.LIMIT)
                .until(() -> group.awaitLeader().node.status().term() > term);
        assertThat(group.term()).isEqualTo(term + 1);
        assertThat(successor.leads()).isTrue();
    }

    private static boolean isWaitingForALock(String method) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getState() == Thread.State.BLOCKED)
                .flatMap(thread -> Arrays.stream(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().endsWith(".GuardedServer")
                        && frame.getMethodName().equals(method));
    }
}
