package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.StallingLinks.Traffic;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.transport.TrialElections;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real members elect a leader although storing or delivering a vote takes longer than the election timeout (RB-19). */
@Tag("ensemble")
class SlowElectionsTest {
    private static final int ELECTION_MAX_MS = 600;
    private static final int SLOW_MS = 2 * ELECTION_MAX_MS;

    private final StallingLinks links = new StallingLinks();
    private final Map<TestMember, VoteFile> files = new HashMap<>();

    @TempDir
    Path directory;

    private TestGroup group;
    private TestMember leader;
    private List<TestMember> followers;

    private void start(int voters) throws Exception {
        group = new TestGroup(directory, voters);
        group.view = links::seenBy;
        group.timing = new RatisSettings.Timing(ELECTION_MAX_MS / 2, ELECTION_MAX_MS, SLOW_MS - 200, 10_000, 0);
        group.start();
        assertThat(group.awaitLeader().create("/first")).succeedsWithin(TestGroup.LIMIT);
        group.awaitEqual(1);
        // Members that have just started have longer election timeouts, which would hide a deadline.
        await().atMost(TestGroup.LIMIT)
                .until(() -> group.members().stream()
                        .allMatch(member -> member.division().properties().minRpcTimeoutMs() == ELECTION_MAX_MS / 2));
        leader = group.awaitLeader();
        followers = group.members().stream().filter(member -> member != leader).toList();
        group.members().forEach(member -> files.put(member, new VoteFile(member.division())));
    }

    @AfterEach
    void stop() {
        files.values().forEach(VoteFile::close);
        group.close();
        links.close();
    }

    private void assertWritesResume() {
        assertThat(group.awaitLeader().create("/later")).succeedsWithin(TestGroup.LIMIT);
    }

    @ParameterizedTest
    @CsvSource({"3,2", "5,4"})
    void slowDisksElectALeader(int voters, int slow) throws Exception {
        start(voters);
        followers.stream().limit(slow).forEach(follower -> files.get(follower).slow(SLOW_MS));

        group.kill(group.idOf(leader));

        assertWritesResume();
    }

    @Test
    void aFastCandidateWaitsForTheSlowVoterThatItNeeds() throws Exception {
        start(3);
        files.get(followers.get(0)).slow(SLOW_MS);
        long term = group.term();
        group.kill(group.idOf(leader));

        group.elect(group.idOf(followers.get(1)));

        assertThat(group.term()).isEqualTo(term + 1);
    }

    /** The rival's rejection comes at once, but a new election would need the same two slow voters. */
    @Test
    void aRivalDoesNotEndTheWaitForVotersThatEveryMajorityNeeds() throws Exception {
        start(5);
        String candidate = group.idOf(followers.get(0));
        String rival = group.idOf(followers.get(1));
        List<TestMember> slow = followers.subList(2, 4);
        for (TestMember voter : slow) {
            files.get(voter).slow(SLOW_MS);
            links.stall(Traffic.requests(rival, group.idOf(voter)));
        }
        List<Traffic> between = List.of(Traffic.requests(candidate, rival), Traffic.requests(rival, candidate));
        between.forEach(links::stall);
        long term = group.term();
        group.kill(group.idOf(leader));
        group.nominate(rival);
        group.nominate(candidate);

        between.forEach(links::resume);

        assertThat(awaitLeaderAmong(followers).node.status().term()).isEqualTo(term + 1);
    }

    @Test
    void distantVotersElectALeader() throws Exception {
        start(3);
        String one = group.idOf(followers.get(0));
        String other = group.idOf(followers.get(1));
        for (Traffic traffic : List.of(
                Traffic.requests(one, other),
                Traffic.responses(one, other),
                Traffic.requests(other, one),
                Traffic.responses(other, one))) {
            // The link delays each packet in turn, so a longer delay would also limit the rate of heartbeats.
            links.impair(traffic, packet -> ELECTION_MAX_MS / 3);
        }

        group.kill(group.idOf(leader));

        assertWritesResume();
    }

