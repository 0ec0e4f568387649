package io.grove.ratis;

import io.grove.ratis.transport.FollowerStatus;
import io.grove.ratis.transport.Followers;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipException.Reason;
import io.grove.thread.Daemons;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.Timestamp;

/**
 * One attempt to transfer leadership. The successor catches up while writes continue. Then the leader rejects writes
 * until the successor has the whole log, and has begun an election at the leader's request. A successor that delays one
 * of these steps by an election timeout ends the pause in writes. For use by one thread.
 *
 * <p>Ratis's own transfer is not used. If it fails at once, the leader rejects writes for the rest of its term (RB-49).
 * Otherwise only a timer ends it, and that may be the timer of an earlier transfer (RB-47).
 */
final class LeadershipTransfer {
    /** Ratis does not signal replies or changes of its role. Each step may lengthen the pause by this time. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private final Timestamp begun = Timestamp.currentTime();
    private final Leader leader;
    private final RaftServer.Division division;
    private final RaftPeerId successor;
    private final long timeoutMs;
    private final long term;

    /** What a transfer needs from the member that leads. */
    record Leader(
            RaftServer.Division division,
            Followers followers,
            ProposalGate gate,
            long electionTimeoutMs,
            BooleanSupplier isDiskSlow) {}

    /** The time limit begins now, and applies to all steps together. */
    LeadershipTransfer(Leader leader, RaftPeerId successor, long timeoutMs) {
        this.leader = leader;
        this.division = leader.division();
        this.successor = successor;
        this.timeoutMs = timeoutMs;
        this.term = division.getInfo().getCurrentTerm();
    }

    /** Waits until the successor has responded to replication since this attempt began. */
    void awaitResponse() throws MembershipException {
        await("it did not answer", () -> status().silentMs() < begun.elapsedTimeMs());
    }

    /** Returns when the successor leads. Whatever the outcome, this attempt rejects no writes afterwards. */
    void run() throws MembershipException {
        boolean isClose = status().matchIndex() >= commitIndex();
        while (!isClose) {
            isClose = keepsUp();
        }
        ProposalGate gate = leader.gate();
        await("another transfer did not end", gate::tryClose);
        try {
            await("the leader's log did not accept its last entries", gate::isEmpty);
            if (!keepsUp()) {
                throw failure("it stores entries more slowly than the other voters");
            }
            nominate();
        } finally {
            gate.open();
        }
        requireVictory();
    }

    /**
     * Whether the successor stores the present log at about the pace of the majority. The limit is relative, so that a
     * transfer also succeeds if all disks are slow.
     */
    private boolean keepsUp() throws MembershipException {
        long last = lastIndex();
        BooleanSupplier hasAll = () -> status().matchIndex() >= last;
        Timestamp start = Timestamp.currentTime();
        await("it did not catch up", () -> hasAll.getAsBoolean() || commitIndex() >= last);
        long limitMs = 2 * start.elapsedTimeMs() + leader.electionTimeoutMs();
        await("it did not catch up", () -> hasAll.getAsBoolean() || start.elapsedTimeMs() > limitMs);
        return hasAll.getAsBoolean();
    }

    /**
     * Asks the successor to begin an election, and gives it time to request its votes, because a new entry would make
     * it lose. It syncs its own vote first, so it gets up to the time limit if the leader's disk is slow too.
     */
    private void nominate() throws MembershipException {
        Optional<MembershipException> obstacle = obstacle("it did not catch up");
        if (obstacle.isPresent()) {
            throw obstacle.get();
        }
        StartLeaderElectionRequestProto request =
                RatisSuccession.request(division, division.getId(), successor, TermIndex.valueOf(term, lastIndex()));
        Timestamp sent = Timestamp.currentTime();
        CompletableFuture<String> refusal = new CompletableFuture<>();
        Daemons.create("grove-raft-nominate", () -> send(request).ifPresent(refusal::complete))
                .start();
        BooleanSupplier isLate = () -> sent.elapsedTimeMs() > leader.electionTimeoutMs()
                && !leader.isDiskSlow().getAsBoolean();
        await("it did not win the election", () -> !leads() || refusal.isDone() || isLate.getAsBoolean());
        if (leads() && refusal.isDone()) {
            throw failure(refusal.join());
        }
    }

    /** Returns why the successor does not stand for election; empty if it does, or still may. */
    private Optional<String> send(StartLeaderElectionRequestProto request) {
        try {
            boolean isAccepted = division.getRaftServer()
                    .getServerRpc()
                    .startLeaderElection(request)
                    .getServerReply()
                    .getSuccess();
            return isAccepted ? Optional.empty() : Optional.of("it declined to stand for election");
        } catch (SocketTimeoutException stillSyncing) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("it did not answer the request to stand for election: " + e.getMessage());
        }
    }

    private void requireVictory() throws MembershipException {
        DivisionInfo info = division.getInfo();
        await(
                () -> info.getCurrentTerm() > term && info.getLeaderId() != null,
                () -> timeout("it did not win the election"));
        if (!successor.equals(info.getLeaderId())) {
            throw failure("another member won the election");
        }
    }

    /** Waits for a step that needs this member to lead, and the successor to respond. */
    private void await(String symptom, BooleanSupplier isDone) throws MembershipException {
        await(isDone, () -> obstacle(symptom));
    }

    private static void await(BooleanSupplier isDone, Supplier<Optional<MembershipException>> obstacle)
            throws MembershipException {
        while (true) {
            // The obstacle is read first, because the end of the term may be the very event that is awaited.
            Optional<MembershipException> found = obstacle.get();
            if (isDone.getAsBoolean()) {
                return;
            }
            if (found.isPresent()) {
                throw found.get();
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Optional<MembershipException> obstacle(String symptom) {
        return deposition().or(this::silence).or(() -> timeout(symptom));
    }

    private Optional<MembershipException> deposition() {
        return leads()
                ? Optional.empty()
                : Optional.of(new MembershipException(Reason.NOT_LEADER, "this member is no longer the leader"));
    }

    /** Earlier silence does not count, because the successor may have just started. */
    private Optional<MembershipException> silence() {
        return Math.min(status().silentMs(), begun.elapsedTimeMs()) > leader.electionTimeoutMs()
                ? Optional.of(failure("it has not answered for more than " + leader.electionTimeoutMs() + " ms"))
                : Optional.empty();
    }

    private Optional<MembershipException> timeout(String symptom) {
        if (!division.getInfo().isAlive()) {
            return Optional.of(new MembershipException(Reason.NOT_LEADER, "this member is stopping"));
        }
        return begun.elapsedTimeMs() >= timeoutMs
                ? Optional.of(failure(symptom + " within " + timeoutMs + " ms"))
                : Optional.empty();
    }

    private static MembershipException failure(String reason) {
        return new MembershipException(Reason.FAILED, reason);
    }

    private boolean leads() {
        return division.getInfo().isLeader() && division.getInfo().getCurrentTerm() == term;
    }

    private FollowerStatus status() {
        return leader.followers().status(successor);
    }

    private long commitIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    private long lastIndex() {
        return division.getRaftLog().getNextIndex() - 1;
    }
}
