package io.grove.server.pipeline;

import io.grove.access.Duty;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.FeatureLevel;
import io.grove.server.collection.FairQueue;
import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.read.ReadPath;
import io.grove.server.request.ClientKind;
import io.grove.server.request.Credential;
import io.grove.server.request.Departure;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Operation;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.OutboxBudget;
import io.grove.server.session.OutboxLimits;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.session.SecretHash;
import io.grove.server.session.SendBuffers;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionOutbox;
import io.grove.server.shares.Owner;
import io.grove.server.shares.Reserves;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.tenant.TenantSessions;
import io.grove.server.tenant.Tenants;
import io.grove.server.tenant.Throttle;
import io.grove.server.watch.Watch;
import io.grove.server.write.WritePath;
import io.grove.session.Session;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The single entry point of all requests, from every client endpoint.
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
 * attaching and closing of sessions are numbered writes of the member's {@code InternalSession}s. So there is one
 * mechanism, not two.
 *
 * <p><b>A read</b> is served from the newest root (an immutable state) without any lock, if its session has no request
 * in flight and this member is fresh enough ({@code ReadGate}). After writes of its own session it waits in the
 * session's queue, its lane, and runs when the last of them is applied, on the root after that command
 * (READ_YOUR_WRITES, and nothing newer: SESSION_FIFO). A linearizable read waits for a read index round that began
 * after its arrival ({@code ReadRounds}), and delays later writes of its session, which it must not see. STALE reads
 * wait only for a backlog in their outbox, as all reads do ({@link ReadBackpressure}).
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
    /** Largest number of operations in a commit. */
    public static final int COMMIT_OPERATIONS_MAX = 10_000;

    /** Largest number of znodes that one command deletes. */
    public static final int DELETE_TREE_MAX = 10_000;

    /** Size of a log entry without its request: mainly the caller, with the largest possible number of identities. */
    public static final int ENVELOPE_BYTES_MAX = 128 << 10;

    private static final int SPARE_FRAMES = 64;

    private final LocalState state;
    private final WritePath writes;
    private final ReadPath reads;
    private final ClientSessions sessions;
    private final Heartbeats heartbeats;
    private final GroveConfig config;
    private final CorePorts ports;
    private final RequestRules rules;
    private final Credentials credentials;
    private final OperatorGate gate;
    private final GrantReports reports;
    private final AdmissionController admission;
    private final OutboxBudget outboxes;
    private final UnaryCalls unaryCalls;
    private final TenantCalls tenantCalls;
    private final WatchStreams watchStreams;
    private final Tenants tenants;
    private final Reserves reserves = new Reserves();

    RequestPipeline(
            LocalState state,
            WritePath writes,
            ReadPath reads,
            ClientSessions sessions,
            Heartbeats heartbeats,
            GroveConfig config,
            CorePorts ports) {
        this.state = state;
        this.writes = writes;
        this.reads = reads;
        this.sessions = sessions;
        this.heartbeats = heartbeats;
        this.config = config;
        this.ports = ports;
        rules = new RequestRules(
                config,
                ports.authenticator().extensions(),
                new OtherMembers(() -> state.current().featureLevel()));
        gate = new OperatorGate(config.get(Settings.FIRST_ADMINISTRATOR));
        reports = new GrantReports(ports.ticker());
        admission = new AdmissionController(
                config.get(Settings.REQUESTS_IN_FLIGHT_MAX), config.get(Settings.BYTES_IN_FLIGHT_MAX));
        credentials = new Credentials(state, reads.gate(), admission, config, ports);
        outboxes = new OutboxBudget(config.get(Settings.OUTBOXES_BYTES_MAX), ports.ticker(), ports.scheduler());
        Throttle throttle = new Throttle(state, ports.scheduler(), ports.ticker(), this::wasCharged);
        tenants = new Tenants(
                throttle, new TenantSessions(state, writes.internal(), throttle, config.get(Settings.SESSIONS_MAX)));
        watchStreams = new WatchStreams(
                new WatchLimits(state, throttle, config, ports.ticker()), reads.gate(), heartbeats.contact(), config);
        reserves.add(Reserves.WATCHES_BYTES, watchStreams.watchLimits().memory());
        reserves.add(Reserves.WATCH_STREAMS, watchStreams.streams());
        UnarySteps steps = new UnarySteps(state, admission, reads.gate(), throttle, ports.scheduler());
        unaryCalls = new UnaryCalls(state, steps, writes, reads, sessions, heartbeats, gate);
        tenantCalls = new TenantCalls(state, tenants, steps, unaryCalls);
    }

    /** Until its internal session is open, a member is replaying writes that were charged when they were new. */
    private boolean wasCharged(CommandEnvelope write) {
        return writes.internal().sessionId().isNone()
                || sessions.registry().has(write.sessionId())
                || writes.isOwnSession(write.sessionId())
                || writes.numbered().isPending(write.sessionId(), write.writeNumber());
    }

    /** Sets the source of the largest request size that fits in the logs of all other members. */
    public void followRequestLimit(LongSupplier smallestOfOthers) {
        rules.others().follow(smallestOfOthers);
    }

    /** Sets the source of the number of connections that this member can still accept. */
    public void followFreeConnections(LongSupplier free) {
        sessions.slots().eviction().followFreeConnections(free);
    }

    /** Sets the reserve that decides whether a connection may open a session. */
    public void followConnectionReserve(ConnectionReserve reserve) {
        sessions.follow(reserve);
    }

    /** Sets the buffers into which the endpoints drain the outboxes. */
    public void followSendBuffers(SendBuffers buffers) {
        outboxes.follow(buffers);
    }

    /** The failover reserves of this member. */
    public Reserves reserves() {
        return reserves;
    }

    Credentials credentials() {
        return credentials;
    }

    GrantReports reports() {
        return reports;
    }

    /** The observer that ends streams when the policy changes. */
    Revocations revocations() {
        return new Revocations(state, sessions.registry(), watchStreams::all);
    }

    Throttle throttle() {
        return tenants.throttle();
    }

    AdmissionController admission() {
        return admission;
    }

    OutboxBudget outboxes() {
        return outboxes;
    }

    /**
     * A new session stream, which is not open or attached yet.
     *
     * @param caller the known identities of the client
     * @param executor runs {@code drain}; must not run it within {@code execute}
     * @param drain sends the frames in the stream's outbox, see {@link SessionOutbox}
     * @param encoder encodes the responses to costly reads
     */
    public SessionStream connect(Caller caller, Executor executor, Runnable drain, ResponseEncoder encoder) {
        return connect(caller, ClientKind.GROVE, executor, drain, encoder);
    }

    /** Like {@link #connect}, for a ZooKeeper client; see {@link ClientKind}. */
    public SessionStream connectUnnumbered(Caller caller, Executor executor, Runnable drain, ResponseEncoder encoder) {
        return connect(caller, ClientKind.ZOOKEEPER, executor, drain, encoder);
    }

    private SessionStream connect(
            Caller caller, ClientKind kind, Executor executor, Runnable drain, ResponseEncoder encoder) {
        Owner owner = Owner.of(caller, new Object());
        SessionOutbox outbox = new SessionOutbox(outboxLimits(kind), outboxes, executor, drain, encoder);
        AdmissionController.Share share = admission.share(owner, kind);
        return new SessionStream(
                state,
                sessions,
                heartbeats,
                rules.of(kind),
                new SessionStream.Client(kind, caller, owner, outbox, share),
                new Handshake(state, writes.internal(), ports, config.get(Settings.REQUEST_TIMEOUT)),
                new HeldRequests(state, credentials, ports.scheduler(), config, share),
                (connection, lastWriteNumber, end) -> attach(connection, share, lastWriteNumber, end));
    }

    private StreamRequests attach(
            SessionConnection connection,
            AdmissionController.Share share,
            long lastWriteNumber,
            Consumer<Reply.Rejection> end) {
        StreamWatches watches = new StreamWatches(
                state,
                new StreamReplay(state, reads.costly(), config, connection),
                watchStreams.watchLimits(),
                sessions.failedRestores(),
                ports.ticker(),
                config,
                connection);
        StreamTenant tenant = new StreamTenant(state, tenants, connection, share);
        StreamWrites ownWrites =
                new StreamWrites(state, writes, connection, share, watches, tenant, lastWriteNumber, end);
        StreamOrder order = new StreamOrder(state, reads.gate(), config, connection, share, ownWrites.lane());
        ReadBackpressure backpressure =
                new ReadBackpressure(state, ports.scheduler(), connection, ownWrites.lane(), share);
        StreamReads ownReads =
                new StreamReads(state, reads, ports.scheduler(), connection, share, order, watches, backpressure);
        StreamIdentity identity = new StreamIdentity(state, credentials, gate, connection, ownWrites::endAfterWrites);
        StreamRestore restore = new StreamRestore(state, ports.scheduler(), config, order, watches);
        return new StreamRequests(state, connection, order, ownWrites, ownReads, restore, identity, reports);
    }

    /**
     * Submits a unary request. The future never completes exceptionally, even for a rejection. It may complete under
     * the state lock, so callbacks must only hand off the response.
     *
     * @param caller the known identities of the client
     * @param connection identifies the client's connection, see {@link Owner}
     * @param departure ends a wait for a rate limit
     * @param timeoutMs how long the client waits
     */
    public CompletableFuture<ServerResponse> submitUnary(
            Request request, Caller caller, Object connection, Departure departure, long timeoutMs) {
        SessionId session = verifiedSession(request.owner());
        reports.check(state.current(), caller, session, request);
        Reply.Rejection rejection = rules.checkUnary(request);
        if (rejection != null
                && request instanceof Request.Write
                && state.current().featureLevel() < FeatureLevel.KNOWN) {
            rejection = heartbeats.contact().ifCurrent(rejection); // A stale member's feature level may be too low.
        }
        return rejection == null
                ? tenantCalls.submit(request, session, new UnaryClient(caller, connection, departure), timeoutMs)
                : CompletableFuture.completedFuture(
                        ServerResponse.at(state.current().zxid(), rejection));
    }

    /** Submits a unary request that is not attributed to a specific connection of its caller. */
    public CompletableFuture<ServerResponse> submitUnary(Request request, Caller caller, long timeoutMs) {
        return submitUnary(request, caller, Owner.ANY_CONNECTION, Departure.NEVER, timeoutMs);
    }

    /** The session that a unary call names; none if this member does not know it yet, or the secret is wrong. */
    public SessionId verifiedSession(@Nullable Credential named) {
        if (named == null) {
            return SessionId.NONE;
        }
        Session session = state.current().sessions().find(named.sessionId());
        return session != null && SecretHash.matches(session.secretHash(), named.secret())
                ? session.id()
                : SessionId.NONE;
    }

    /**
     * Waits until this member has the newest policy and ACLs; responds with {@link Reply.Synced}. Completes like
     * {@link #submitUnary}. A membership change is not a state machine command, so the member that receives it checks
     * the caller's duty.
     */
    public CompletableFuture<ServerResponse> awaitNewestPolicy(Caller caller, long timeoutMs) {
        return submitUnary(new Request.Sync(), caller, timeoutMs);
    }

    /**
     * Writes a barrier (a no-op command), so that an idle ensemble's state has the current time. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> markTime(long timeoutMs) {
        return unaryCalls.markTime(timeoutMs);
    }

    /**
     * Opens a session without a stream; responds with {@link Reply.SessionOpened}. Completes like {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> openSession(OpenSessionParams params, Caller caller, long timeoutMs) {
        return unaryCalls.openSession(params, new UnaryClient(caller), timeoutMs);
    }

    /**
     * Kills any client session, for an administrator; responds with {@link Reply.SessionClosed}. Completes like
     * {@link #submitUnary}.
     *
     * @param isNow whether to close the session even if its client may have a lease; otherwise it is then only revoked
     */
    public CompletableFuture<ServerResponse> killSession(
            SessionId sessionId, boolean isNow, Caller caller, long timeoutMs) {
        reports.checkDuty(state.current(), caller, SessionId.NONE, Duty.SESSIONS, Operation.KILL_SESSION);
        return unaryCalls.killSession(sessionId, isNow, new UnaryClient(caller), timeoutMs);
    }

    /**
     * Raises the feature level, for an administrator; responds with {@link Reply.Synced}. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> raiseFeatureLevel(int level, Caller caller, long timeoutMs) {
        reports.checkDuty(state.current(), caller, SessionId.NONE, Duty.MEMBERS, Operation.FINISH_UPGRADE);
        return unaryCalls.raiseFeatureLevel(level, new UnaryClient(caller), timeoutMs);
    }

    /** Changes the access policy; responds with {@link Reply.Written}. Completes like {@link #submitUnary}. */
    public CompletableFuture<ServerResponse> changeAccess(Command.ChangeAccess change, Caller caller, long timeoutMs) {
        Reply.Rejection rejection = credentials.rejectionOfLockout(caller, change.edits());
        rejection = rejection == null
                ? tenantCalls.rejectionOfPolicyChange(caller, change.edits())
                : heartbeats.contact().ifCurrent(rejection);
        return rejection == null
                ? atFeatureLevel(change, "the access policy", caller, timeoutMs)
                : CompletableFuture.completedFuture(
                        ServerResponse.at(state.current().zxid(), rejection));
    }

    /**
     * Applies a step of a migration from ZooKeeper or of a tenant's move; responds with {@link Reply.Written}.
     * Completes like {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> move(Command step, Caller caller, long timeoutMs) {
        return atFeatureLevel(step, "a move", caller, timeoutMs);
    }

    private CompletableFuture<ServerResponse> atFeatureLevel(
            Command change, String what, Caller caller, long timeoutMs) {
        Reply.Rejection rejection = rules.checkSize(change);
        return rejection == null
                ? unaryCalls.atFeatureLevel(change, what, new UnaryClient(caller), timeoutMs)
                : CompletableFuture.completedFuture(
                        ServerResponse.at(state.current().zxid(), rejection));
    }

    /**
     * Processes a heartbeat; responds with {@link Reply.KeptAlive} once a leader has confirmed it. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> keepAlive(Credential credential, long timeoutMs) {
        return unaryCalls.keepAlive(credential, timeoutMs);
    }

    /**
     * Closes a session without a stream; responds with {@link Reply.SessionClosed}. Completes like
     * {@link #submitUnary}.
     */
    public CompletableFuture<ServerResponse> closeSession(Credential credential, Caller caller, long timeoutMs) {
        return unaryCalls.closeSession(credential, new UnaryClient(caller), timeoutMs);
    }

    /**
     * A stream of the events of one watch.
     *
     * @param fromZxid when present, the events after this zxid are delivered first
     * @param caller the known identities of the client
     * @param executor runs {@code drain}; must not run it within {@code execute}
     * @param drain sends the frames in the stream's outbox, see {@link SessionOutbox}
     */
    public WatchStream watch(Watch watch, OptionalLong fromZxid, Caller caller, Executor executor, Runnable drain) {
        return watch(watch, fromZxid, caller, executor, drain, UnaryOperator.identity());
    }

    /** Like {@link #watch}, for a call that was already charged to its tenant's rate limit. */
    public WatchStream watchWithoutCharge(
            Watch watch, OptionalLong fromZxid, Caller caller, Executor executor, Runnable drain) {
        return watch(watch, fromZxid, caller, executor, drain, Bill::waived);
    }

    private WatchStream watch(
            Watch watch,
            OptionalLong fromZxid,
            Caller caller,
            Executor executor,
            Runnable drain,
            UnaryOperator<Bill> charged) {
        Request.AddWatch request = new Request.AddWatch(watch, fromZxid);
        Bill bill = charged.apply(Billing.of(state.current(), caller, "", request));
        Owner owner = Owner.of(caller, new Object()).in(bill.tenant());
        SessionOutbox outbox = new SessionOutbox(outboxLimits(), outboxes, executor, drain);
        outbox.moveTo(bill.tenant());
        WatchStream stream = new WatchStream(state, outbox, watch, caller, owner, watchStreams::closed);
        reports.check(state.current(), caller, SessionId.NONE, request);
        Reply.Rejection rejection = rules.checkPath(watch.path().value());
        state.locked(
                rejection == null ? () -> watchStreams.begin(stream, fromZxid, bill) : () -> stream.end(rejection));
        return stream;
    }

    /** The number of open watch streams, including those of waiting calls. */
    public long watchStreamCount() {
        return watchStreams.streams().used();
    }

    /** The tenant that a request without a session is charged to; empty if there is none. */
    public String tenantOf(Request request, Caller caller) {
        return Billing.of(state.current(), caller, "", request).tenant();
    }

    /**
     * The outbox limits for a kind of client. A reattaching client sends all its watches and requests together. All
     * responses must fit, or the stream would end with OVERLOADED, the client would reattach, and so on forever.
     *
     * <p>For a client that cannot read in pages, the longest response may use half of the budget for all outboxes.
     */
    private OutboxLimits outboxLimits(ClientKind kind) {
        OutboxLimits own = kind.readsPages()
                ? outboxLimits()
                : new OutboxLimits(outboxLimits().framesMax(), config.get(Settings.OUTBOXES_BYTES_MAX) / 2);
        return own.withFramesAtLeast(
                2 * config.get(Settings.WATCHES_MAX) + 4 * config.get(Settings.WRITES_IN_FLIGHT_MAX) + SPARE_FRAMES);
    }

    private OutboxLimits outboxLimits() {
        int bytesMax = config.get(Settings.OUTBOX_BYTES_MAX);
        return new OutboxLimits(bytesMax / config.get(Settings.FRAME_BYTES_MEAN), bytesMax);
    }

    /** Ends all streams, because the member stops; the clients connect to others. Guarded by the state lock. */
    void endAll() {
        Reply.Rejection stopping =
                Reply.Rejection.of(RejectionReason.NO_LEADER, "this member is stopping: reconnect to another member");
        sessions.registry().endAll(stopping);
        endWatchStreams(stopping);
    }

    /** Ends the watch streams of clients without a session. Guarded by the state lock. */
    void endWatchStreams(Reply.Rejection rejection) {
        watchStreams.all().stream()
                .filter(stream -> !stream.outbox().isEnded())
                .forEach(stream -> stream.end(rejection));
    }
}
