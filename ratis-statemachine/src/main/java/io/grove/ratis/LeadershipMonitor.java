package io.grove.ratis;

import io.grove.replication.Leadership;
import io.grove.replication.LeadershipListener;
import io.grove.replication.MemberId;
import io.grove.thread.Daemons;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the listener of the current leader, in order, on its own thread. Ratis's callbacks come on threads that hold
 * its locks, do not report the loss of a leader, and may be reordered; so they only trigger a check of the current
 * role. A change between two checks is still detected, because every new leader has a higher term.
 */
final class LeadershipMonitor implements AutoCloseable {
    // The logger keeps the name that operators already know, instead of the class name.
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipMonitor.class);

    private final LeadershipListener listener;
    private final RaftPeerId self;
    private final ExecutorService thread;
    private volatile @Nullable DivisionInfo division;
    private volatile Leadership current = Leadership.UNKNOWN;

    LeadershipMonitor(RaftPeerId self, LeadershipListener listener) {
        this.self = self;
        this.listener = listener;
        this.thread = Executors.newSingleThreadExecutor(work -> Daemons.create("grove-leadership-" + self, work));
    }

    Leadership current() {
        return current;
    }

    void connect(DivisionInfo info) {
        division = info;
        check();
    }

    /** Triggers a check. Returns immediately, so that it may be called with locks held. */
    void check() {
        try {
            thread.execute(this::checkNow);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=leadership_not_checked reason=closed");
        }
    }

    /**
     * Like {@link #check}, for a frequent caller that holds no locks. Wakes the thread only if the leadership has
     * changed.
     */
    void checkIfChanged() {
        DivisionInfo info = division;
        if (info != null && !read(info).equals(current)) {
            check();
        }
    }

    private void checkNow() {
        DivisionInfo info = division;
        if (info == null) {
            return;
        }
        Leadership seen = read(info);
        if (seen.equals(current)) {
            return;
        }
        LOG.info(
                "event=leadership member={} term={} leader={} ready={}",
                self,
                seen.term(),
                seen.leader().map(MemberId::value).orElse("unknown"),
                seen.isReadyHere());
        current = seen;
        // An exception from the listener goes to the uncaught exception handler: a member that does not know the leader
        // is useless.
        listener.leadershipChanged(seen);
    }

    /** Ratis returns term, leader and role separately, so this reads them again if the term has changed meanwhile. */
    private Leadership read(DivisionInfo info) {
        while (true) {
            long term = info.getCurrentTerm();
            RaftPeerId leader = info.getLeaderId();
            boolean isReady = self.equals(leader) && info.isLeader() && info.isLeaderReady();
            if (term == info.getCurrentTerm()) {
                return new Leadership(
                        term, Optional.ofNullable(leader).map(id -> new MemberId(id.toString())), isReady);
            }
        }
    }

    /** Notifies the listener that there is no known leader, then stops. */
    @Override
    public void close() {
        try {
            thread.execute(() -> {
                division = null;
                if (current.leader().isPresent()) {
                    current = new Leadership(current.term(), Optional.empty(), false);
                    listener.leadershipChanged(current);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("event=leadership_closed_before");
        }
        Daemons.stop("grove-leadership", thread);
    }
}
