package io.grove.server.pipeline.stream;

import io.grove.server.pipeline.checks.GrantReports;
import io.grove.server.pipeline.checks.Proof;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.Consistency;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.write.ClientWrite;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches each request of one attached stream to its writes, reads or watches. Called by the stream's thread,
 * without the state lock; the steps that run later from the session's queue hold that lock.
 *
 * <p>A request for which there is no capacity is rejected. If the client does not repeat requests, the request is left
 * unaccepted instead: the caller resubmits it later, and reads nothing more from the client meanwhile.
 */
final class StreamRequests {
    private static final ReadOptions ANY_STATE = new ReadOptions(Consistency.STALE, 0);

    private final LocalState state;
    private final SessionConnection connection;
    private final StreamOrder order;
    private final StreamWrites writes;
    private final StreamReads reads;
    private final StreamWatches watches;
    private final StreamRestore restore;
    private final StreamIdentity identity;
    private final StreamTenant tenant;
    private final GrantReports reports;

    /** Guarded by the state lock. */
    private boolean isCloseRequested;

    /** Whether the session was reattached, and its client has so far only resumed its watches. */
    private boolean isResuming;

    /**
     * A write that found no capacity. It is resubmitted repeatedly, but its cost for the tenants' rate limits is
     * computed only once.
     */
    private @Nullable BilledWrite unaccepted;

    private record BilledWrite(CheckedRequest request, ClientWrite write, Bill bill) {}

    StreamRequests(
            LocalState state,
            SessionConnection connection,
            StreamOrder order,
            StreamWrites writes,
            StreamReads reads,
            StreamRestore restore,
            StreamIdentity identity,
            GrantReports reports) {
        this.tenant = writes.tenant();
        this.identity = identity;
        this.reports = reports;
        this.state = state;
        this.connection = connection;
        this.order = order;
        this.writes = writes;
        this.reads = reads;
        this.watches = restore.watches();
        this.restore = restore;
        this.isResuming = connection.attachEpoch() > 1;
    }

    SessionConnection connection() {
        return connection;
    }

    /** Accepts a request; returns null, or why it was not accepted; see {@link SessionStream#submit}. */
    Reply.@Nullable Rejection submit(long xid, long writeNumber, CheckedRequest checked) {
        if (connection.outbox().isEnded()) {
            // The stream has ended; the client resends pending requests after it reattaches.
            return null;
        }
        Request request = checked.request();
        restore.arrived(request);
        Reply.Rejection unknown = identity.rejectionOfRequests();
        if (unknown != null && (identity.awaitsToken() || !(request instanceof Request.WhoAmI))) {
            state.locked(() -> writes.endAfterWrites(unknown));
            return null;
        }
        Reply.Rejection rejection = checked.rejection();
        if (rejection == null) {
            reports.check(state.current(), connection.caller(), connection.sessionId(), request);
        }
        if (rejection == null && request instanceof Request.Write write) {
            rejection = identity.rejectionOfWrite(write);
        }
        boolean isWrite = writeNumber != 0 || request instanceof Request.Write;
        isResuming &= request instanceof Request.AddWatch add
                ? add.fromZxid().isPresent()
                : request.target().isEmpty() && !isWrite;
        if (isWrite) {
            return submitWrite(xid, writeNumber, checked, rejection);
        }
        Bill bill = isResuming && request instanceof Request.AddWatch add
                ? tenant.billOfResumed(add.watch())
                : tenant.bill(request);
        Reply.Rejection joinRejection = rejection == null ? tenant.join(request, bill) : null;
        if (joinRejection != null && !connection.kind().repeatsRequests()) {
            return joinRejection;
        }
        return submitOther(xid, checked, bill, joinRejection == null ? rejection : joinRejection);
    }

    @SuppressWarnings("ReferenceEquality")
    private Reply.@Nullable Rejection submitWrite(
            long xid, long writeNumber, CheckedRequest checked, Reply.@Nullable Rejection rejection) {
        BilledWrite billed = unaccepted != null && unaccepted.request() == checked
                ? unaccepted
                : billed(writeNumber, checked, rejection);
        ClientWrite write = billed.write();
        Reply.Rejection joinRejection = write.isRejected() ? null : tenant.join(checked.request(), billed.bill());
        if (joinRejection != null) {
            if (!connection.kind().repeatsRequests()) {
                return joinRejection;
            }
            write.reject(joinRejection);
        }
        Reply.Rejection noCapacity = state.computeLocked(() -> {
            Reply.Rejection overload =
                    writes.write(xid, writeNumber, write, checked, billed.bill(), order, reads.backpressure());
            if (overload == null) {
                reads.backpressure().written(checked.weight());
            }
            return overload;
        });
        unaccepted = noCapacity == null ? null : billed;
        return noCapacity;
    }

    private BilledWrite billed(long writeNumber, CheckedRequest checked, Reply.@Nullable Rejection rejection) {
        ClientWrite write = writes.writeOf(checked.request());
        if (rejection != null) {
            write.reject(rejection);
        } else if (!(checked.request() instanceof Request.Write)) {
            write.reject(Reply.Rejection.badArguments("only writes have a write_number"));
        }
        Request charged = write.isRejected() ? new Request.Write(write.logged(), null) : checked.request();
        return new BilledWrite(checked, write, tenant.unlessApplied(writeNumber, tenant.bill(charged)));
    }

