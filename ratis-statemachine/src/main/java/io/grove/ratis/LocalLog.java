package io.grove.ratis;

import io.grove.command.Batch;
import io.grove.command.FeatureLevel;
import io.grove.history.KeptHistory;
import io.grove.replication.Identity;
import io.grove.replication.LogEnd;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.Progress;
import io.grove.replication.ProposalException;
import io.grove.replication.ReplicationStatus;
import io.grove.replication.TermAck;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * This member's log, as {@link RatisNode} uses it; the interfaces of that class document the methods. It is either a
 * {@link RunningLog} or {@link #STOPPED}, which uses the default implementations.
 */
interface LocalLog {
    /** The log before it has started and after it has stopped. */
    LocalLog STOPPED = new LocalLog() {};

    String NOT_RUNNING = "this member is not running";

    default void expectWrite() {}

    default CompletableFuture<Void> propose(Batch batch) {
        return CompletableFuture.failedFuture(new ProposalException(ProposalException.Reason.CLOSED, NOT_RUNNING));
    }

    default void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {}

    default void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found) {}

    default @Nullable TermAck witness() {
        return null;
    }

    default ReplicationStatus status() {
        return new ReplicationStatus(ReplicationStatus.Role.STARTING, 0, -1, -1, -1, -1);
    }

    default boolean isRestored() {
        return false;
    }

    default long diskBlockedMs() {
        return 0;
    }

    default int featureLevel() {
        return FeatureLevel.FIRST;
    }

    default Set<MemberId> voters() {
        return Set.of();
    }

    default LogEnd logEnd() {
        return new LogEnd(0, -1, false);
    }

    default boolean isGone(MemberId member) {
        return false;
    }

    default void prepareElection() {}

    default boolean standAgainst(MemberId leader) {
        return false;
    }

    default CompletableFuture<Long> takeSnapshot() {
        return CompletableFuture.failedFuture(new IOException(NOT_RUNNING));
    }

    default KeptHistory history() {
        return KeptHistory.NONE;
    }

    default Membership membership() {
        return new Membership(-1, false, List.of(), List.of());
    }

    default Map<MemberId, Long> admissions() {
        return Map.of();
    }

    default Map<MemberId, Long> committed() {
        return Map.of();
    }

    default List<Progress> progress() {
        return List.of();
    }

    default CompletableFuture<Void> change(Membership from, Membership to) {
        return notLeader();
    }

    default Optional<MemberId> chooseSuccessor() {
        return Optional.empty();
    }

    default CompletableFuture<Void> transferLeadership(MemberId successor, long timeoutMs) {
        return notLeader();
    }

    default CompletableFuture<Void> stepDown() {
        return notLeader();
    }

    /**
     * This member's admission number in the member list, which distinguishes it from earlier members with the same id.
     */
    default long admission() {
        return Identity.WAITING;
    }

    default void handOver() {}

    default void close() {}

    private static CompletableFuture<Void> notLeader() {
        return CompletableFuture.failedFuture(
                new MembershipException(MembershipException.Reason.NOT_LEADER, NOT_RUNNING));
    }
}
