package io.grove.ratis;

import io.grove.ratis.directory.RaftPeers;
import io.grove.ratis.transport.Majority;
import io.grove.ratis.transport.SyncedLog;
import io.grove.replication.TermAck;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Confirms that this member is the leader, for sessions and linearizable reads. Replaces Ratis's ReadIndex.
 * Thread-safe.
 */
final class RatisConfirmations {

    private final RaftServer.Division division;
    private final Majority majority;
    private final SyncedLog log;
    private final IndexWaits applied;
    private final LongSupplier admission;

    /**
     * @param admission this member's admission number, which distinguishes it from earlier members with the same id,
     *     according to its data directory; negative while it has none
     */
    RatisConfirmations(
            RaftServer.Division division,
            Majority majority,
            SyncedLog log,
            IndexWaits applied,
            LongSupplier admission) {
        this.division = division;
        this.majority = majority;
        this.log = log;
        this.applied = applied;
        this.admission = admission;
    }

    void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {
        majority.confirm(division, term, witness, spacingMs, confirmed);
    }

    /**
     * Confirms leadership, and passes {@code found} a zxid that is safe for a linearizable read. A leader knows what is
     * committed only once it has committed an entry of its own term. Its applied index is not enough: a follower may
     * have committed and applied more, and responded to its clients.
     */
    void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found) {
        if (division.getInfo().isLeaderReady()) {
            long visible = log.visibleIndex(division, term);
            majority.rounds().confirm(division, term, witness, () -> applied.await(visible, found));
        }
    }

    @Nullable TermAck witness() {
        long own = admission.getAsLong();
        return own < 0
                ? null
                : new TermAck(
                        RaftPeers.id(division.getId()), own, division.getInfo().getCurrentTerm());
    }
}
