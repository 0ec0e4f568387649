package io.grove.server.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.MachineState;
import io.grove.replication.MemberId;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.FailoverReserve.Load;
import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import io.grove.server.testing.FalseState;
import io.grove.server.time.ClockReading;
import io.grove.server.time.ClockSkew;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The digest exchange identifies the diverged member, and no other member. */
class DigestExchangeTest {
    private static final MemberId M1 = new MemberId("m1");
    private static final MemberId M2 = new MemberId("m2");
    private static final MemberId M3 = new MemberId("m3");
    private static final int ROUNDS = 20;

    private final Map<MemberId, Member> members =
            new TreeMap<>((a, b) -> a.value().compareTo(b.value()));
    private final List<byte[]> log = new ArrayList<>();
    private final Set<MemberId> away = new HashSet<>();
    private final Set<MemberId> listeners = new HashSet<>();
    private final SimTime time = new SimTime();
    private MemberId leader = M1;
    private boolean isLeaderEarlier;
    private int asked;

    DigestExchangeTest() {
        for (MemberId id : List.of(M1, M2, M3)) {
            members.put(id, new Member(id));
        }
    }

    @Test
    void memberThatDiffersFromTheMajorityIsWrong() {
        writeAndApply(1_000);
        members.get(M2).corrupt();
        writeAndApply(1);

        round();

        assertThat(wrong()).containsExactly(M2);
        assertThat(members.get(M2).wrong.get(0)).contains("m2", "m1", "m3", "zxid 1001", "majority");
        assertThat(members.get(M1).exchange.divergence().differingCount()).isEqualTo(1);
        assertThat(members.get(M1).exchange.divergence().doubt()).isEmpty();
    }

    @Test
    void idleLeaderCallsAnUnreachableMemberInEachRound() {
        writeAndApply(1);
        round();
        round();
        away.add(M3);

        for (int i = 0; i < ROUNDS; i++) {
            asked = 0;
            members.get(M1).exchange.tick();
            assertThat(asked).isEqualTo(2);
        }
    }

    @Test
    void leaderThatDiffersFromTheMajorityIsWrong() {
        members.get(M1).corrupt();
        writeAndApply(1);

        round();

        assertThat(wrong()).containsExactly(M1);
    }

    /**
     * If followers trusted the leader's digest, a diverged leader would stop the other members one by one, as each
     * comes back.
     */
    @Test
    void followerThatDisagreesWithLeaderWaitsForTheThirdMember() {
        away.add(M3);
        members.get(M1).corrupt();
        writeAndApply(1);

        for (int i = 0; i < ROUNDS; i++) {
            round();
            assertThat(wrong()).isEmpty();
            assertThat(members.get(M2).exchange.divergence().doubt()).isNotEmpty();
            assertThat(members.get(M1).exchange.divergence().doubt())
                    .as("the leader continues")
                    .isEmpty();
            assertThat(members.get(M1).exchange.divergence().differingCount()).isEqualTo(1);
        }
        away.clear();
        round();

        assertThat(wrong()).containsExactly(M1);
        assertThat(members.get(M2).exchange.divergence().doubt()).isEmpty();
    }

    @Test
    void withoutALeaderNoMemberIsWrongWithoutAMajority() {
        away.add(M3);
        leader = null;
        members.get(M1).corrupt();
        writeAndApply(1);

        for (int i = 0; i < ROUNDS; i++) {
            round();
        }

        assertThat(wrong()).isEmpty();
        assertThat(members.get(M1).exchange.divergence().differingCount()).isEqualTo(1);
    }

    @Test
    void laggingMemberIsComparedWithPeersEarlierDigests() {
        writeAndApply(500);
        members.get(M3).corrupt();
        write(50_000);
        members.get(M1).apply(50_000);
        members.get(M2).apply(50_000);
        members.get(M3).apply(300);

        round();

        assertThat(wrong()).containsExactly(M3);
        assertThat(members.get(M3).wrong.get(0)).contains("zxid 512");
    }

