package io.grove.server.pipeline.stream;

import io.grove.server.config.GroveConfig;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.pipeline.checks.RequestChecks;
import io.grove.server.pipeline.sessions.CoreParts;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboxBudget;
import io.grove.server.session.OutboxLimits;
import io.grove.server.session.ResponseEncoder;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionOutbox;
import io.grove.server.shares.Owner;
import io.grove.server.shares.Reserves;
import io.grove.server.state.AppliedObserver;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.tenant.Billing;
import io.grove.server.time.Ticker;
import io.grove.server.watch.Watch;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Creates the session streams and the watch streams of all endpoints, and ends them. Thread-safe. */
public final class ClientStreams {
    private static final int SPARE_FRAMES = 64;

    private final LocalState state;
    private final GroveConfig config;
    private final CoreParts parts;
    private final RequestChecks checks;
    private final OutboxBudget outboxes;
    private final WatchStreams watchStreams;

    /** Creates the streams' limits, and adds those that need a failover reserve to {@code reserves}. */
    public ClientStreams(CoreParts parts, RequestChecks checks, Reserves reserves) {
        this.state = parts.state();
        this.config = parts.config();
        this.parts = parts;
        this.checks = checks;
        Ticker ticker = parts.ports().ticker();
        outboxes = new OutboxBudget(
                config.get(Settings.OUTBOXES_BYTES_MAX), ticker, parts.ports().scheduler());
        WatchLimits limits = new WatchLimits(state, checks.tenants().throttle(), config, ticker);
        watchStreams = new WatchStreams(
                limits, parts.reads().gate(), parts.heartbeats().contact(), config);
        reserves.add(Reserves.WATCHES_BYTES, limits.memory());
        reserves.add(Reserves.WATCH_STREAMS, watchStreams.streams());
    }

    /** The memory that the outboxes of all streams share. */
    public OutboxBudget outboxes() {
        return outboxes;
    }

    /** The observer that ends streams when the policy changes. */
    public AppliedObserver revocations() {
        return new Revocations(state, parts.sessions().registry(), watchStreams::all);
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
        AdmissionController.Share share = checks.admission().share(owner, kind);
        return new SessionStream(
                state,
                parts.sessions(),
                parts.heartbeats(),
                checks.rules().of(kind),
                new SessionStream.Client(kind, caller, owner, outbox, share),
                new Handshake(state, parts.writes().internal(), parts.ports(), config.get(Settings.REQUEST_TIMEOUT)),
                new HeldRequests(state, checks.credentials(), parts.ports().scheduler(), config, share),
                (connection, lastWriteNumber, end) -> attach(connection, share, lastWriteNumber, end));
    }

    private StreamRequests attach(
            SessionConnection connection,
            AdmissionController.Share share,
            long lastWriteNumber,
            Consumer<Reply.Rejection> end) {
        StreamWatches watches = new StreamWatches(
                state,
                new StreamReplay(state, parts.reads().costly(), config, connection),
                watchStreams.watchLimits(),
                parts.sessions().failedRestores(),
                parts.ports().ticker(),
                config,
                connection);
        StreamTenant tenant = new StreamTenant(state, checks.tenants(), connection, share);
        StreamWrites ownWrites =
                new StreamWrites(state, parts.writes(), connection, share, watches, tenant, lastWriteNumber, end);
        StreamOrder order = new StreamOrder(state, parts.reads().gate(), config, connection, share, ownWrites.lane());
        ReadBackpressure backpressure =
                new ReadBackpressure(state, parts.ports().scheduler(), connection, ownWrites.lane(), share);
        StreamReads ownReads = new StreamReads(
                state, parts.reads(), parts.ports().scheduler(), connection, share, order, watches, backpressure);
        StreamIdentity identity =
                new StreamIdentity(state, checks.credentials(), checks.gate(), connection, ownWrites::endAfterWrites);
        StreamRestore restore = new StreamRestore(state, parts.ports().scheduler(), config, order, watches);
        return new StreamRequests(state, connection, order, ownWrites, ownReads, restore, identity, checks.reports());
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
        checks.reports().check(state.current(), caller, SessionId.NONE, request);
        Reply.Rejection rejection = checks.rules().checkPath(watch.path().value());
        state.locked(
                rejection == null ? () -> watchStreams.begin(stream, fromZxid, bill) : () -> stream.end(rejection));
        return stream;
    }

    /** The number of open watch streams, including those of waiting calls. */
    public long watchStreamCount() {
        return watchStreams.streams().used();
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
    public void endAll() {
        Reply.Rejection stopping =
                Reply.Rejection.of(RejectionReason.NO_LEADER, "this member is stopping: reconnect to another member");
        parts.sessions().registry().endAll(stopping);
        endWatchStreams(stopping);
    }

    /** Ends the watch streams of clients without a session. Guarded by the state lock. */
    public void endWatchStreams(Reply.Rejection rejection) {
        watchStreams.all().stream()
                .filter(stream -> !stream.outbox().isEnded())
                .forEach(stream -> stream.end(rejection));
    }
}
