package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.StallingLinks.Traffic;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.transport.TrialElections;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStream;
import io.grove.replication.StalledException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real members make progress while their links or the leader's disk fail partially. */
@Tag("ensemble")
class HalfBrokenNetworkTest {
    private static final int ELECTION_MAX_MS = 1_200;

    private static final RatisSettings.Timing TIMING = new RatisSettings.Timing(900, ELECTION_MAX_MS, 2_000, 60_000, 0);

    /** A member with these timeouts becomes a candidate only if it is nominated. */
    private static final RatisSettings.Timing WITHOUT_TIMER = RatisSettings.Timing.ofElections(300_000, 600_000);

    /** A snapshot chunk takes longer than the election timeout at this throughput. */
    private static final int SLOW_BYTES_PER_SECOND = 160 << 10;

    private final StallingLinks links = new StallingLinks();
    private final CompletableFuture<Void> disksContinue = new CompletableFuture<>();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;
    private List<TestMember> followers;
    private long term;

    private void start() throws Exception {
        start(TIMING);
    }

    /** Starts n1 with the usual timeouts, and the other two with the given timeouts. */
    private void start(RatisSettings.Timing others) throws Exception {
        group = new TestGroup(directory, 3);
        group.view = links::seenBy;
        group.timing = others;
        group.start("n2");
        group.start("n3");
        group.timing = TIMING;
        group.start("n1");
        write("/first");
        // Members that have just started have longer election timeouts.
        await().atMost(TestGroup.LIMIT)
                .until(() -> group.members().stream()
                        .allMatch(member -> member.division().properties().minRpcTimeoutMs()
                                == member.settings.timing().electionTimeoutMinMs()));
        noteRoles();
    }

    /**
     * Writes at least a full packet of data, because a simulated saturated link drops the connections that have carried
     * less.
     */
    private void write(String path) {
        TestMember writer = group.awaitLeader();
        assertThat(writer.node.propose(TestMember.batch(Impairment.PACKET_BYTES, path)))
                .succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(writer.state.zxid());
    }

    private void noteRoles() {
        leader = group.awaitLeader();
        followers = group.members().stream().filter(member -> member != leader).toList();
        term = group.term();
    }

    @AfterEach
    void stop() {
        disksContinue.complete(null);
        group.close();
        links.close();
    }

    @Test
    void deadConnectionsAreReplacedWithoutAnElection() throws Exception {
        start();
        // Only the connections with entries die, because losing the heartbeats too would allow an election.
        Impairment dead = links.deadConnections();
        followers.forEach(follower -> links.impair(
                to(follower), packet -> packet.totalBytes() > Impairment.PACKET_BYTES ? dead.delayMs(packet) : 0));

        assertThat(leader.create("/a")).succeedsWithin(TestGroup.LIMIT);

        assertThat(group.term()).isEqualTo(term);
        assertThat(replacements()).isPositive();
    }

    /** A new connection would wait in the same queue, and the entries would have to be sent again. */
    @Test
    void aConnectionThatIsOnlyDelayedIsKept() throws Exception {
        start();
        Traffic responses = Traffic.responses(group.idOf(followers.get(0)), group.idOf(leader));
        links.stall(responses);
        await().atMost(TestGroup.LIMIT)
                .until(() -> leader.node.progress().stream()
                        .anyMatch(follower -> follower.silenceMs() > ELECTION_MAX_MS * 5 / 4));
        assertThat(replacements()).isZero();
    }

    @Test
    void aStreamToTheLeaderEndsWhenItsConnectionIsDeadButNotWhileTheLeaderIsBusy() throws Exception {
        start();
        TestMember follower = followers.get(0);
        leader.node.streams().accept(handshake -> stream -> {
            byte[] first = next(stream);
            disksContinue.join();
            stream.send(first);
            next(stream);
        });
        try (MemberStream stream = follower.node.streams().open(new MemberId(group.idOf(leader)), new byte[0])) {
            stream.send(new byte[] {7});
            CompletableFuture<Object> echo = CompletableFuture.supplyAsync(() -> nextOrFailure(stream));
            await().atMost(TestGroup.LIMIT)
                    .during(Duration.ofMillis(ELECTION_MAX_MS * 3 / 2))
                    .until(() -> !echo.isDone());

            links.impair(Traffic.responses(group.idOf(leader), group.idOf(follower)), links.deadConnections());

            assertThat(echo).succeedsWithin(TestGroup.LIMIT).isInstanceOf(StalledException.class);
        }
    }

