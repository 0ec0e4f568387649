package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.command.FeatureLevel;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.ElectionTimer;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.testing.Storages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ensemble")
class StartupTimeoutsTest {
    private static final int ELECTION_MAX_MS = 400;

    @TempDir
    private Path directory;

    /** Simulates the slow responses of cold JVMs on a busy machine. */
    @Test
    void membersThatRespondSlowlyElectALeader() throws Exception {
        List<Member> members = List.of(TestPeers.next("n1"), TestPeers.next("n2"), TestPeers.next("n3"));
        List<LateRelay> relays = new ArrayList<>();
        List<TestMember> started = new ArrayList<>();
        try {
            for (Member member : members) {
                relays.add(new LateRelay(member.raftPort(), ELECTION_MAX_MS / 2 + 50));
            }
            for (Member member : members) {
                TestMember made = new TestMember(settings(member.id(), members, relays), FeatureLevel.KNOWN);
                started.add(made);
                made.node.start();
            }

            await().atMost(Duration.ofSeconds(60)).until(() -> started.stream().anyMatch(TestMember::leads));
        } finally {
            started.forEach(member -> member.node.closeAbruptly());
            for (LateRelay relay : relays) {
                relay.close();
            }
        }
    }

    @Test
    void aSingleMemberUsesNoExtendedStartupTimeout() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            RaftServer.Division division = group.awaitLeader().division();

            await().atMost(TestGroup.LIMIT)
                    .until(() -> firstTimeoutMs(division) == group.timing.electionTimeoutMinMs()
                            && ElectionTimer.maxMs(division) == group.timing.electionTimeoutMaxMs());
        }
    }

    /**
     * This member's log may be the only one that can win an election. Ratis has one timeout for the first election, and
     * another for later elections.
     */
    @Test
    void aSoleInitialMemberWaitsForVotesOnceTheEnsembleHasGrown() throws Exception {
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            RatisMembershipTest.addListener(group, group.join("n2"));
            RatisMembershipTest.promote(group, "n2");
            group.kill("n2");
            group.kill("n1");

            RaftServer.Division restarted = group.start("n1").division();

            long extendedTimeoutMs = 5L * group.timing.electionTimeoutMinMs();
            await().atMost(TestGroup.LIMIT).until(() -> restarted.properties().minRpcTimeoutMs() == extendedTimeoutMs);
            assertThat(firstTimeoutMs(restarted)).isEqualTo(extendedTimeoutMs);
        }
    }

    private static long firstTimeoutMs(RaftServer.Division division) {
        return RaftServerConfigKeys.Rpc.firstElectionTimeoutMin(
                        division.getRaftServer().getProperties())
                .toLong(TimeUnit.MILLISECONDS);
    }

    /** Each member reaches the others through their relays. */
    private RatisSettings settings(MemberId self, List<Member> members, List<LateRelay> relays) {
        List<Member> seen = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            seen.add(
                    member.id().equals(self)
                            ? member
                            : TestPeers.at(
                                    member.id().value(),
                                    "127.0.0.1:" + relays.get(i).port()));
        }
        return new RatisSettings(
                "late-" + directory.getFileName().toString().replaceAll("[^A-Za-z0-9]", "-"),
                self,
                seen,
                "127.0.0.1",
                Storages.in(directory.resolve(self.value())),
                new RatisSettings.Timing(ELECTION_MAX_MS / 2, ELECTION_MAX_MS, 2_000, 10_000, 0),
                PeerTls.OFF,
                PeerRoute.NONE);
    }

    @Test
    void aMemberThatFindsALeaderImmediatelyKeepsNoExtendedTimeout() {
        assertThat(StartupTimeouts.reluctantUntilMs(500)).isZero();
        assertThat(StartupTimeouts.reluctantUntilMs(5_000)).isEqualTo(30_000);
        assertThat(StartupTimeouts.reluctantUntilMs(50_000)).isEqualTo(110_000);
    }
}
