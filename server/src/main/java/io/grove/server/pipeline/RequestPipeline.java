package io.grove.server.pipeline;

import io.grove.command.CommandEnvelope;
import io.grove.server.collection.FairQueue;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.pipeline.checks.CorePorts;
import io.grove.server.pipeline.checks.Credentials;
import io.grove.server.pipeline.checks.GrantReports;
import io.grove.server.pipeline.checks.OperatorGate;
import io.grove.server.pipeline.checks.OtherMembers;
import io.grove.server.pipeline.checks.RequestChecks;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.pipeline.sessions.ConnectionReserve;
import io.grove.server.pipeline.sessions.CoreParts;
import io.grove.server.pipeline.stream.ClientStreams;
import io.grove.server.pipeline.unary.UnaryRequests;
import io.grove.server.session.SendBuffers;
import io.grove.server.shares.Reserves;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.TenantSessions;
import io.grove.server.tenant.Tenants;
import io.grove.server.tenant.Throttle;
import io.grove.server.write.WritePath;
import java.util.function.LongSupplier;

/**
 * Connects the two entry points of requests, streams and unary calls, with the checks that they share.
 *
 * <p><b>A write</b> is checked ({@link RequestRules}), admitted ({@link AdmissionController}), and added to its
 * session's order ({@code SessionLane}). From there it is sent to the leader ({@code Forwarder}): to the
 * {@code ProposalBatcher} of this member, or over the peer stream to another member's batcher. The batcher combines it
 * with others into a log entry. Every member applies the entry, and <em>this</em> member then responds to the client.
 * No reply of the log, of the leader or of a peer ever becomes a response: such replies only indicate that something
 * may be lost, and then all pending writes are resent. So a write may be proposed several times. It is applied once,
 * because its session numbers its writes and the state machine accepts each number once and in order (APPLIED_ONCE).
 *
 * <p><b>Requests without a session</b> use a session that belongs to the member: unary writes, and the opening,
 * attaching and closing of sessions are numbered writes of the member's {@code InternalSession}s. On every route, a
 * {@code ClientWrite} decides what is logged for a write, and what its response is.
 *
 * <p><b>A read</b> is served from the newest root (an immutable state) without any lock, if its session has no request
 * in flight and this member is fresh enough ({@code ReadGate}). After writes of its own session it waits in the
 * session's queue, its lane, and runs when the last of them is applied, on the root after that command
 * (READ_YOUR_WRITES, and nothing newer: SESSION_FIFO). A linearizable read waits for a read index round that began
 * after its arrival ({@code ReadRounds}), and delays later writes of its session, which it must not see. STALE reads
 * wait only for a backlog in their outbox, as all reads do ({@code ReadBackpressure}).
 *
 * <p><b>Without a leader</b> writes of streams stay in their lanes, which are limited, and are sent when there is a
 * leader; the streams stay open during elections. Unary writes get NO_LEADER after a time limit, if they were not
 * proposed. Reads that need a leader or a zxid are rejected after a time limit. STALE reads continue.
 *
 * <p><b>Overload.</b> All waiting requests are limited: for each stream, in total, and in every outbox. Requests beyond
 * a limit are rejected with OVERLOADED before any work is done for them. The capacity is shared
 * ({@link AdmissionController}), and writes are scheduled fairly, first among tenants and then among sessions
 * ({@link FairQueue}). Heartbeats need neither: they set a flag, which is reported with every tick.
 *
 * <p>Thread-safe; no method blocks. Steps that must be atomic with an apply run under the state lock, see
 * {@link io.grove.server.state.LocalState}.
 */
public final class RequestPipeline {
    private final CoreParts parts;
    private final RequestChecks checks;
    private final Reserves reserves = new Reserves();
    private final ClientStreams streams;
    private final UnaryRequests unary;

    RequestPipeline(CoreParts parts) {
        this.parts = parts;
        LocalState state = parts.state();
        GroveConfig config = parts.config();
        CorePorts ports = parts.ports();
        AdmissionController admission = new AdmissionController(
                config.get(Settings.REQUESTS_IN_FLIGHT_MAX), config.get(Settings.BYTES_IN_FLIGHT_MAX));
        Throttle throttle = new Throttle(state, ports.scheduler(), ports.ticker(), this::wasCharged);
        TenantSessions tenantSessions =
                new TenantSessions(state, parts.writes().internal(), throttle, config.get(Settings.SESSIONS_MAX));
        OtherMembers others = new OtherMembers(() -> state.current().featureLevel());
        checks = new RequestChecks(
                new RequestRules(config, ports.authenticator().extensions(), others),
                new Credentials(state, parts.reads().gate(), admission, config, ports),
                new OperatorGate(config.get(Settings.FIRST_ADMINISTRATOR)),
                new GrantReports(ports.ticker()),
                admission,
                new Tenants(throttle, tenantSessions));
        streams = new ClientStreams(parts, checks, reserves);
        unary = new UnaryRequests(parts, checks);
    }

    /** Until its internal session is open, a member is replaying writes that were charged when they were new. */
    private boolean wasCharged(CommandEnvelope write) {
        WritePath writes = parts.writes();
        return writes.internal().sessionId().isNone()
                || parts.sessions().registry().has(write.sessionId())
                || writes.isOwnSession(write.sessionId())
                || writes.numbered().isPending(write.sessionId(), write.writeNumber());
    }

    /** The entry point of session streams and watch streams. */
    public ClientStreams streams() {
        return streams;
    }

    /** The entry point of unary calls. */
    public UnaryRequests unary() {
        return unary;
    }

    RequestChecks checks() {
        return checks;
    }

    /** Sets the source of the largest request size that fits in the logs of all other members. */
    public void followRequestLimit(LongSupplier smallestOfOthers) {
        checks.rules().others().follow(smallestOfOthers);
    }

    /** Sets the source of the number of connections that this member can still accept. */
    public void followFreeConnections(LongSupplier free) {
        parts.sessions().slots().eviction().followFreeConnections(free);
    }

    /** Sets the reserve that decides whether a connection may open a session. */
    public void followConnectionReserve(ConnectionReserve reserve) {
        parts.sessions().follow(reserve);
    }

    /** Sets the buffers into which the endpoints drain the outboxes. */
    public void followSendBuffers(SendBuffers buffers) {
        streams.outboxes().follow(buffers);
    }

    /** The failover reserves of this member. */
    public Reserves reserves() {
        return reserves;
    }
}