    /**
     * The other members never reach the diverged member's zxids, because it has applied commands that are not in their
     * log.
     */
    @ParameterizedTest
    @CsvSource({"5, 1", "100, 5000", "300, 20000"})
    void memberWhoseZxidRunsAheadIsComparedAtThePeersZxid(int zxid, int ahead) {
        members.get(M1).corrupt();
        writeAndApply(zxid);
        write(ahead);
        members.get(M1).apply(ahead);

        round();
        round();

        assertThat(wrong()).containsExactly(M1);
    }

    @Test
    void corruptStateReplacedByASnapshotIsNotReported() {
        members.get(M2).corrupt();
        writeAndApply(300);
        members.get(M2).restore(members.get(M1).state);

        round();

        assertThat(wrong()).isEmpty();
    }

    @Test
    void membersWithDifferentDigestVersionsAreNotCompared() {
        members.get(M2).isOfAnotherVersion = true;
        members.get(M2).corrupt();
        writeAndApply(300);

        round();

        assertThat(wrong()).isEmpty();
        assertThat(members.get(M1).exchange.reports().knownFeatureLevels()).isEqualTo(Map.of(M1, 1, M2, 1, M3, 1));
        assertThat(members.get(M1).exchange.divergence().agreedZxid()).isEqualTo(300);
    }

    @Test
    void agreedStateIsRarelyRechecked() {
        writeAndApply(300);
        round();
        asked = 0;

        for (int i = 0; i < ROUNDS; i++) {
            round();
        }

        assertThat(asked).as("2 rounds of 3 members that ask 2 others").isEqualTo(12);

        members.get(M2).corrupt();
        writeAndApply(1);
        round();

        assertThat(wrong()).containsExactly(M2);
    }

