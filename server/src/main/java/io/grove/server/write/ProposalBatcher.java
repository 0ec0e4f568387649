package io.grove.server.write;

import io.grove.command.Batch;
import io.grove.command.CommandEnvelope;
import io.grove.replication.ReplicatedLog;
import io.grove.server.time.FollowUp;
import io.grove.server.time.LogClock;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.write.ProposalQueue.Queued;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodeTree;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines commands into log entries, on the leader only. While earlier entries are in flight, new commands are
 * collected for the next one, which is proposed when as many commands wait as are in flight. So entries grow with the
 * load, and all busy clients share the cost of an entry, which hardly depends on its size, while a client that is alone
 * does not wait. Tenants and sessions are served round-robin ({@link ProposalQueue}), so that a continuous writer does
 * not delay the others. These include the sessions of the members, which open and attach client sessions. If members
 * are far apart or disks are slow, commands wait only when the {@link PipelineDepth} is used up. While the log is idle,
 * only the commands of paused sessions wait, and the requeue in a lock handover ({@link Requeues}).
 *
 * <p>The order of the log is the order of the calls to {@link ReplicatedLog#propose}, so one thread at a time makes
 * them: the executor's, or for a small entry in an idle log the submitting thread ({@link FollowUp}). An entry that
 * fails may or may not have been logged: its commands are dropped, and their senders are notified to resend them, which
 * is harmless because of the write numbers.
 *
 * <p>Thread-safe; its lock is a leaf.
 */
public final class ProposalBatcher {
    /**
     * The limit on batches in flight beyond the pipeline depth. A few large commands fill a batch, and this many do not
     * overload the log.
     */
    private static final int BATCHES_IN_FLIGHT_MAX = 8;

    /**
     * Limits the commands in flight to this many full batches. With more, commands would queue in the log, which is
     * FIFO, and fair scheduling would have no effect.
     */
    private static final int FULL_BATCHES_IN_FLIGHT_MAX = 2;

    /**
     * The largest entry, of at most two commands, that a connection's thread proposes itself instead of leaving it to
     * the executor.
     */
    private static final long SMALL_ENTRY_BYTES = 16 << 10;

    /**
     * The queue has capacity for the large requests of this many members. A member whose commands do not fit has to
     * resend all its pending commands.
     */
    private static final int MEMBERS_WAITING = 3;

    /**
     * The size limit of an entry with several commands. Only a single command makes a larger entry, so members with
     * default settings can store all other entries.
     */
    private static final int GROUP_BYTES_MAX = 4 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ProposalBatcher.class);

    /**
     * The limits.
     *
     * @param commandsMax commands of one batch
     * @param queueMax commands that may wait
     * @param bytesMax size of the requests that one member may have in flight. The log holds several copies of an
     *     entry, so only a quarter of it may be in the log at a time, and an eighth in one entry
     */
    public record Limits(int commandsMax, int queueMax, long bytesMax) {}

    private final LogClock clock;
    private final Ticker ticker;
    private final LogEntrance entrance;
    private final Executor executor;
    private final Scheduler scheduler;
    private final int commandsMax;
    private final long bytesInFlightMax;

    private final ProposalQueue queue;
    private @Nullable ReplicatedLog log;
    private long bytesInFlight;
    private int inFlight;
    private int commandsInFlight;
    private boolean isScheduled;
    /** How often this leader has stepped down. Entries in flight from before a step-down no longer count. */
    private int stepDowns;

    private final PipelineDepth depth = new PipelineDepth();
    private final Requeues requeues;
    /** Set while the only queued command is a requeue that waits for the next command. */
    private @Nullable RequeueWait requeueWait;

    /** An entry in flight. */
    private record Proposal(List<Queued> group, int stepDownsBefore, long startNanos, boolean isAlone) {}

    /** The timer that ends a requeue's wait, unless the wait is already over. */
    private final class RequeueWait implements Runnable {
        private ScheduledTask timer = () -> {};

        @Override
        public void run() {
            boolean schedule;
            synchronized (ProposalBatcher.this) {
                if (requeueWait == this) {
                    requeueWait = null;
                }
                schedule = needsSchedule();
            }
            if (schedule) {
                execute(ProposalBatcher.this::pump);
            }
        }
    }

    /**
     * A batcher that does not lead yet.
     *
     * @param clock stamps the entries
     * @param executor one thread, in order
     * @param scheduler ends the pauses of sessions, and the wait of a requeue
     */
    public ProposalBatcher(
            LogClock clock,
            Ticker ticker,
            LogEntrance entrance,
            Executor executor,
            Scheduler scheduler,
            Limits limits) {
        this.clock = clock;
        this.ticker = ticker;
        this.requeues = new Requeues(ticker);
        this.entrance = entrance;
        this.scheduler = scheduler;
        this.executor = executor;
        this.commandsMax = limits.commandsMax();
        this.bytesInFlightMax = limits.bytesMax() / 4;
        this.queue = new ProposalQueue(
                limits.queueMax(),
                MEMBERS_WAITING * limits.bytesMax(),
                session -> entrance.state().sessions().tenantOf(session));
    }

    /** This member may propose from now on. */
    public synchronized void lead(ReplicatedLog newLog) {
        log = newLog;
    }

    /** This member may no longer propose: waiting commands are dropped. */
    public void stepDown() {
        Set<Runnable> lossCallbacks = new LinkedHashSet<>();
        synchronized (this) {
            log = null;
            stepDowns++;
            inFlight = 0;
            commandsInFlight = 0;
            bytesInFlight = 0;
            endRequeueWait();
            queue.drain().forEach(queued -> lossCallbacks.add(queued.onLost()));
        }
        entrance.stepDown();
        lossCallbacks.forEach(Runnable::run);
    }

    /**
     * Adds commands, all or none.
     *
     * @param onLost called, possibly more than once, when some of the added commands may be lost
     * @return false if this member does not lead or too much is waiting: none was added
     */
    public boolean submit(List<CommandEnvelope> commands, Runnable onLost) {
        boolean schedule;
        boolean isSmall;
        synchronized (this) {
            if (log == null) {
                return false;
            }
            log.expectWrite();
            if (!queue.hasCapacityFor(commands)) {
                return false;
            }
            ZnodeTree tree = entrance.state().tree();
            endRequeueWait();
            if (queue.isEmpty()
                    && commandsMax > 1
                    && commands.size() == 1
                    && requeues.isRequeue(commands.getFirst().command(), tree, commandsInFlight)) {
                beginRequeueWait();
            }
            for (CommandEnvelope command : commands) {
                requeues.record(command.command(), tree);
                queue.add(command, onLost);
            }
            schedule = needsSchedule();
            isSmall = isSmall();
        }
        if (schedule && !(isSmall && FollowUp.offer(this::pumpOnce))) {
            execute(this::pump);
        }
        return true;
    }

    /** Adds the commands of each session whose commands fit, and reports the others as lost. */
    public void submitEach(List<CommandEnvelope> commands, Runnable onLost) {
        if (submit(commands, onLost)) {
            return;
        }
        Map<SessionId, List<CommandEnvelope>> bySession = commands.stream()
                .collect(Collectors.groupingBy(CommandEnvelope::sessionId, LinkedHashMap::new, Collectors.toList()));
        bySession.values().forEach(ofSession -> submit(ofSession, onLost));
        onLost.run();
    }

    /**
     * Holds back a session's commands for a while. A running pause is not extended, so the session keeps making
     * progress.
     */
    public synchronized void pause(WritePause pause) {
        if (log != null && queue.pause(pause.sessionId())) {
            scheduler.schedule(() -> resume(pause.sessionId()), pause.durationMs());
        }
    }

    private void resume(SessionId session) {
        boolean schedule;
        synchronized (this) {
            endRequeueWait();
            queue.resume(session);
            schedule = needsSchedule();
        }
        if (schedule) {
            execute(this::pump);
        }
    }

    private boolean isSmall() {
        return inFlight == 0 && queue.size() <= 2 && queue.bytes() <= SMALL_ENTRY_BYTES;
    }

    private void beginRequeueWait() {
        RequeueWait begun = new RequeueWait();
        begun.timer = scheduler.schedule(begun, Requeues.WAIT_MS);
        requeueWait = begun;
    }

    private void endRequeueWait() {
        if (requeueWait != null) {
            requeueWait.timer.cancel();
            requeueWait = null;
        }
    }

    private boolean needsSchedule() {
        boolean schedule = !isScheduled && isDue();
        isScheduled |= schedule;
        return schedule;
    }

    private boolean isDue() {
        return !queue.isEmpty()
                && requeueWait == null
                && (inFlight < depth.get() || queue.size() >= Math.min(commandsInFlight, commandsMax))
                && inFlight < depth.get() + BATCHES_IN_FLIGHT_MAX
                && bytesInFlight < bytesInFlightMax
                && commandsInFlight < FULL_BATCHES_IN_FLIGHT_MAX * commandsMax;
    }

    private void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RejectedExecutionException stopped) {
            LOG.debug("event=batcher_stopped");
        }
    }

    private void pump() {
        do {
            proposeNext(false);
        } while (isStillDue());
    }

    /**
     * Whether another entry should be proposed now; if not, the calling thread gives up its role as the proposing
     * thread.
     */
    private synchronized boolean isStillDue() {
        isScheduled = isDue();
        return isScheduled;
    }

    /**
     * Proposes one small entry on the calling thread, which has other work. Further entries, or one that has grown
     * meanwhile, are left to the executor.
     */
    private void pumpOnce() {
        proposeNext(true);
        if (isStillDue()) {
            execute(this::pump);
        }
    }

    private void proposeNext(boolean onlyIfSmall) {
        ReplicatedLog target;
        Proposal proposal;
        synchronized (this) {
            target = log;
            if (target == null || !isDue() || (onlyIfSmall && !isSmall())) {
                return;
            }
            List<Queued> group = queue.take(
                    commandsMax, Math.min(GROUP_BYTES_MAX, Math.min(target.batchBytesMax(), bytesInFlightMax / 2)));
            proposal = new Proposal(group, stepDowns, ticker.nanos(), inFlight == 0);
            bytesInFlight += bytes(group);
            inFlight++;
            commandsInFlight += group.size();
        }
        propose(target, proposal);
    }

    private static long bytes(List<Queued> group) {
        long bytes = 0;
        for (Queued queued : group) {
            bytes += queued.bytes();
        }
        return bytes;
    }

    private void propose(ReplicatedLog target, Proposal proposal) {
        List<Queued> group = proposal.group();
        CommandEnvelope[] envelopes = new CommandEnvelope[group.size()];
        Arrays.setAll(envelopes, i -> group.get(i).envelope());
        Batch batch = new Batch(clock.nowMs(), List.of(envelopes));
        CompletableFuture<Void> _ =
                proposed(target, batch).whenComplete((done, failure) -> completed(proposal, failure));
    }

    /**
     * Converts an exception of the log to a rejection. Otherwise this batch would be in flight forever, and the others
     * would wait.
     */
    private CompletableFuture<Void> proposed(ReplicatedLog target, Batch batch) {
        try {
            return entrance.pass(batch, target::propose);
        } catch (RuntimeException bug) {
            LOG.error("event=batch_refused commands={}", batch.envelopes().size(), bug);
            return CompletableFuture.failedFuture(bug);
        }
    }

    /**
     * May be called by a thread that holds the log's own locks, so it only updates counters, and leaves the rest to the
     * executor.
     */
    private void completed(Proposal proposal, @Nullable Throwable failure) {
        List<Queued> group = proposal.group();
        boolean schedule;
        synchronized (this) {
            if (failure == null) {
                depth.record(proposal.startNanos(), ticker.nanos(), proposal.isAlone());
            }
            if (proposal.stepDownsBefore() == stepDowns) {
                inFlight--;
                commandsInFlight -= group.size();
                bytesInFlight -= bytes(group);
            }
            schedule = needsSchedule();
        }
        if (failure != null) {
            execute(() -> lost(group, failure));
        }
        if (schedule) {
            execute(this::pump);
        }
    }

    private static void lost(List<Queued> group, Throwable failure) {
        LOG.debug("event=batch_lost commands={} reason=\"{}\"", group.size(), failure.toString());
        Set<Runnable> lossCallbacks = new LinkedHashSet<>();
        group.forEach(queued -> lossCallbacks.add(queued.onLost()));
        lossCallbacks.forEach(Runnable::run);
    }

    /** Number of waiting commands. */
    public synchronized int queueSize() {
        return queue.size();
    }

    /** Number of entries in flight. */
    public synchronized int inFlight() {
        return inFlight;
    }
}