    private static byte[] next(MemberStream stream) throws IOException {
        byte[] message = null;
        while (message == null) {
            message = stream.receive(Long.MAX_VALUE);
        }
        return message;
    }

    private static Object nextOrFailure(MemberStream stream) {
        try {
            return next(stream);
        } catch (IOException e) {
            return e;
        }
    }

    @Test
    void slowDisksOfTheFollowersCostNeitherTheConnectionsNorTheLeadership() throws Exception {
        start();
        followers.forEach(follower -> follower.stallDisk(disksContinue));
        CompletableFuture<Void> write = leader.create("/a");

        await().atMost(TestGroup.LIMIT).until(() -> commitStalledMs() > 3 * ELECTION_MAX_MS);
        disksContinue.complete(null);

        assertThat(write).succeedsWithin(TestGroup.LIMIT);
        assertThat(replacements()).isZero();
    }

    /** Covers RB-21. */
    @Test
    void aLeaderWhoseLargePacketsVanishIsReplaced() throws Exception {
        start(WITHOUT_TIMER);
        followers.forEach(follower -> links.impair(to(follower), Impairment.MTU_BLACK_HOLE));

        assertThat(leader.node.propose(TestMember.batch(3_000, "/large")))
                .failsWithin(TestGroup.LIMIT)
                .withThrowableOfType(ExecutionException.class);

        assertAFollowerTakesOver();
    }

    /** Alerts, the count of spare voters and member changes all rely on the reported silence. */
    @Test
    void aFollowerThatOnlyHeartbeatsReachIsReportedAsSilent() throws Exception {
        start();
        links.impair(to(followers.get(0)), Impairment.MTU_BLACK_HOLE);

        assertThat(leader.node.propose(TestMember.batch(3_000, "/large"))).succeedsWithin(TestGroup.LIMIT);

        await().atMost(TestGroup.LIMIT)
                .until(() -> leader.node.progress().stream()
                        .anyMatch(follower -> follower.silenceMs() > 2 * ELECTION_MAX_MS));
    }

    @Test
    void aLeaderWhoseOnlyFollowerReceivesNoEntriesStays() throws Exception {
        start();
        group.kill(group.idOf(followers.get(1)));
        links.impair(to(followers.get(0)), Impairment.MTU_BLACK_HOLE);

        assertTheLeaderStaysUntil(() -> links.impair(to(followers.get(0)), Impairment.NONE));
    }

    @Test
    void aLeaderWhoseDiskStallsStaysIfAVoterIsDown() throws Exception {
        start();
        group.kill(group.idOf(followers.get(1)));
        leader.stallDisk(disksContinue);

        assertTheLeaderStaysUntil(() -> disksContinue.complete(null));
    }

    /** The followers acknowledge the entry, and their disks stall just afterwards. */
    @Test
    void aLeaderWhoseDiskStallsStaysIfAFollowerCannotSyncAnyMore() throws Exception {
        start();
        leader.stallDisk(disksContinue);
        TrialElections.of(followers.get(0).division()).checkDiskWith(() -> disksContinue.thenApply(done -> true));

        assertTheLeaderStaysUntil(() -> disksContinue.complete(null));
    }

    private void assertTheLeaderStaysUntil(Runnable cure) {
        CompletableFuture<Void> write = leader.node.propose(TestMember.batch(3_000, "/large"));
        await().atMost(TestGroup.LIMIT).until(() -> write.isDone() || commitStalledMs() > 3 * ELECTION_MAX_MS);
        cure.run();

        assertThat(write).succeedsWithin(TestGroup.LIMIT);
        assertThat(group.term()).isEqualTo(term);
    }

    @Test
    void aNewLeaderWithInheritedEntriesIsReplacedWhenItsDiskStalls() throws Exception {
        start(WITHOUT_TIMER);
        followers.forEach(follower -> links.impair(to(follower), Impairment.CUT));
        assertThat(leader.create("/inherited"))
                .failsWithin(TestGroup.LIMIT)
                .withThrowableOfType(ExecutionException.class);
        leader.stallDisk(disksContinue);

        followers.forEach(follower -> links.impair(to(follower), Impairment.NONE));

        assertAFollowerTakesOver();
        assertThat(leader.failures).isEmpty();
    }

