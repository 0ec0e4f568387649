package io.grove.server.pipeline.stream;

import io.grove.machine.MachineState;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.ZooKeeperSettings;
import io.grove.server.read.AimedRead;
import io.grove.server.read.CostlyReads;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionOutbox;
import io.grove.server.state.LocalState;
import io.grove.server.watch.CatchUp;
import io.grove.server.watch.ChangeHistory;
import io.grove.server.watch.ReplayBudget;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchMode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a ZooKeeper client the events that its restored watches have missed. The replay for persistent and recursive
 * watches ({@link CatchUp}) is shortened instead of failing: the client would only reconnect and need it again, and
 * ZooKeeper sends it nothing. Guarded by the state lock.
 */
final class StreamReplay {
    private static final Logger LOG = LoggerFactory.getLogger(StreamReplay.class);

    /** A replay may take the outbox's limit divided by this number, which leaves space for the frames behind it. */
    private static final int OUTBOX_PART = 2;

    private final LocalState state;
    private final CostlyReads costlyReads;
    private final SessionConnection connection;
    private final SessionOutbox outbox;
    private final boolean isOn;

    /** No replayed event was newer than this zxid. */
    private long replayedZxid;

    /** The zxid from which the stream's first replay began. */
    private OptionalLong firstZxid = OptionalLong.empty();

    /** Whether one of the stream's persistent or recursive watches may have missed an event that was not replayed. */
    private boolean hasGaps;

    StreamReplay(LocalState state, CostlyReads costlyReads, GroveConfig config, SessionConnection connection) {
        this.state = state;
        this.costlyReads = costlyReads;
        this.connection = connection;
        this.outbox = connection.outbox();
        this.isOn = config.get(ZooKeeperSettings.WATCH_REPLAY);
    }

    /** The stream has a new watch, which gets no earlier events. */
    void watchAdded() {
        hasGaps = true;
    }

    /**
     * Adds the missed events to the outbox.
     *
     * @param added the watches that were just registered
     * @param fired the events that one-shot watches have missed
     * @param onOverflow runs, on any thread, if the outbox overflows after this call has returned
     */
    void send(
            MachineState current,
            long seenZxid,
            List<Watch> added,
            List<WatchEvent> fired,
            ReplayBudget budget,
            Runnable onOverflow) {
        List<Watch> lasting =
                added.stream().filter(watch -> !watch.mode().isOneShot()).toList();
        if (!isOn || lasting.isEmpty()) {
            boolean isLatePart = firstZxid.equals(OptionalLong.of(seenZxid));
            offer(current, isLatePart && !hasGaps ? unsent(fired, current, seenZxid) : fired);
            return;
        }
        // If part of the restore comes late, its events must not be older than those that the client already has.
        long fromZxid = Math.max(seenZxid, Math.max(replayedZxid, connection.deliveredZxid()));
        CatchUp catchUp = new CatchUp(current, lasting, connection.caller(), fromZxid, outbox.bytesMax() / OUTBOX_PART);
        Set<ZnodePath> absent = added.stream()
                .filter(watch -> watch.mode() == WatchMode.ONE_SHOT_EXISTS)
                .map(Watch::path)
                .collect(Collectors.toSet());
        firstZxid = OptionalLong.of(firstZxid.orElse(seenZxid));
        hasGaps |= fromZxid > firstZxid.getAsLong();
        Job job = new Job(current, catchUp, fired, absent, budget);
        if (costlyReads.isCostly(job.read())) {
            hasGaps = true;
            replayedZxid = current.zxid();
            sendLater(job, onOverflow);
            return;
        }
        job.run();
        hasGaps |= !job.isComplete || catchUp.dropped() > 0;
        job.events.forEach(event -> replayedZxid = Math.max(replayedZxid, event.zxid()));
        offer(current, job.events);
    }