    private Reply.@Nullable Rejection submitOther(
            long xid, CheckedRequest checked, Bill bill, Reply.@Nullable Rejection rejection) {
        Request request = checked.request();
        if (rejection != null) {
            return state.computeLocked(() -> reject(xid, rejection));
        }
        if (request instanceof Request.Read read
                && tenant.servedImmediately(bill, () -> reads.servedLockFree(xid, read))) {
            return null;
        }
        return state.computeLocked(() -> admit(xid, request, checked.weight(), bill));
    }

    private Reply.@Nullable Rejection reject(long xid, Reply.Rejection rejection) {
        if (connection.kind().needsResponsesInOrder()) {
            Request malformed = new Request.Malformed(rejection);
            return admit(xid, malformed, RequestWeight.of(malformed), Bill.NONE);
        }
        connection.reply(xid, rejection);
        return null;
    }

    private Reply.@Nullable Rejection admit(long xid, Request request, long bytes, Bill bill) {
        if (connection.isReleased()) {
            return null;
        }
        Reply.Rejection overload = watches.delayOf(request);
        overload = overload == null ? order.admit(request, bytes) : overload;
        if (overload == null) {
            dispatch(new StreamOrder.Admitted(xid, bytes, tenant.pass(bill)), request);
        } else if (connection.kind().repeatsRequests()) {
            connection.reply(xid, overload);
            return null;
        }
        return overload;
    }

    private void dispatch(StreamOrder.Admitted admitted, Request request) {
        switch (request) {
            case Request.Read read -> reads.read(admitted, read);
            case Request.Sync _ ->
                order.respond(
                        admitted, ReadOptions.LINEARIZABLE, root -> ServerResponse.at(root.zxid(), new Reply.Synced()));
            case Request.AddWatch add -> {
                // A denial is final, so it must not rest on the policy of a member without contact.
                boolean isDenied = add.watch().denial(state.current().accessOf(connection.caller())) != null;
                ReadOptions options = new ReadOptions(
                        isDenied ? Consistency.SESSION : Consistency.STALE,
                        add.fromZxid().orElse(0));
                boolean isResumed = isResuming;
                order.respond(admitted, options, root -> watches.add(root, add, isResumed));
            }
            case Request.RearmWatches rearm -> restore.add(admitted, rearm);
            case Request.Elsewhere elsewhere ->
                order.await(admitted.xid(), admitted.bytes(), elsewhere.start().apply(connection.caller()));
            case Request.FindWatch find -> order.respond(admitted, ANY_STATE, root -> watches.find(root, find));
            case Request.RemoveWatch remove -> order.respond(admitted, ANY_STATE, root -> watches.remove(root, remove));
            case Request.WhoAmI _ ->
                respondWithoutState(
                        admitted, new Reply.CallerKnown(connection.caller().identities()));
            case Request.Malformed malformed -> respondWithoutState(admitted, malformed.rejection());
            case Request.Write _, Request.Authenticate _, Request.Identified _ ->
                throw new IllegalStateException("writes and credentials take other paths: " + request.getClass());
        }
    }

    private void respondWithoutState(StreamOrder.Admitted admitted, Reply reply) {
        if (connection.kind().needsResponsesInOrder()) {
            order.respond(admitted, ANY_STATE, root -> ServerResponse.at(root.zxid(), reply));
        } else {
            order.respondNow(admitted.xid(), admitted.bytes(), reply);
        }
    }

    /** See {@link StreamIdentity#authenticated}. Guarded by the state lock. */
    void authenticated(long xid, Proof proof, boolean isToken) {
        if (!connection.isReleased()) {
            identity.authenticated(xid, proof, isToken);
        }
    }

    StreamRestore restore() {
        return restore;
    }

    StreamIdentity identity() {
        return identity;
    }

    void hold() {
        writes.lane().hold();
    }

    void flush() {
        if (writes.lane().stopHolding()) {
            state.locked(writes.lane()::flush);
        }
    }

    void acknowledged(long writeNumber) {
        writes.lane().acknowledged(writeNumber);
    }

    /** Closes the session once, after all earlier requests. */
    void close(Runnable closing) {
        state.locked(() -> {
            // An ended stream must not close its session, which may be attached elsewhere.
            if (!connection.isReleased() && !isCloseRequested) {
                isCloseRequested = true;
                writes.lane().read(state.current(), root -> closing.run(), null);
            }
        });
    }

    /**
     * Whether the session is to be closed and will not be resumed: then earlier requests are completed, and the stream
     * ends with the session. Guarded by the state lock.
     */
    boolean isClosingByMember() {
        return isCloseRequested && !connection.kind().repeatsRequests();
    }

    /** Releases the stream's resources, and discards waiting requests. Guarded by the state lock. */
    void release() {
        connection.released();
        identity.release();
        tenant.release();
        writes.release();
    }
}
