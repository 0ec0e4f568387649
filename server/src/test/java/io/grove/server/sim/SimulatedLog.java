package io.grove.server.sim;

import io.grove.codec.FormatException;
import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.CommandEnvelope;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.replication.AppliedListener;
import io.grove.replication.Leadership;
import io.grove.replication.LeadershipListener;
import io.grove.replication.MemberId;
import io.grove.replication.ProposalException;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.ReplicationStatus;
import io.grove.replication.TermAck;
import io.grove.server.testing.FalseState;
import io.grove.snapshot.SnapshotReader;
import io.grove.snapshot.SnapshotWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulated consensus: one order of entries, several replicas that apply it with delay, and one leader at a time.
 * Proposals may be lost, or be logged although their proposer gets a failure. A leader change commits a prefix of the
 * entries in flight and drops the rest. A disconnected replica catches up entry by entry or from a snapshot; a crashed
 * replica starts from its own snapshot and replays the later entries. Entries and snapshots are kept as bytes, in the
 * format of real members.
 *
 * <p>Each replica is compared with the oracle after each command (APPLY_IS_DETERMINISTIC, SNAPSHOT_EQUALS_REPLAY).
 */
public final class SimulatedLog {
    private static final int BATCH_BYTES_MAX = 64 * 1024;
    private static final long CONTACT_PERIOD_MS = 50;
    private static final long ROUND_MS = 5;
    /** A replica takes a snapshot after about this number of entries. */
    private static final int SNAPSHOT_ENTRIES = 100;

    private final SimTime time;
    private final Random random;
    private final Oracle oracle;
    private final List<Replica> replicas = new ArrayList<>();
    private final List<byte[]> committed = new ArrayList<>();
    private final Map<MemberId, Disk> disks = new HashMap<>();
    private @Nullable Replica leader;
    private long leaderReadyMs;
    private long term;
    private double lossProbability;
    private long commitDelayMs;
    private int roundTripMs;
    /** The number of entries that the leader knows to be committed. */
    private int leaderCommitted;

    SimulatedLog(SimTime time, Random random, Oracle oracle) {
        this.time = time;
        this.random = random;
        this.oracle = oracle;
        time.repeat(this::keepContact, CONTACT_PERIOD_MS);
    }

    /** Starts or restarts a member's replica. */
    Replica join(MemberId id, AppliedListener applied, LeadershipListener leadership) {
        Disk disk = disks.computeIfAbsent(id, _ -> new Disk(MachineState.EMPTY, 0));
        Replica replica = new Replica(id, applied, leadership);
        replicas.removeIf(old -> old.id.equals(id));
        replicas.add(replica);
        replica.restore(disk);
        replica.announce();
        replica.scheduleApply();
        return replica;
    }

    /** Crashes a member, which loses everything that it had in flight. */
    void crash(MemberId id) {
        Replica replica = replica(id);
        if (leader == replica) {
            dropLeader();
        }
        replica.absences.add(Absence.DOWN);
        replica.inFlight.clear();
        replica.committedHere.clear();
    }

    /** Pauses a member's process. */
    void stop(MemberId id) {
        replica(id).absences.add(Absence.STOPPED);
    }

    /** Resumes a member's process. */
    void resume(MemberId id) {
        returned(id, Absence.STOPPED);
    }

    Sabotage sabotage() {
        return oracle.sabotage;
    }

    /** When the current leader became ready. */
    long leaderReadyMs() {
        return leaderReadyMs;
    }

    void lossProbability(double probability) {
        lossProbability = probability;
    }

    /** From now on each entry takes this much longer to commit, as on a machine that is busy with other work. */
    void commitDelayMs(long delayMs) {
        commitDelayMs = delayMs;
    }

    /**
     * Sets the round-trip time between members, with jitter. Followers commit early, so the leader learns of each
     * commit after them.
     */
    void roundTripMs(int delayMs) {
        roundTripMs = delayMs;
    }

    private long oneWayMs() {
        return roundTripMs == 0 ? 0 : roundTripMs / 2 + random.nextInt(roundTripMs);
    }

