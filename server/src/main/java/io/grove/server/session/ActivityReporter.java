package io.grove.server.session;

import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.tree.SessionId;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the leader, every tick, which sessions have sent data to this member, because heartbeats are not commands.
 * A heartbeat is acknowledged only after the leader's confirmation (LEASE_WITHIN_SESSION). A session is in every report
 * until one of those reports is confirmed; when its timeout allows no longer wait, its client is disconnected, so that
 * it can reach another member in time. A member without clients sends an empty report periodically, which proves its
 * contact.
 *
 * <p>Thread-safe. A thread of its own does all the work and takes no lock for long, because under high load the state
 * lock may be busy, and the reports would be late.
 */
public final class ActivityReporter {
    private static final Logger LOG = LoggerFactory.getLogger(ActivityReporter.class);

    private final SessionRegistry registry;
    private final Ports ports;
    private final ConfirmationTimes times;
    private final long probeTicks;
    private final Queue<Renewal> calls = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isHurried = new AtomicBoolean();

    /** Since when this member has been waiting for the current leader's next confirmation; null if it is not. */
    private volatile @Nullable Long unconfirmedSince;

    /** When the leader last changed; null if it has not. */
    private volatile @Nullable Long leaderChangedNanos;

    /** When this member last continued after a pause; null if it has had none. */
    private volatile @Nullable Long resumedNanos;

    /** When {@link #hurry} last sent a report; null if it has not. */
    private volatile @Nullable Long hurriedNanos;

    private volatile long lastTickNanos;

    // Used by the reporter's own thread only.
    private final Map<Renewal, ArrayDeque<Activity>> waiting = new LinkedHashMap<>();
    private final Set<SessionId> unsent = new LinkedHashSet<>();
    private long lastStamp;
    private long confirmedStamp;

    /** When the last new confirmation arrived; null before the first. */
    private @Nullable Long confirmedNanos;

    private long ticksSinceReport;

    /**
     * The collaborators of a reporter.
     *
     * @param sink takes the reports
     * @param thread the reporter's own thread
     * @param ticker the clock
     * @param own supplies the member's own sessions that the next report renews
     * @param contact receives the stamp of each confirmed report
     */
    public record Ports(
            ActivitySink sink, Scheduler thread, Ticker ticker, Supplier<List<SessionId>> own, LongConsumer contact) {}

    /**
     * A client's activity between the previous report and the report with this stamp.
     *
     * @param dueNanos when the wait for its confirmation begins to count
     */
    private record Activity(long stamp, int heartbeats, long dueNanos) {}

    /**
     * Reports the sessions in this registry.
     *
     * @param probeMs the longest time between two reports
     */
    public ActivityReporter(SessionRegistry registry, Ports ports, ConfirmationTimes times, long probeMs) {
        this.registry = registry;
        this.ports = ports;
        this.times = times;
        this.probeTicks = probeMs / times.tickMs();
        this.lastStamp = ports.ticker().nanos();
        this.confirmedStamp = lastStamp;
        this.lastTickNanos = lastStamp;
    }

    /** Sends a report if one is needed. Called by the reporter's own thread. */
    public void tick() {
        ticksSinceReport++;
        report(false);
    }

    /** Adds a unary heartbeat. Its report is urgent, because a client with one thread can do nothing meanwhile. */
    public void add(Renewal call) {
        calls.add(call);
        hurry();
    }

    /** A client has sent a heartbeat; sends an urgent report if its session timeout is short. */
    public void heartbeatOf(Renewal client) {
        if (times.isUrgent(client.timeoutMs())) {
            hurry();
        }
    }

    /** Sends an urgent report: at once, or shortly after the previous one. */
    public void hurry() {
        if (isHurried.compareAndSet(false, true)) {
            Long previous = hurriedNanos;
            ports.thread()
                    .schedule(
                            () -> {
                                hurriedNanos = ports.ticker().nanos();
                                isHurried.set(false);
                                report(true);
                            },
                            previous == null ? 0 : Math.max(0, ConfirmationTimes.URGENT_MS - ageMs(previous)));
        }
    }

    /** The leader has changed, or is unknown. Sends an urgent report immediately. */
    public void leaderChanged() {
        leaderChangedNanos = ports.ticker().nanos();
        unconfirmedSince = null;
        ports.thread()
                .schedule(
                        () -> {
                            unconfirmedSince = null;
                            confirmedStamp = lastStamp;
                            report(true);
                        },
                        0);
    }

    /**
     * Whether confirmations have stopped arriving. Those of a distant leader are late but keep coming, because a report
     * is sent every tick while one is unconfirmed.
     */
    public boolean isOverdue() {
        Long since = unconfirmedSince;
        return since != null && ageMs(since) > times.overdueMs();
    }

    /** Whether this member has only just learned of its leader, or continued after a pause. */
    public boolean isRecovering() {
        return !isRecent(lastTickNanos) || isRecent(resumedNanos) || isRecent(leaderChangedNanos);
    }

    private boolean isRecent(@Nullable Long nanos) {
        return nanos != null && ageMs(nanos) < times.overdueMs();
    }

    private long ageMs(long stamp) {
        return TimeUnit.NANOSECONDS.toMillis(ports.ticker().nanos() - stamp);
    }

