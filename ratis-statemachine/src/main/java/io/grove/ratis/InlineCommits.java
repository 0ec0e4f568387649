package io.grove.ratis;

import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ForwardingBlockingQueue;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.MemoizedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the idle apply thread of a leader count the majority. Ratis wakes one thread to count, which wakes the next to
 * apply, so that a lone write would wait for both. The count remains Ratis's own code, under Ratis's server lock. While
 * the apply thread is busy, or the member list changes, Ratis's thread counts. No thread wakes for a count while no
 * follower is ahead of the commit index, as when the leader's disk is the first. Thread-safe.
 */
final class InlineCommits {
    private static final String SIGNAL = "awaitForSignal";
    private static final String QUEUE = "queue";

    private final RaftServer.Division division;
    private final ApplySignal apply = new ApplySignal();

    /** Holds Ratis's state of a leader while this member is one. */
    private final @Nullable AtomicReference<?> leading;

    InlineCommits(RaftServer.Division division) {
        this.division = division;
        Object role = RatisFields.read(division, "role");
        this.leading = RatisFields.read(role, "leaderState") instanceof AtomicReference<?> found ? found : null;
    }

    /** Must be called once, when the division has started. */
    void start() {
        Object updaters = RatisFields.read(RatisFields.read(division, "state"), "stateMachineUpdater");
        Object updater = updaters instanceof MemoizedSupplier<?> made && made.isInitialized() ? made.get() : null;
        if (updater != null
                && RatisFields.read(updater, SIGNAL) instanceof AwaitForSignal replaced
                && RatisFields.replace(updater, SIGNAL, apply)) {
            // The thread may wait on either.
            replaced.signal();
            apply.signal();
        }
    }

    /** Must be called when the commit index was moved without Ratis. */
    void committed() {
        apply.signal();
    }

    /** Must be called when the member has begun to lead. Further calls in the same term do nothing. */
    @SuppressWarnings("unchecked")
    synchronized void lead() {
        Object leader = leaderState();
        Object owner = RatisFields.read(leader, "eventQueue");
        Object event = RatisFields.read(leader, "updateCommitEvent");
        if (leader != null
                && owner != null
                && event != null
                && RatisFields.read(event, "handler") instanceof Runnable count
                && RatisFields.read(owner, QUEUE) instanceof BlockingQueue<?> queue
                && !(queue instanceof Events)) {
            RatisFields.replace(owner, QUEUE, new Events(leader, (BlockingQueue<Object>) queue, owner, event, count));
        }
    }

    private @Nullable Object leaderState() {
        return leading == null ? null : leading.get();
    }

    /** The queue of one term's events for Ratis's thread, without those that the apply thread takes. */
    private final class Events extends ForwardingBlockingQueue<Object> {
        private final Object leader;
        private final BlockingQueue<Object> queue;

        /** Ratis adds events under this object's monitor, and never one that is in the queue. */
        private final Object owner;

        private final Object countEvent;
        private final Runnable count;

        // Guarded by the owner.
        private boolean isApplyCounting;
        private boolean isCountOwed;

        Events(Object leader, BlockingQueue<Object> queue, Object owner, Object countEvent, Runnable count) {
            this.leader = leader;
            this.queue = queue;
            this.owner = owner;
            this.countEvent = countEvent;
            this.count = count;
        }

        @Override
        protected BlockingQueue<Object> delegate() {
            return queue;
        }

        @Override
        public void put(Object event) throws InterruptedException {
            if (event.equals(countEvent)) {
                requestCount();
            } else {
                queue.put(event);
            }
        }

        /**
         * A leader that commits its own removal holds the server lock until the apply thread has ended. So the apply
         * thread gets no count while the member list changes, and Ratis's thread gets none while the apply thread may
         * wait for that lock.
         */
        private void requestCount() {
            if (isApplyCounting) {
                isCountOwed = true;
            } else if (!isMemberListSettled()) {
                queue.add(countEvent);
            } else if (mayCommit()) {
                isApplyCounting = apply.offer(this::count);
                if (!isApplyCounting) {
                    queue.add(countEvent);
                }
            }
        }

        private void count() {
            boolean isCounted;
            synchronized (division) {
                isCounted = leader.equals(leaderState()) && isMemberListSettled();
                if (isCounted) {
                    count.run();
                }
            }
            synchronized (owner) {
                boolean isRequested = isCountOwed || !isCounted;
                isApplyCounting = false;
                isCountOwed = false;
                if (isRequested && !queue.contains(countEvent)) {
                    requestCount();
                }
            }
        }
    }

    /** Whether a follower is ahead of the commit index, or none is needed. If not, its next answer requests a count. */
    private boolean mayCommit() {
        long committed = division.getRaftLog().getLastCommittedIndex();
        long[] matches = division.getInfo().getFollowerMatchIndices();
        return matches == null
                || Arrays.stream(matches).anyMatch(match -> match > committed)
                || division.getRaftConf().getCurrentPeers().size() == 1;
    }

    /** Whether the member list is committed and final, and lets this member vote. */
    private boolean isMemberListSettled() {
        RaftConfiguration members = division.getRaftConf();
        return members.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex()
                && members.getPreviousPeers().isEmpty()
                && members.getPeer(division.getId()) != null;
    }
}