    /** Each candidate has the other's rejection, and would wait forever for the third voter. */
    @Test
    void aSplitVoteDoesNotWaitForAStalledVoter() throws Exception {
        start(3);
        files.get(leader).blockNextWrite();
        List<Traffic> between = List.of(
                Traffic.requests(group.idOf(followers.get(0)), group.idOf(followers.get(1))),
                Traffic.requests(group.idOf(followers.get(1)), group.idOf(followers.get(0))));
        between.forEach(links::stall);
        followers.forEach(follower -> links.stall(Traffic.requests(group.idOf(follower), group.idOf(leader))));
        followers.forEach(follower -> links.stall(Traffic.responses(group.idOf(follower), group.idOf(leader))));
        for (TestMember follower : followers) {
            group.nominate(group.idOf(follower));
        }
        followers.forEach(follower -> links.resume(Traffic.requests(group.idOf(follower), group.idOf(leader))));
        await().atMost(TestGroup.LIMIT).until(() -> files.get(leader).writes() > 0);

        links.resumeAll();

        awaitLeaderAmong(followers);
    }

    @Test
    void aCandidateDoesNotWaitForAStalledVoterOnceAnotherIsBack() throws Exception {
        start(3);
        TestMember candidate = followers.get(0);
        String absent = group.idOf(followers.get(1));
        group.kill(absent);
        // The candidate gets the longer log, so the voter that comes back cannot win itself.
        assertThat(leader.create("/missed")).succeedsWithin(TestGroup.LIMIT);
        files.get(leader).blockNextWrite();
        group.nominate(group.idOf(candidate));
        await().atMost(TestGroup.LIMIT).until(() -> files.get(leader).writes() > 0);

        group.start(absent);

        awaitLeaderAmong(List.of(candidate));
    }

    /** Covers RB-20. */
    @Test
    void aCandidateWhoseVoteCouldNotBeWrittenStandsAgain() throws Exception {
        start(3);
        followers.forEach(follower -> files.get(follower).failNextWrite());

        group.kill(group.idOf(leader));

        assertWritesResume();
    }

    /** RB-20: No other member sends a request that could end the candidacy. */
    @Test
    void aSoleVoterWhoseVoteCouldNotBeWrittenStandsAgain() throws Exception {
        start(1);
        files.get(leader).failNextWrite();

        leader.node.stepDown().get();

        await().atMost(TestGroup.LIMIT).until(() -> files.get(leader).writes() > 0);
        assertWritesResume();
    }

    /** RB-09: A late write of the election thread would replace the later term, which this member has acknowledged. */
    @Test
    void aStalledCandidateDoesNotOverwriteALaterTerm() throws Exception {
        start(3);
        TestMember stalled = followers.get(0);
        TestMember other = followers.get(1);
        VoteFile file = files.get(stalled);
        file.blockNextWrite();
        links.stall(Traffic.requests(group.idOf(leader), group.idOf(stalled)));
        links.stall(Traffic.requests(group.idOf(leader), group.idOf(other)));
        links.stall(Traffic.requests(group.idOf(other), group.idOf(stalled)));
        links.stall(Traffic.requests(group.idOf(other), group.idOf(leader)));
        await().atMost(TestGroup.LIMIT).until(() -> file.writes() > 0);
        long stalledTerm = stalled.node.status().term();
        links.resumeAll();
        while (leader.node.status().term() <= stalledTerm) {
            TestMember current = awaitLeaderAmong(List.of(leader, other));
            group.elect(group.idOf(current == leader ? other : leader));
        }
        await().atMost(TestGroup.LIMIT).until(() -> stalled.division().getInfo().isFollower());

        file.close();

        assertStoresTheTermOfItsEntries(stalled);
    }

    /**
     * A second election thread could finish first, and the first would then overwrite its term. The other follower's
     * pre-votes must not end the candidacy either, because every candidate's vote is unwritten for a moment.
     */
    @Test
    void aCandidateOnAFrozenVolumeStartsNoSecondWrite() throws Exception {
        start(3);
        TestMember frozen = followers.get(0);
        TestMember behind = followers.get(1);
        links.impair(Traffic.requests(group.idOf(leader), group.idOf(behind)), Impairment.CUT);
        assertThat(leader.create("/missed")).succeedsWithin(TestGroup.LIMIT);
        files.get(frozen).freeze();

        group.kill(group.idOf(leader));

        await().atMost(TestGroup.LIMIT).until(() -> files.get(frozen).writes() > 0);
        await().atMost(TestGroup.LIMIT)
                .during(Duration.ofMillis(4 * ELECTION_MAX_MS))
                .until(() -> files.get(frozen).writes() == 1
                        && frozen.division().getInfo().isCandidate());
        files.get(frozen).close();
        assertStoresTheTermOfItsEntries(frozen);
    }

