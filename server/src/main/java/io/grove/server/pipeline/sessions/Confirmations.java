package io.grove.server.pipeline.sessions;

import io.grove.replication.ReplicatedLog;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.leader.SessionExpirer;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.read.ContactMonitor;
import io.grove.server.session.ActivityReport;
import io.grove.server.session.ActivityReporter;
import io.grove.server.session.Confirmation;
import io.grove.server.session.ConfirmationTimes;
import io.grove.server.session.SessionRegistry;
import io.grove.server.write.Forwarder;
import io.grove.server.write.WritePath;
import io.grove.tree.SessionId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends activity reports to the leader and receives their confirmations (LEASE_WITHIN_SESSION). The leader first renews
 * the sessions, and then has a majority confirm its leadership, in which the report counts for its sender. It does not
 * expire the sessions within their timeout; and any later leader was elected after the report was made, and gives every
 * session its full timeout. None of this is written to the log.
 *
 * <p>Thread-safe; never takes the state lock.
 */
public final class Confirmations {
    private final Forwarder forwarder;
    private final SessionExpirer expirer;
    private final ConfirmationTimes times;
    private final ActivityReporter reporter;
    private volatile @Nullable ReplicatedLog log;

    public Confirmations(
            SessionRegistry registry,
            WritePath writes,
            SessionExpirer expirer,
            ContactMonitor contact,
            GroveConfig config,
            CorePorts ports) {
        this.forwarder = writes.forwarder();
        this.expirer = expirer;
        this.times = new ConfirmationTimes(config.get(Settings.TICK));
        // Report this member's internal sessions only while it has contact with a leader. Without contact it
        // loses its clients, so the leader must see it as failed.
        Supplier<List<SessionId>> own = () -> contact.isInContact() ? writes.ownSessions() : List.of();
        long probeMs = Math.min(WritePath.internalTimeoutMs(config), config.get(Settings.STALENESS_MAX))
                / ContactMonitor.PROBES;
        this.reporter = new ActivityReporter(
                registry,
                new ActivityReporter.Ports(
                        this::send, ports.heartbeatScheduler(), ports.ticker(), own, contact::confirmed),
                times,
                Math.min(probeMs, SessionExpirer.MEMBER_SILENCE_MS / 2));
    }

    public ActivityReporter reporter() {
        return reporter;
    }

    public void start(ReplicatedLog startedLog) {
        log = startedLog;
    }

    private boolean send(ActivityReport report) {
        if (forwarder.leadership().isReadyHere()) {
            received(report, reporter::responseReceived);
            return true;
        }
        ReplicatedLog started = log;
        return forwarder.sendReport(started == null ? report : report.with(started.witness()));
    }

    /** On the leader: handles a report from any member, including this one. */
    public void received(ActivityReport report, Consumer<Confirmation> response) {
        ReplicatedLog started = log;
        SessionExpirer.Renewed renewed = expirer.touched(report.alive()).orElse(null);
        if (started == null || renewed == null) {
            response.accept(new Confirmation.NotLeading());
            return;
        }
        Confirmation granted = new Confirmation.Granted(report.stamp(), renewed.rejected());
        started.confirmLeadership(
                renewed.term(), report.termAck(), times.spacingMs(report), () -> response.accept(granted));
    }
}