    /**
     * The computation of one replay. What it may read is decided at once, which bounds the work of a reconnect storm.
     */
    private final class Job {
        private final MachineState current;
        private final CatchUp catchUp;
        private final List<WatchEvent> fired;
        private final Set<ZnodePath> absent;
        private final boolean searches;
        private final boolean walks;
        private final long cost;
        private boolean isComplete;
        private List<WatchEvent> events = List.of();

        Job(MachineState current, CatchUp catchUp, List<WatchEvent> fired, Set<ZnodePath> absent, ReplayBudget budget) {
            this.current = current;
            this.catchUp = catchUp;
            this.fired = fired;
            this.absent = absent;
            ChangeHistory.Extent extent = catchUp.extentIn(state.history());
            isComplete = extent.reachesBack() && budget.take(connection.owner(), extent.changes());
            searches = isComplete || budget.take(connection.owner(), extent.deletions());
            long searchCost = isComplete ? extent.changes() : searches ? extent.deletions() : 0;
            long walkCost = extent.reachesBack() ? 0 : catchUp.walkCost();
            walks = !extent.reachesBack() && costlyReads.check(connection.owner(), read(searchCost + walkCost)) == null;
            cost = searchCost + (walks ? walkCost : 0);
            if (!searches || (!isComplete && !walks)) {
                logIncomplete("the member has no capacity to search for all changes");
            }
        }

        AimedRead read() {
            return read(cost);
        }

        private AimedRead read(long znodes) {
            return new AimedRead(current, false, znodes, root -> {
                run();
                return new Reply.WatchAdded();
            });
        }

        /** May run on any thread. It holds the state lock only while it copies from the history. */
        void run() {
            boolean wasComplete = isComplete;
            state.locked(() -> {
                // The history may have dropped changes while this job has waited.
                isComplete = isComplete && catchUp.extentIn(state.history()).reachesBack();
                if (searches) {
                    catchUp.search(state.history(), !isComplete);
                }
            });
            catchUp.evaluate(isComplete);
            if (walks || isComplete != wasComplete) {
                catchUp.walk();
            }
            long firedBytes = fired.stream().mapToLong(WatchEvent::bytes).sum();
            catchUp.truncate(bytes -> outbox.backpressure().hasSpaceFor(firedBytes + bytes));
            if (catchUp.dropped() > 0) {
                logIncomplete("the oldest " + catchUp.dropped() + " events do not fit in outboxes.bytes.max");
            }
            events = catchUp.events(fired, absent);
        }
    }

    /** Omits the events that have already reached these one-shot watches through an earlier part of the restore. */
    private List<WatchEvent> unsent(List<WatchEvent> fired, MachineState current, long seenZxid) {
        return fired.stream()
                .filter(event -> !CatchUp.wasSent(event, current, state.watches(), connection, seenZxid))
                .toList();
    }

    /** Runs a large job on the costly read threads, which then send its events. */
    private void sendLater(Job job, Runnable onOverflow) {
        long zxid = job.current.zxid();
        SessionOutbox.Slot slot = outbox.reserve(zxid);
        Consumer<ServerResponse> send = response -> {
            boolean wasEnded = outbox.isEnded();
            outbox.fill(
                    slot,
                    response.reply() instanceof Reply.Rejection bug
                            ? new OutboundFrame.Ended(bug)
                            : new OutboundFrame.Events(zxid, true, job.events));
            if (!wasEnded && outbox.isEnded()) {
                onOverflow.run();
            }
        };
        costlyReads.submit(
                new CostlyReads.Requester(connection.owner(), () -> outbox.isWanted(slot), send), job.read());
    }

    private void offer(MachineState current, List<WatchEvent> events) {
        if (!events.isEmpty()) {
            outbox.offer(new OutboundFrame.Events(current.zxid(), true, events));
        }
    }

    private void logIncomplete(String reason) {
        LOG.warn("event=replay_incomplete session={} reason=\"{}\"", connection.sessionId(), reason);
    }
}
