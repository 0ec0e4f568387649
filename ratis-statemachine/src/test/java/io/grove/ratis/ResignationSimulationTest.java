package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.transport.FollowerStatus;
import io.grove.ratis.transport.FollowerStatus.Delivery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the rules for a leader's resignation against simulated disks, for many seeded severities. Voter 0 leads, and one
 * client writes without a pause.
 */
class ResignationSimulationTest {
    private static final int SEEDS = 300;
    private static final long TIMEOUT_MS = 800;
    private static final long TICK_MS = 40;
    private static final long FAULT_MS = 5_000;
    private static final long END_MS = 60_000;
    private static final long NEVER = Integer.MAX_VALUE;
    private static final Disk FAST = new Disk(5, 0, 0);
    private static final Disk DOWN = new Disk(NEVER, 0, 0);
    private static final Resignation.Disk UNPROBED = new Resignation.Disk(0, 0);

    /** A disk whose syncs take a fixed time, and do not finish during its stall. */
    private record Disk(long syncMs, long stallFromMs, long stallToMs) {
        static Disk slow(long syncMs) {
            return new Disk(syncMs, 0, 0);
        }

        static Disk stalled(long fromMs, long forMs) {
            return new Disk(FAST.syncMs, fromMs, fromMs + forMs);
        }