    /** Covers RB-22. */
    @Test
    void aSuccessorThatReachesNoVoterDoesNotKeepRaisingItsTerm() throws Exception {
        start();
        TestMember nominated = followers.get(0);
        for (TestMember other : List.of(leader, followers.get(1))) {
            links.impair(Traffic.requests(group.idOf(nominated), group.idOf(other)), Impairment.CUT);
            links.impair(Traffic.requests(group.idOf(other), group.idOf(nominated)), Impairment.CUT);
        }

        group.nominate(group.idOf(nominated));

        await().atMost(TestGroup.LIMIT)
                .until(() -> nominated.division().getInfo().isFollower());
        assertThat(nominated.node.status().term()).isEqualTo(term + 1);
    }

    /** Covers RB-21. */
    @Test
    void aLeaderWhoseDiskStallsIsReplaced() throws Exception {
        start(WITHOUT_TIMER);
        leader.stallDisk(disksContinue);

        assertThat(leader.create("/a"))
                .failsWithin(Duration.ofMillis(group.disk.stallMaxMs() - 1_000))
                .withThrowableOfType(ExecutionException.class);

        assertAFollowerTakesOver();
    }

    private void assertAFollowerTakesOver() {
        TestMember successor = await().atMost(TestGroup.LIMIT)
                .until(() -> followers.stream().filter(TestMember::leads).findAny(), Optional::isPresent)
                .orElseThrow();
        assertThat(successor.create("/later")).succeedsWithin(TestGroup.LIMIT);
    }

    /**
     * RB-17: Ratis's own check for a lost majority does not suffice, because each sync of the leader's log postpones
     * it.
     */
    @Test
    void aPartitionedLeaderStepsDownAlthoughWritesKeepArriving() throws Exception {
        start();
        followers.forEach(follower -> group.kill(group.idOf(follower)));
        AtomicInteger writes = new AtomicInteger();

        await().atMost(TestGroup.LIMIT).pollInterval(Duration.ofMillis(50)).until(() -> {
            var _ = leader.create("/" + writes.incrementAndGet());
            return !leader.leads();
        });
    }

    @Test
    void aLargeEntryCrossesASaturatedLinkWithoutAnElection() throws Exception {
        start();
        // The followers' timers are still counting down a long start-up timeout. An election restarts them.
        group.elect(group.idOf(followers.get(0)));
        write("/second");
        noteRoles();
        // If arriving data did not count as contact, both followers would lose their leader and elect a new one.
        followers.forEach(follower -> links.impair(to(follower), Impairment.saturated(SLOW_BYTES_PER_SECOND)));

        assertThat(leader.node.propose(TestMember.incompressible(0))).succeedsWithin(TestGroup.LIMIT);

        assertThat(group.term()).isEqualTo(term);
    }

    @Test
    void aSnapshotThatTheMajorityNeedsCrossesASaturatedLinkWithoutAnElection() throws Exception {
        start();
        String late = group.idOf(followers.get(0));
        group.close(late);
        group.outrun(3);
        Traffic toLate = Traffic.requests(group.idOf(leader), late);
        links.impair(toLate, Impairment.slow(SLOW_BYTES_PER_SECOND));
        group.start(late);
        await().atMost(TestGroup.LIMIT).until(() -> links.carriedBytes(toLate) > 64 << 10);
        links.impair(toLate, Impairment.saturated(SLOW_BYTES_PER_SECOND));

        group.kill(group.idOf(followers.get(1)));
        CompletableFuture<Void> write = leader.create("/a");
        await().atMost(TestGroup.LIMIT).until(() -> commitStalledMs() > 3 * ELECTION_MAX_MS);
        links.impair(toLate, Impairment.NONE);

        assertThat(write).succeedsWithin(TestGroup.LIMIT);
        assertThat(group.term()).isEqualTo(term);
    }

    private Traffic to(TestMember follower) {
        return Traffic.requests(group.idOf(leader), group.idOf(follower));
    }

    private double replacements() {
        return leader.meters.get("grove.raft.peer.resets").gauge().value();
    }

    private double commitStalledMs() {
        return 1_000
                * leader.meters.get("grove.raft.commit.stalled.seconds").gauge().value();
    }
}
