package io.grove.server.read;

import io.grove.replication.ReplicatedLog;
import io.grove.replication.TermAck;
import io.grove.server.leader.SessionExpirer;
import io.grove.server.write.ReadIndexRequest;
import io.grove.server.write.ReadIndexResponse;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of {@link ReadRounds}: the leader serves the read index requests of all members, including itself.
 *
 * <p>ZooKeeper clients treat every response as proof that their session is alive. So the leader renews the readers'
 * sessions before it has a majority confirm its term. If it cannot renew a session, it declines: the reader then falls
 * back to a no-op write, which follows the session's expiry in the log, and that session's read never gets a response.
 *
 * <p>Thread-safe; must be called without the state lock.
 */
public final class ReadPoints {
    private final SessionExpirer expirer;
    private volatile @Nullable ReplicatedLog log;

    public ReadPoints(SessionExpirer expirer) {
        this.expirer = expirer;
    }

    public void start(ReplicatedLog startedLog) {
        log = startedLog;
    }

    /** This member's acknowledgment of its current term, for a read index request to the leader. */
    @Nullable TermAck termAck() {
        ReplicatedLog started = log;
        return started == null ? null : started.witness();
    }

    /**
     * Responds to a read index request at most once, possibly within this call; never if this member has no majority.
     */
    public void received(ReadIndexRequest request, Consumer<ReadIndexResponse> response) {
        ReplicatedLog started = log;
        long round = request.round();
        SessionExpirer.Renewed renewed = expirer.touched(request.readers()).orElse(null);
        if (started == null || renewed == null || !renewed.rejected().isEmpty()) {
            response.accept(new ReadIndexResponse(round, OptionalLong.empty()));
            return;
        }
        started.findReadPoint(
                renewed.term(),
                request.termAck(),
                zxid -> response.accept(new ReadIndexResponse(round, OptionalLong.of(zxid))));
    }
}
