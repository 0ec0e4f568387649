package io.grove.server.pipeline;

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
import io.grove.server.watch.ReplayBudget;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchMode;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
        Supplier<List<WatchEvent>> events = () -> {
            long firedBytes = fired.stream().mapToLong(WatchEvent::bytes).sum();
            catchUp.truncate(bytes -> outbox.hasSpaceFor(firedBytes + bytes));
            if (catchUp.dropped() > 0) {
                logIncomplete("the oldest " + catchUp.dropped() + " events do not fit in outboxes.bytes.max");
            }
            return catchUp.events(fired, absent);
        };
        boolean isComplete = catchUp.search(state.history(), cost -> budget.take(connection.owner(), cost));
        firstZxid = OptionalLong.of(firstZxid.orElse(seenZxid));
        hasGaps |= !isComplete || fromZxid > firstZxid.getAsLong();
        if (!isComplete && walksLater(current, catchUp, events, onOverflow)) {
            replayedZxid = current.zxid();
            return;
        }
        List<WatchEvent> missed = events.get();
        hasGaps |= catchUp.dropped() > 0;
        missed.forEach(event -> replayedZxid = Math.max(replayedZxid, event.zxid()));
        offer(current, missed);
    }

    /** Omits the events that have already reached these one-shot watches through an earlier part of the restore. */
    private List<WatchEvent> unsent(List<WatchEvent> fired, MachineState current, long seenZxid) {
        return fired.stream()
                .filter(event -> !CatchUp.wasSent(event, current, state.watches(), connection, seenZxid))
                .toList();
    }

    /** Walks a small tree at once, and a large one on the costly read threads, which then send the events. */
    private boolean walksLater(
            MachineState current, CatchUp catchUp, Supplier<List<WatchEvent>> events, Runnable onOverflow) {
        AimedRead walk = new AimedRead(current, false, catchUp.walkCost(), root -> {
            catchUp.walk();
            return new Reply.WatchAdded();
        });
        if (!costlyReads.isCostly(walk)) {
            catchUp.walk();
            return false;
        }
        if (costlyReads.check(connection.owner(), walk) != null) {
            logIncomplete("reading the watched znodes would exceed read.cost.max");
            return false;
        }
        SessionOutbox.Slot slot = outbox.reserve(current.zxid());
        Consumer<ServerResponse> send = response -> {
            boolean wasEnded = outbox.isEnded();
            outbox.fill(
                    slot,
                    response.reply() instanceof Reply.Rejection bug
                            ? new OutboundFrame.Ended(bug)
                            : new OutboundFrame.Events(current.zxid(), true, events.get()));
            if (!wasEnded && outbox.isEnded()) {
                onOverflow.run();
            }
        };
        costlyReads.submit(new CostlyReads.Requester(connection.owner(), () -> outbox.isWanted(slot), send), walk);
        return true;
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
