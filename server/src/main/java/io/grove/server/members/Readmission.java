package io.grove.server.members;

import io.grove.api.internal.health.SizedLimits;
import io.grove.replication.Member;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The requests with which a member that has lost its data asks to be readmitted: the leader removes the member's vote,
 * sends it the whole state, and restores the vote. Not thread-safe.
 */
final class Readmission {
    private static final Logger LOG = LoggerFactory.getLogger(Readmission.class);

    /** The time limit for this member to catch up with the leader. */
    private static final long CATCH_UP_MS = SizedLimits.CATCH_UP_MAX.toMillis();

    /** The delay after the first rejected readmission request; it doubles each time. */
    private static final long REQUEST_FIRST_MS = 2_000;

    private static final long REQUEST_MAX_MS = 60_000;

    private final Member self;
    private final MemberCalls calls;

    /** The last request, including the delay after it. */
    private CompletableFuture<?> request = CompletableFuture.completedFuture(null);

    private long requestMs = REQUEST_FIRST_MS;

    Readmission(Member self, MemberCalls calls) {
        this.self = self;
        this.calls = calls;
    }

    /** Whether the last request, or the delay after it, has not ended yet. */
    boolean isPending() {
        return !request.isDone();
    }

    /** Sends a request to the leader, unless one is pending. */
    void request(Description leader) {
        if (isPending()) {
            return;
        }
        LOG.info(
                "event=return_requested member={} leader={}",
                self.id(),
                leader.self().id());
        MemberChange.Applicant applicant = new MemberChange.Applicant(
                self.id().value(), self.raftAddress(), self.peerAddress(), self.clientAddress());
        long pauseMs = requestMs;
        requestMs = Math.min(REQUEST_MAX_MS, 2 * requestMs);
        request = calls.change(
                        leader.self().peerAddress(),
                        new ChangeOrder(new MemberChange.Replace(self.id(), applicant), false, CATCH_UP_MS))
                .handle((members, failure) -> {
                    if (failure != null) {
                        LOG.info("event=return_refused member={} reason=\"{}\"", self.id(), failure.getMessage());
                    }
                    return members;
                })
                .thenCompose(members ->
                        new CompletableFuture<>().completeOnTimeout(members, pauseMs, TimeUnit.MILLISECONDS));
    }
}