    private void report(boolean isUrgent) {
        long nowNanos = ports.ticker().nanos();
        if (ageMs(lastTickNanos) > times.overdueMs()) {
            resumedNanos = nowNanos;
        }
        lastTickNanos = nowNanos;
        long stamp = nowNanos - lastStamp > 0 ? nowNanos : lastStamp + 1;
        registry.takeAlive(nowNanos, (client, previousNanos) -> note(client, stamp, previousNanos), unsent);
        for (Renewal call = calls.poll(); call != null; call = calls.poll()) {
            note(call, stamp, stamp);
        }
        disconnectUnconfirmed();
        boolean isProbeDue = ticksSinceReport >= probeTicks || unconfirmedSince != null;
        if (waiting.isEmpty() && unsent.isEmpty() && !isUrgent && !isProbeDue) {
            return;
        }
        Set<SessionId> alive = new LinkedHashSet<>(unsent);
        waiting.keySet().forEach(client -> alive.add(client.sessionId()));
        alive.addAll(ports.own().get());
        lastStamp = stamp;
        ticksSinceReport = 0;
        if (unconfirmedSince == null) {
            unconfirmedSince = stamp;
        }
        // Drop the unsent heartbeats once they are sent, or once confirmations are overdue: after a long outage they
        // would renew the sessions of clients that have died since.
        if (ports.sink().send(new ActivityReport(stamp, alive, isUrgent, null)) || isOverdue()) {
            unsent.clear();
        }
    }

    /**
     * A client that sends requests can wait as long as an idle one, whose next heartbeat would have come a third of the
     * timeout after its previous activity.
     */
    private void note(Renewal client, long stamp, long previousNanos) {
        int heartbeats = client.takeHeartbeats();
        long earlyNanos = previousNanos + TimeUnit.MILLISECONDS.toNanos(client.timeoutMs() / 3) - stamp;
        waiting.computeIfAbsent(client, _ -> new ArrayDeque<>(1))
                .addLast(new Activity(stamp, heartbeats, heartbeats > 0 ? stamp : stamp + Math.max(0, earlyNanos)));
    }

    private boolean isLate(long timeoutMs, ArrayDeque<Activity> unconfirmed, long silentMs) {
        long dueNanos = unconfirmed.getFirst().dueNanos();
        for (Activity activity : unconfirmed) {
            dueNanos = activity.dueNanos() - dueNanos < 0 ? activity.dueNanos() : dueNanos;
        }
        return times.isLate(timeoutMs, ageMs(dueNanos), silentMs)
                || times.isOutdated(timeoutMs, ageMs(unconfirmed.getLast().stamp()));
    }

    private void disconnectUnconfirmed() {
        // A member that was paused has had no chance to get a confirmation, and usually gets one at once.
        boolean hasJustResumed = isRecent(resumedNanos);
        long silentMs = confirmedNanos == null ? Long.MAX_VALUE : ageMs(confirmedNanos);
        int late = disconnectBeyondSyncLimit();
        for (Iterator<Map.Entry<Renewal, ArrayDeque<Activity>>> all =
                        waiting.entrySet().iterator();
                all.hasNext(); ) {
            Map.Entry<Renewal, ArrayDeque<Activity>> entry = all.next();
            Renewal client = entry.getKey();
            boolean isOver = client.isOver();
            if (isOver || (!hasJustResumed && isLate(client.timeoutMs(), entry.getValue(), silentMs))) {
                all.remove();
                client.abandon();
                unsent.add(client.sessionId());
                late += isOver ? 0 : 1;
            }
        }
        if (late > 0) {
            LOG.info("event=clients_sent_away count={} reason=\"no leader has confirmed their sessions\"", late);
        }
    }

    /** Disconnects the ZooKeeper clients of a member that is cut off, including idle ones. Returns their number. */
    private int disconnectBeyondSyncLimit() {
        if (confirmedNanos == null || !times.isBeyondSyncLimit(ageMs(confirmedNanos)) || isRecovering()) {
            return 0;
        }
        List<SessionConnection> late = registry.connections().stream()
                .filter(connection -> connection.kind().expectsSyncLimit() && !connection.isOver())
                .toList();
        late.forEach(SessionConnection::abandon);
        return late.size();
    }

    /** Handles the response to a report. */
    public void responseReceived(Confirmation response) {
        if (response instanceof Confirmation.Granted granted) {
            ports.thread().schedule(() -> confirmed(granted), 0);
        } else if (!isOverdue()) {
            // The receiver does not lead yet. A newly elected leader will be ready shortly, so resend the report.
            hurry();
        }
    }

    private void confirmed(Confirmation.Granted granted) {
        if (unconfirmedSince != null && granted.stamp() - confirmedStamp > 0) {
            confirmedStamp = granted.stamp();
            confirmedNanos = ports.ticker().nanos();
            unconfirmedSince = granted.stamp() == lastStamp ? null : confirmedNanos;
        }
        ports.contact().accept(granted.stamp());
        waiting.entrySet()
                .removeIf(entry -> !granted.rejected().contains(entry.getKey().sessionId())
                        && isAllConfirmed(entry.getKey(), entry.getValue(), granted.stamp()));
    }

    private static boolean isAllConfirmed(Renewal client, ArrayDeque<Activity> unconfirmed, long stamp) {
        while (!unconfirmed.isEmpty() && stamp - unconfirmed.getFirst().stamp() >= 0) {
            client.confirmed(unconfirmed.removeFirst().heartbeats());
        }
        return unconfirmed.isEmpty();
    }
}