    /** Both followers wait for the blocked member's pre-vote, after their requests to each other have failed. */
    @Test
    void candidatesDoNotWaitForABlockedVoterOnceTheyReachEachOther() throws Exception {
        start(3);
        List<Traffic> between = List.of(
                Traffic.requests(group.idOf(followers.get(0)), group.idOf(followers.get(1))),
                Traffic.requests(group.idOf(followers.get(1)), group.idOf(followers.get(0))));
        between.forEach(traffic -> links.impair(traffic, Impairment.CUT));
        followers.forEach(
                follower -> links.impair(Traffic.requests(group.idOf(leader), group.idOf(follower)), Impairment.CUT));
        synchronized (leader.division()) {
            await().atMost(TestGroup.LIMIT)
                    .during(Duration.ofMillis(SLOW_MS))
                    .until(() -> followers.stream()
                            .allMatch(one -> one.division().getInfo().isCandidate()));

            between.forEach(traffic -> links.impair(traffic, Impairment.NONE));

            awaitLeaderAmong(followers);
        }
    }

    @Test
    void aNearbyVoterThatRejectsDoesNotHideADistantOne() throws Exception {
        start(3);
        TestMember candidate = followers.get(0);
        String near = group.idOf(candidate);
        String far = group.idOf(followers.get(1));
        links.impair(Traffic.requests(group.idOf(leader), far), Impairment.CUT);
        links.impair(Traffic.requests(far, group.idOf(leader)), Impairment.CUT);
        assertThat(leader.create("/missed")).succeedsWithin(TestGroup.LIMIT);
        links.impair(Traffic.responses(far, near), packet -> ELECTION_MAX_MS * 2 / 3);
        // The former leader rejects all pre-votes while it stores its own vote.
        files.get(leader).blockNextWrite();
        links.impair(Traffic.requests(near, far), Impairment.CUT);
        links.impair(Traffic.requests(near, group.idOf(leader)), Impairment.CUT);
        leader.node.stepDown().get();
        await().atMost(TestGroup.LIMIT).until(() -> files.get(leader).writes() > 0);

        links.impair(Traffic.requests(near, far), Impairment.NONE);
        links.impair(Traffic.requests(near, group.idOf(leader)), Impairment.NONE);

        awaitLeaderAmong(List.of(candidate));
    }

    @Test
    void aTrialElectionDoesNotWaitForAStalledVoterOnceAnotherSupportsIt() throws Exception {
        start(5);
        TrialElections.of(followers.get(3).division()).checkDiskWith(CompletableFuture::new);
        AtomicInteger checks = new AtomicInteger();
        TrialElections.of(followers.get(2).division())
                .checkDiskWith(() -> CompletableFuture.completedFuture(checks.incrementAndGet() > 1));

        RaftServer.Division division = leader.division();
        assertThat(TrialElections.of(division)
                        .couldSucceed(division, followers.get(0).division().getId()))
                .succeedsWithin(TestGroup.LIMIT)
                .isEqualTo(true);
    }

    /** Covers RB-10. */
    @Test
    void aFailedWriteOfTheTermIsRepeatedBeforeEntriesAreAcknowledged() throws Exception {
        start(3);
        TestMember failing = followers.get(0);
        files.get(failing).failNextWrite();

        group.elect(group.idOf(followers.get(1)));

        assertStoresTheTermOfItsEntries(failing);
    }

    private void assertStoresTheTermOfItsEntries(TestMember member) throws IOException {
        assertWritesResume();
        await().atMost(TestGroup.LIMIT).until(() -> member.created.contains("/later"));
        assertThat(files.get(member).storedTerm())
                .isGreaterThanOrEqualTo(member.node.logEnd().term());
    }

    private static TestMember awaitLeaderAmong(List<TestMember> members) {
        await().atMost(TestGroup.LIMIT).until(() -> members.stream().anyMatch(TestMember::leads));
        return members.stream().filter(TestMember::leads).findAny().orElseThrow();
    }
}