    /** Removes the leader, as the other members see it. A random prefix of its entries in flight is still committed. */
    void dropLeader() {
        Replica old = leader;
        if (old == null) {
            return;
        }
        leader = null;
        if (roundTripMs > 0) {
            old.scheduleApply();
        }
        int kept = old.inFlight.isEmpty() ? 0 : random.nextInt(old.inFlight.size() + 1);
        for (int i = 0; i < kept; i++) {
            Proposal proposal = old.inFlight.removeFirst();
            old.committedHere.addLast(proposal);
            commit(proposal);
        }
        if (!old.isAbsent()) {
            old.failInFlight();
        }
        term++;
        announce();
    }

    /** Elects a random available replica, which becomes ready once it has applied all committed entries. */
    void elect() {
        List<Replica> candidates = replicas.stream().filter(r -> !r.isAbsent()).toList();
        if (candidates.isEmpty()) {
            time.schedule(this::electIfNeeded, CONTACT_PERIOD_MS);
            return;
        }
        Replica elected = candidates.get(random.nextInt(candidates.size()));
        leader = elected;
        term++;
        elected.readyAtIndex = committed.size();
        leaderCommitted = committed.size();
        announce();
        elected.scheduleApply();
    }

    void electIfNeeded() {
        if (leader == null) {
            elect();
        }
    }

    /** Whether the member is not taking part in replication. */
    boolean isAbsent(MemberId id) {
        return replica(id).isAbsent();
    }

    /** Whether the member is unreachable. */
    boolean isCut(MemberId id) {
        return !replica(id).isReachable();
    }

    boolean leads(MemberId id) {
        return leader != null && leader.id.equals(id);
    }

    void cut(MemberId id) {
        replica(id).absences.add(Absence.CUT_OFF);
    }

    /** Stalls the member's disk until the member is healed. */
    void stall(MemberId id) {
        if (replica(id).absences.add(Absence.STALLED)) {
            replica(id).stalledAtMs = time.nowMs();
        }
    }

    /** Sets whether the member is still replaying its log after a start. */
    void replay(MemberId id, boolean isReplaying) {
        replica(id).isReplaying = isReplaying;
    }

    void heal(MemberId id) {
        returned(id, Absence.CUT_OFF);
        returned(id, Absence.STALLED);
    }

    private void returned(MemberId id, Absence from) {
        Replica replica = replica(id);
        if (!replica.absences.remove(from) || replica.isAbsent()) {
            return;
        }
        if (replica == leader) {
            replica.inFlight.forEach(proposal -> time.schedule(replica::commitNext, 1));
        } else {
            replica.failInFlight();
        }
        if (random.nextBoolean() && replica.appliedIndex < committed.size()) {
            replica.installSnapshot();
        }
        replica.announce();
        replica.scheduleApply();
    }

    List<Replica> replicas() {
        return replicas;
    }

    Replica replica(MemberId id) {
        return replicas.stream().filter(r -> r.id.equals(id)).findFirst().orElseThrow();
    }

    private void announce() {
        replicas.stream().filter(r -> !r.isAbsent()).forEach(Replica::announce);
    }

    private void keepContact() {
        Replica now = leader;
        for (Replica replica : replicas) {
            if (now != null && now.isReachable() && replica.isReachable()) {
                replica.receive();
            }
        }
    }

    private void commit(Proposal proposal) {
        committed.add(LogCodec.encode(proposal.batch));
        oracle.committed(proposal.batch);
        proposal.index = committed.size();
        if (roundTripMs == 0) {
            acknowledged(proposal.index);
        } else {
            replicas.forEach(Replica::scheduleApply);
            time.schedule(() -> acknowledged(proposal.index), oneWayMs());
        }
    }

    private void acknowledged(int index) {
        leaderCommitted = Math.max(leaderCommitted, index);
        replicas.forEach(Replica::scheduleApply);
    }

    /** Why a replica is not taking part in replication. */
    private enum Absence {
        CUT_OFF,
        /** The replica receives messages, but its disk accepts no entries. */
        STALLED,
        STOPPED,
        DOWN
    }

    /** The content of a member's disk when it starts. */
    private record Disk(MachineState snapshot, int index) {}

    private static Batch decoded(byte[] entry) {
        try {
            return LogCodec.decode(entry);
        } catch (FormatException e) {
            throw new AssertionError(e);
        }
    }

    private static MachineState copied(MachineState state) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            SnapshotWriter.write(state, bytes);
            return SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static final class Proposal {
        final Batch batch;
        final CompletableFuture<Void> future = new CompletableFuture<>();
        int index;

        Proposal(Batch batch) {
            this.batch = batch;
        }
    }