    /** Members lag, go down, restart and install each other's snapshots, yet none is ever reported as diverged. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void noFalseAlarm(long seed) {
        Random random = new Random(seed);
        long agreedZxid = 0;
        for (int step = 0; step < 400; step++) {
            write(random.nextInt(200));
            for (Member member : members.values()) {
                switch (random.nextInt(12)) {
                    case 0 -> member.restore(new ArrayList<>(members.values()).get(random.nextInt(3)).state);
                    case 1 -> member.restart();
                    case 2 -> away.add(member.id);
                    case 3 -> away.remove(member.id);
                    default -> member.apply(random.nextInt(400));
                }
            }
            leader = random.nextInt(5) == 0 ? null : List.of(M1, M2, M3).get(random.nextInt(3));
            round();
            assertThat(wrong()).isEmpty();
            members.values().forEach(member -> {
                assertThat(member.exchange.divergence().doubt()).isEmpty();
                assertThat(member.exchange.divergence().differingCount()).isZero();
            });
            agreedZxid =
                    Math.max(agreedZxid, members.get(M1).exchange.divergence().agreedZxid());
        }
        assertThat(agreedZxid).as("they are compared").isGreaterThan(1_000);
    }

    /** A diverged member is detected soon after all members are reachable, whatever else happens. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void divergedMemberIsDetected(long seed) {
        Random random = new Random(seed);
        writeAndApply(1 + random.nextInt(5_000));
        MemberId victim = List.of(M1, M2, M3).get(random.nextInt(3));
        members.get(victim).corrupt();
        write(600);
        members.values().forEach(member -> member.apply(300 + random.nextInt(300)));
        round();
        members.values().forEach(member -> member.apply(600));
        round();

        assertThat(wrong()).containsExactly(victim);
    }

    @ParameterizedTest
    @CsvSource({"false, 6, 2", "true, 6, 6"})
    void listenersQueryOnlyVotersAndOnlyTheLeaderQueriesListeners(boolean isEarlier, int byLeader, int byFollower) {
        isLeaderEarlier = isEarlier;
        MemberId listener = addListeners(4).get(0);
        writeAndApply(1);
        round();
        writeAndApply(1);

        assertThat(List.of(callsOf(M1), callsOf(M2), callsOf(listener))).containsExactly(byLeader, byFollower, 3);
        assertThat(members.get(M2).exchange.reports().knownFeatureLevels().values())
                .hasSize(7)
                .containsOnly(1);
    }

    @Test
    void listenersThatDifferAreFoundAndOutvoteNoVoter() {
        List<MemberId> added = addListeners(4);
        writeAndApply(10);
        round();
        added.forEach(id -> members.get(id).corrupt());
        writeAndApply(1);

        round();

        assertThat(wrong()).isEqualTo(added);
        assertThat(members.get(M1).exchange.divergence().differingCount()).isEqualTo(4);
        assertThat(members.get(M2).exchange.divergence().doubt()).isEmpty();
    }

    @Test
    void zoneAndLimitOfAListenerReachAllAndStayWhileItIsDown() {
        List<MemberId> added = addListeners(2);
        MemberId far = added.get(1);
        members.get(far).facts = new MemberFacts(1, 77, 0, "far", true, Map.of());
        writeAndApply(1);

        for (boolean isUp : List.of(true, false)) {
            round();
            for (MemberId id : List.of(M1, M2, added.get(0))) {
                DigestExchange exchange = members.get(id).exchange;
                assertThat(exchange.reports().census().serves(far, "far")).isEqualTo(isUp);
                assertThat(exchange.reports().knownFeatureLevels()).containsEntry(far, isUp ? 1 : 0);
                assertThat(exchange.reports().census().zoneOf(far)).isEqualTo("far");
                assertThat(exchange.reports().smallestStateLimit()).isEqualTo(77);
            }
            away.add(far);
            writeAndApply(1);
        }
    }

    @Test
    void theLeaderAndAListenerDetectTheirOwnClockSkew() {
        Member listener = members.get(addListeners(1).get(0));
        members.get(M1).clock.setWall(60_000);
        listener.clock.setWall(-60_000);

        round();

        assertThat(members.values()).map(member -> member.skew.aheadMs()).containsExactly(60_000L, 0L, 0L, -60_000L);
    }

    @Test
    void anIdleEnsembleWhoseClocksJumpTogetherRecoversInTheNextRound() {
        writeAndApply(1);
        round();
        round();
        members.values().forEach(member -> member.clock.setWall(60_000));
        assertThat(members.get(M2).skew.aheadMs()).isEqualTo(60_000);

        round();

        assertThat(members.get(M2).skew.aheadMs()).isZero();
    }

    @Test
    void aVotersReserveFollowsTheLoadsOfVotersOnly() {
        MemberId listener = addListeners(1).get(0);
        FailoverReserve reserve = new FailoverReserve(1_000, () -> 0);
        members.get(M2).exchange.reports().maintain(Map.of("watches", reserve));
        assertThat(reserve.admissionLimit())
                .as("90% of a remaining member's limit")
                .isEqualTo(900);

        // m1 reports no load.
        Load assumed = new Load(0, 1_000);
        report(M3, new Load(400, 600));
        report(listener, new Load(300, 800));
        round();
        assertThat(reserve.admissionLimit()).isEqualTo(admissionLimit(assumed, new Load(400, 600)));

        away.add(M3);
        round();
        assertThat(reserve.admissionLimit()).isEqualTo(admissionLimit(assumed, new Load(0, 600)));

        members.remove(M3);
        round();
        assertThat(reserve.admissionLimit()).isEqualTo(admissionLimit(assumed));
    }

    @Test
    void aListenersReserveFollowsTheLoadsOfAllMembers() {
        FailoverReserve reserve = new FailoverReserve(1_000, () -> 0);
        members.get(addListeners(1).get(0)).exchange.reports().maintain(Map.of("watches", reserve));
        report(M3, new Load(400, 600));

        round();

        Load assumed = new Load(0, 1_000);
        assertThat(reserve.admissionLimit()).isEqualTo(admissionLimit(assumed, assumed, new Load(400, 600)));
    }

    @Test
    void idleMemberWhoseLoadChangesSkipsNoRound() {
        AtomicLong used = new AtomicLong();
        members.get(M2).exchange.reports().maintain(Map.of("watches", new FailoverReserve(1_000, used::get)));
        writeAndApply(1);
        round();
        round();
        assertThat(callsOf(M2)).isZero();

        used.set(100);

        assertThat(callsOf(M2)).isEqualTo(2);
        assertThat(callsOf(M3)).as("the others ask for the new load").isEqualTo(2);
        assertThat(callsOf(M3)).isZero();
        assertThat(callsOf(M2)).isZero();
    }

    private void report(MemberId id, Load load) {
        members.get(id).facts = new MemberFacts(1, 0, 0, "", true, Map.of("watches", load));
    }

    private static long admissionLimit(Load... others) {
        FailoverReserve reserve = new FailoverReserve(1_000, () -> 0);
        reserve.update(List.of(others));
        return reserve.admissionLimit();
    }

    private List<MemberId> addListeners(int count) {
        List<MemberId> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            MemberId id = new MemberId("n" + i);
            members.put(id, new Member(id));
            added.add(id);
        }
        listeners.addAll(added);
        return added;
    }

    private int callsOf(MemberId id) {
        asked = 0;
        members.get(id).exchange.tick();
        return asked;
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            log.add(new byte[] {(byte) log.size()});
        }
    }

    private void writeAndApply(int count) {
        write(count);
        members.values().forEach(member -> member.apply(count));
    }

    private void round() {
        members.values().stream().filter(member -> !away.contains(member.id)).forEach(member -> member.exchange.tick());
    }

    private List<MemberId> wrong() {
        return members.values().stream()
                .filter(member -> !member.wrong.isEmpty())
                .map(member -> member.id)
                .toList();
    }

    private final class Member {
        private final MemberId id;
        private final List<String> wrong = new ArrayList<>();
        private final SimClock clock = new SimClock(time, 0);
        private final ClockSkew skew = new ClockSkew(clock);
        private DigestMarks marks;
        private DigestExchange exchange;
        private MachineState state = MachineState.EMPTY;
        private MemberFacts facts = new MemberFacts(1, 0, 0, "", true, Map.of());
        private boolean isOfAnotherVersion;

        Member(MemberId id) {
            this.id = id;
            restart();
        }

        void restart() {
            marks = new DigestMarks();
            marks.restored(state);
            exchange = new DigestExchange(id, marks, this::ask, skew, this::ensemble, 1, wrong::add);
        }

        private DigestExchange.Ensemble ensemble() {
            Set<MemberId> voters = new HashSet<>(members.keySet());
            voters.removeAll(listeners);
            return new DigestExchange.Ensemble(
                    members.keySet(), voters, Optional.ofNullable(leader), id.equals(leader) && !away.isEmpty());
        }

        private CompletableFuture<DigestExchange.Response> ask(MemberId member, List<Long> zxids, boolean hasNewLoad) {
            asked++;
            if (away.contains(member)) {
                return CompletableFuture.failedFuture(new IllegalStateException("away"));
            }
            boolean isSilent = isOfAnotherVersion != members.get(member).isOfAnotherVersion;
            Map<Long, Long> digests =
                    isSilent ? new HashMap<>() : members.get(member).marks.at(zxids);
            Member other = members.get(member);
            if (hasNewLoad) {
                other.exchange.otherLoadChanged();
            }
            ClockReading reading = new ClockReading(other.clock.wallMillis(), clock.nanos(), clock.nanos());
            return CompletableFuture.completedFuture(new DigestExchange.Response(
                    digests,
                    other.facts,
                    isLeaderEarlier
                            ? Optional.empty()
                            : other.exchange.reports().listeners(),
                    Optional.of(reading)));
        }

        void apply(int count) {
            for (int i = 0; i < count && state.zxid() < log.size(); i++) {
                Command command = new Command.SetData(ZnodePath.ROOT, log.get((int) state.zxid()), Expected.ANY);
                Applied applied = CoordinationMachine.apply(state, state.zxid(), CommandEnvelope.ofEnsemble(command));
                state = applied.next();
                marks.applied(applied);
            }
        }

        void restore(MachineState other) {
            state = other;
            marks.restored(other);
        }

        /** Corrupts the state silently, as a memory bit flip would. */
        void corrupt() {
            state = FalseState.of(state);
        }
    }
}