        long doneMs(long beginMs, int syncs) {
            long doneMs = beginMs + syncs * syncMs;
            return doneMs > stallFromMs && beginMs < stallToMs ? Math.max(doneMs, stallToMs + syncMs) : doneMs;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aStallOfAllDisksCausesNoElection(int voters) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            long forMs = 1_000L + random.nextInt(29_000);
            List<Disk> disks = disks(voters, voter -> Disk.stalled(FAULT_MS + random.nextInt(700), forMs));

            assertThat(resignationMs(disks)).as("seed %d: %s", seed, disks).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void disksThatAreAboutEquallySlowCauseNoElection(int voters) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int syncMs = 10 + random.nextInt(5_000);
            List<Disk> disks = disks(voters, voter -> Disk.slow(syncMs + random.nextInt(syncMs)));

            assertThat(resignationMs(disks)).as("seed %d: %s", seed, disks).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderThatTheMajorityNeedsStays(int voters) {
        for (Disk own : List.of(Disk.slow(2_200), Disk.slow(5_000), Disk.stalled(FAULT_MS, 30_000))) {
            List<Disk> disks = disks(voters, voter -> voter == 0 ? own : voter <= voters / 2 ? DOWN : FAST);

            assertThat(resignationMs(disks)).as("%s", disks).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aStalledLeaderIsReplacedInTimeIfTheOthersCanSync(int voters) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            int syncMs = seed % 2 == 0 ? 5 : 10 + random.nextInt(5_000);
            Disk own = Disk.stalled(FAULT_MS + random.nextInt(700), END_MS);
            List<Disk> disks = disks(voters, voter -> voter == 0 ? own : Disk.slow(syncMs));

            assertThat(resignationMs(disks).orElse(NEVER) - own.stallFromMs())
                    .as("seed %d: %s", seed, disks)
                    .isLessThanOrEqualTo(syncMs == 5 ? TIMEOUT_MS + TICK_MS : 4 * TIMEOUT_MS + 8L * syncMs);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLeaderThatLogsNoMoreWritesIsReplacedAfterTheProgressBound(int voters) {
        for (int syncMs : List.of(5, 100, 1_000)) {
            OptionalLong resignedMs = new Simulation(disks(voters, voter -> Disk.slow(syncMs)), FAULT_MS).run();

            assertThat(resignedMs.orElse(NEVER) - FAULT_MS)
                    .as("syncs of %d ms", syncMs)
                    .isBetween(5 * TIMEOUT_MS, 8 * TIMEOUT_MS + 30L * syncMs);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aStallOfTheFollowersCausesNoElectionWhenItEnds(int voters) {
        for (int forMs = 1_000; forMs < 30_000; forMs += 37) {
            Disk stalled = Disk.stalled(FAULT_MS, forMs);
            List<Disk> disks = disks(voters, voter -> voter == 0 ? FAST : stalled);

            assertThat(resignationMs(disks)).as("%s", disks).isEmpty();
        }
    }

    /** A follower whose disk hangs may still count as receiving data, so that the leader is not suspected meanwhile. */
    @Test
    void aStallOfAllDisksCausesNoElectionWhenTheFollowersRecoverFirst() {
        for (int forMs = 1_000; forMs < 30_000; forMs += 370) {
            Disk follower = Disk.stalled(FAULT_MS, forMs);
            Simulation simulation =
                    new Simulation(List.of(Disk.stalled(FAULT_MS, forMs + 300), follower, follower), NEVER);
            simulation.delivery = Delivery.ADVANCING;

            assertThat(simulation.run()).as("%d ms", forMs).isEmpty();
        }
    }

    private static List<Disk> disks(int voters, IntFunction<Disk> disk) {
        return IntStream.range(0, voters).mapToObj(disk).toList();
    }

    /** When the leader resigns; empty if it leads until the end. */
    private static OptionalLong resignationMs(List<Disk> disks) {
        return new Simulation(disks, NEVER).run();
    }

    private static final class Simulation {
        private final List<Disk> disks;
        private final List<RaftPeerId> ids;
        private final RaftConfiguration members;
        private final IdentityHashMap<CompletableFuture<Boolean>, Long> trialEndsMs = new IdentityHashMap<>();
        private final WriteStall writes = new WriteStall(() -> this.commitIndex);
        private final Resignation resignation = new Resignation(writes, new SuccessorSearch(this::trialElection));
        private final long rejectsFromMs;
        private Delivery delivery = Delivery.WAITING;
        private long nowMs;
        private long commitIndex;
        private long appendedMs;

        /** From {@code rejectsFromMs}, no further write reaches the leader's log. */
        Simulation(List<Disk> disks, long rejectsFromMs) {
            this.rejectsFromMs = rejectsFromMs;
            this.disks = disks;
            this.ids = IntStream.range(0, disks.size())
                    .mapToObj(voter -> RaftPeerId.valueOf(Integer.toString(voter)))
                    .toList();
            List<RaftPeer> peers = ids.stream()
                    .map(id -> RaftPeer.newBuilder().setId(id).build())
                    .toList();
            this.members = ServerImplUtils.newRaftConfiguration(peers, List.of(), 0, List.of(), List.of());
        }

        OptionalLong run() {
            for (; nowMs < END_MS; nowMs += TICK_MS) {
                for (long commitMs = commitMs(); hasEntry() && commitMs <= nowMs; commitMs = commitMs()) {
                    commitIndex++;
                    appendedMs = commitMs + TICK_MS / 2;
                }
                trialEndsMs
                        .entrySet()
                        .removeIf(trial ->
                                trial.getValue() <= nowMs && trial.getKey().complete(true));
                List<RaftPeerId> voters = ids.stream()
                        .skip(1)
                        .filter(id -> !disk(id).equals(DOWN))
                        .toList();
                writes.given();
                if (resignation
                        .observe(sample(), UNPROBED, voters, nowMs, TIMEOUT_MS)
                        .isPresent()) {
                    return OptionalLong.of(nowMs);
                }
            }
            return OptionalLong.empty();
        }

        private boolean hasEntry() {
            return appendedMs < rejectsFromMs;
        }

        private Disk disk(RaftPeerId id) {
            return disks.get(ids.indexOf(id));
        }

        /** Ratis commits an entry when the leader and a majority have synced it. */
        private long commitMs() {
            return Math.max(disks.get(0).doneMs(appendedMs, 1), syncedMs(disks, disks.size() / 2 + 1, appendedMs, 1));
        }

        /** When this many of the disks have finished syncs that begin together. */
        private static long syncedMs(List<Disk> disks, int count, long beginMs, int syncs) {
            return disks.stream()
                    .map(disk -> disk.doneMs(beginMs, syncs))
                    .sorted(Comparator.naturalOrder())
                    .toList()
                    .get(count - 1);
        }

        /** The follower and the voters that support it each sync a file and its directory. */
        private CompletableFuture<Boolean> trialElection(RaftPeerId follower) {
            List<Disk> others = new ArrayList<>(disks.subList(1, disks.size()));
            others.remove(ids.indexOf(follower) - 1);
            CompletableFuture<Boolean> result = new CompletableFuture<>();
            trialEndsMs.put(
                    result, Math.max(disk(follower).doneMs(nowMs, 2), syncedMs(others, disks.size() / 2, nowMs, 2)));
            return result;
        }

        private CommitStall.Sample sample() {
            long next = commitIndex + 1;
            return new CommitStall.Sample(
                    ids.get(0),
                    CommitStall.Role.READY_LEADER,
                    members,
                    commitIndex,
                    next,
                    syncedIndex(disks.get(0)),
                    hasEntry() ? next : commitIndex,
                    this::status);
        }

        private FollowerStatus status(RaftPeerId id) {
            return disk(id).equals(DOWN)
                    ? FollowerStatus.UNKNOWN
                    : new FollowerStatus(syncedIndex(disk(id)), 0, delivery);
        }

        private long syncedIndex(Disk disk) {
            return disk.doneMs(appendedMs, 1) <= nowMs ? commitIndex + 1 : commitIndex;
        }
    }
}