    /** The log as one member sees it. */
    public final class Replica implements ReplicatedLog {
        private boolean isReplaying;
        private final MemberId id;
        private final AppliedListener listener;
        private final LeadershipListener leadershipListener;
        private final ArrayDeque<Proposal> inFlight = new ArrayDeque<>();
        private final ArrayDeque<Proposal> committedHere = new ArrayDeque<>();
        private MachineState state = MachineState.EMPTY;
        private long restoredZxid;
        private Leadership known = Leadership.UNKNOWN;
        private int appliedIndex;
        private int readyAtIndex;
        private final Set<Absence> absences = EnumSet.noneOf(Absence.class);
        private boolean isApplyScheduled;
        private boolean isFalsified;
        private long lastCommitMs;
        private long stalledAtMs;
        private long heardMs = -1;
        private long freshMs = -1;
        private int leaderCommitIndex;
        private long leaderCommitReceivedMs;

        Replica(MemberId id, AppliedListener listener, LeadershipListener leadershipListener) {
            this.id = id;
            this.listener = listener;
            this.leadershipListener = leadershipListener;
        }

        MachineState state() {
            return state;
        }

        private void checkState(MachineState now, MemberId of) {
            if (!isFalsified) {
                oracle.checkState(now, of);
            }
        }

        /** Corrupts the state silently, as a memory error would. */
        void falsify() {
            isFalsified = true;
            state = FalseState.of(state);
        }

        @Override
        public CompletableFuture<Void> propose(Batch batch) {
            Proposal proposal = new Proposal(oracle.sabotage.proposed(batch, oracle.state()));
            if (leader != this && !known.isReadyHere()) {
                fail(proposal, ProposalException.Reason.NOT_LEADER);
                return proposal.future;
            }
            if (random.nextDouble() < lossProbability) {
                fail(proposal, ProposalException.Reason.OVERLOADED);
                return proposal.future;
            }
            inFlight.addLast(proposal);
            lastCommitMs = Math.max(lastCommitMs, time.nowMs() + commitDelayMs + oneWayMs() + 1 + random.nextInt(8));
            time.schedule(this::commitNext, lastCommitMs - time.nowMs());
            if (random.nextDouble() < lossProbability) {
                // The proposal is logged, but its proposer gets a failure.
                time.schedule(() -> fail(proposal, ProposalException.Reason.CLOSED), random.nextInt(20));
            }
            return proposal.future;
        }

        private void commitNext() {
            if (leader == this && !isAbsent() && !inFlight.isEmpty()) {
                Proposal proposal = inFlight.removeFirst();
                committedHere.addLast(proposal);
                commit(proposal);
            }
        }

        private void fail(Proposal proposal, ProposalException.Reason reason) {
            time.execute(() -> proposal.future.completeExceptionally(new ProposalException(reason, "simulated")));
        }

        private void failInFlight() {
            inFlight.forEach(proposal -> fail(proposal, ProposalException.Reason.NOT_LEADER));
            inFlight.clear();
            committedHere.forEach(proposal -> fail(proposal, ProposalException.Reason.NOT_LEADER));
            committedHere.clear();
        }

        private void scheduleApply() {
            if (!isApplyScheduled && !isAbsent()) {
                isApplyScheduled = true;
                time.schedule(this::applyNext, 1 + random.nextInt(6));
            }
        }

        private void applyNext() {
            isApplyScheduled = false;
            if (isAbsent()) {
                return;
            }
            if (appliedIndex < commitIndex()) {
                apply(committed.get(appliedIndex));
                appliedIndex++;
                if (random.nextInt(SNAPSHOT_ENTRIES) == 0) {
                    takeSnapshot();
                }
            }
            while (!committedHere.isEmpty() && committedHere.peekFirst().index <= appliedIndex) {
                committedHere.removeFirst().future.complete(null);
            }
            if (leader == this && appliedIndex >= readyAtIndex && !known.isReadyHere()) {
                announce();
            }
            if (appliedIndex < commitIndex()) {
                scheduleApply();
            }
        }

        private int commitIndex() {
            return leader == this ? leaderCommitted : committed.size();
        }

        private void apply(byte[] entry) {
            Batch batch = oracle.sabotage.read(decoded(entry), id);
            for (CommandEnvelope envelope : batch.envelopes()) {
                Applied one = oracle.apply(state, batch.timeMs(), envelope);
                state = one.next();
                checkState(state, id);
                listener.applied(one);
            }
        }

        boolean isAbsent() {
            return !absences.isEmpty();
        }

        private boolean isReachable() {
            return absences.isEmpty() || absences.equals(EnumSet.of(Absence.STALLED));
        }

        /** Receives the leader's commit index. */
        private void receive() {
            heardMs = time.nowMs();
            if (appliedIndex >= leaderCommitIndex) {
                freshMs = leaderCommitReceivedMs;
                leaderCommitIndex = committed.size();
                leaderCommitReceivedMs = heardMs;
            }
        }

        /** Zxid of the last snapshot that this replica restored. Its log never contained the earlier commands. */
        long restoredZxid() {
            return restoredZxid;
        }

        void installSnapshot() {
            restore(new Disk(oracle.state(), committed.size()));
            takeSnapshot();
        }

        void takeSnapshot() {
            disks.put(id, new Disk(state, appliedIndex));
        }

        private void restore(Disk disk) {
            appliedIndex = disk.index;
            state = oracle.sabotage.restored(copied(disk.snapshot));
            checkState(state, id);
            restoredZxid = state.zxid();
            listener.restored(state);
        }

        private void announce() {
            Replica now = leader;
            boolean isReady = now == this && appliedIndex >= readyAtIndex;
            if (isReady && !known.isReadyHere()) {
                leaderReadyMs = time.nowMs();
            }
            known = new Leadership(term, Optional.ofNullable(now).map(replica -> replica.id), isReady);
            leadershipListener.leadershipChanged(known);
        }

        @Override
        public void confirmLeadership(long askedTerm, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {
            // A deposed leader that still believes in its term accepts a witness from before the later election too.
            if (witness != null && witness.term() == askedTerm && known.term() == askedTerm && known.isReadyHere()) {
                confirmed.run();
                return;
            }
            time.schedule(
                    () -> {
                        boolean hasMajority = leader == this && term == askedTerm && isReachable();
                        if (hasMajority || (oracle.sabotage.trustsItsRole() && known.isReadyHere())) {
                            confirmed.run();
                        }
                    },
                    1 + random.nextInt((int) spacingMs));
        }

        /**
         * Finds the zxid that a linearizable read must wait for. A deposed leader knows only what it has applied;
         * followers may have applied more than the leader.
         */
        @Override
        public void findReadPoint(long askedTerm, @Nullable TermAck witness, LongConsumer found) {
            int visible = oracle.sabotage.readsAtItsCommitIndex() ? leaderCommitted : committed.size();
            int index = leader == this ? visible : appliedIndex;
            confirmLeadership(askedTerm, leader == this ? witness : null, ROUND_MS, () -> whenApplied(index, found));
        }

        private void whenApplied(int index, LongConsumer found) {
            if (appliedIndex >= index) {
                found.accept(state.zxid());
            } else if (!absences.contains(Absence.DOWN)) {
                time.schedule(() -> whenApplied(index, found), isAbsent() ? CONTACT_PERIOD_MS : 1);
            }
        }

        /** Elections here ask no voters, so every member counts as having voted in the latest one. */
        @Override
        public TermAck witness() {
            return new TermAck(id, 0, term);
        }

        @Override
        public Leadership leadership() {
            return known;
        }

        @Override
        public boolean isRestored() {
            return !isReplaying;
        }

        @Override
        public long diskBlockedMs() {
            return absences.contains(Absence.STALLED) ? time.nowMs() - stalledAtMs : 0;
        }

        @Override
        public ReplicationStatus status() {
            boolean leads = known.isReadyHere();
            ReplicationStatus.Role role = leads ? ReplicationStatus.Role.LEADER : ReplicationStatus.Role.FOLLOWER;
            return new ReplicationStatus(
                    role, known.term(), appliedIndex, appliedIndex, since(leads, heardMs), since(leads, freshMs));
        }

        private long since(boolean leads, long ms) {
            return leads ? 0 : ms < 0 ? -1 : time.nowMs() - ms;
        }

        @Override
        public int batchBytesMax() {
            return BATCH_BYTES_MAX;
        }

        @Override
        public void close() {}
    }
}
