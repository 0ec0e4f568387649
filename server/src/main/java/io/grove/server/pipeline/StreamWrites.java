package io.grove.server.pipeline;

import io.grove.command.Command;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.Denials;
import io.grove.machine.StandIn;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.write.SessionLane;
import io.grove.server.write.WritePath;
import io.grove.tree.Caller;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one attached stream: each gets a position in the session's queue (its lane), and its response goes to
 * the outbox. Guarded by the state lock.
 *
 * <p><b>Write numbers of rejected writes.</b> A write that is rejected here (too large, malformed, beyond its tenant's
 * limit) already has a number, and later writes continue from that number. So it keeps its position: a barrier (a no-op
 * command) is sent under its number, and the rejection is returned when that barrier is applied. Only a write whose
 * number is out of sequence is rejected without a log entry, because it has no position. When there is no capacity for
 * a write, the whole stream ends with OVERLOADED: the client reattaches and resends all pending requests, so that
 * nothing is skipped.
 */
final class StreamWrites {
    /** The no-op command that is logged instead of a rejected write. */
    static final Request.Write REJECTED = new Request.Write(new Command.Barrier(), null);

    private final LocalState state;
    private final WritePath path;
    private final SessionConnection connection;
    private final AdmissionController.Share share;
    private final StreamWatches watches;
    private final StreamTenant tenant;
    private final long lastWriteNumber;
    private final Consumer<Reply.Rejection> end;
    private final SessionLane lane;
    /** The write number expected next; 0 before this stream's first write, which may be a resent one. */
    private long nextWriteNumber;

    /**
     * Creates the request queue of a stream that was just attached.
     *
     * @param lastWriteNumber number of the last applied write of the session
     * @param end ends the stream
     */
    StreamWrites(
            LocalState state,
            WritePath path,
            SessionConnection connection,
            AdmissionController.Share share,
            StreamWatches watches,
            StreamTenant tenant,
            long lastWriteNumber,
            Consumer<Reply.Rejection> end) {
        this.state = state;
        this.path = path;
        this.connection = connection;
        this.share = share;
        this.watches = watches;
        this.tenant = tenant;
        this.lastWriteNumber = lastWriteNumber;
        this.end = end;
        this.lane = new SessionLane(
                connection.sessionId(), connection.attachEpoch(), path.forwarder(), connection::isSilent);
        path.lanes().add(lane);
        if (!connection.kind().repeatsRequests()) {
            lane.acknowledged(lastWriteNumber); // A ZooKeeper client never resends old writes.
        }
    }

    StreamTenant tenant() {
        return tenant;
    }

    SessionLane lane() {
        return lane;
    }

    /** Accepts a write; returns null, or why it was not accepted; see {@link SessionStream#submit}. */
    Reply.@Nullable Rejection write(
            long xid,
            long givenNumber,
            CheckedRequest checked,
            Bill bill,
            Reply.@Nullable Rejection rejection,
            StreamOrder order,
            ReadBackpressure backpressure) {
        if (connection.isReleased()) {
            return null;
        }
        boolean clientNumbers = connection.kind().repeatsRequests();
        long writeNumber = clientNumbers ? givenNumber : ownNumber();
        if (!isInSequence(writeNumber)) {
            connection.reply(xid, outOfOrder(writeNumber));
            return null;
        }
        Request.Write write = rejection == null ? (Request.Write) checked.request() : REJECTED;
        long bytes =
                rejection == null ? checked.commandBytes() : write.command().encodedBytesMax();
        Reply.Rejection overload = overload(writeNumber, bytes);
        if (overload != null) {
            if (!clientNumbers) {
                return overload;
            }
            endAfterWrites(overload);
            return null;
        }
        nextWriteNumber = writeNumber + 1;
        backpressure.pace(write.command());
        Outcome outcome = new Outcome(xid, write.turnWatch(), rejection);
        StreamTenant.Wait throttling = tenant.pass(bill);
        if (throttling != null) {
            await(throttling, writeNumber, outcome);
        }
        Command sent = throttling != null && throttling.isHopeless()
                ? REJECTED.command()
                : RequestRules.owned(write.command(), connection.sessionId());
        Caller caller = loggedCaller();
        // If the write seems to lack a permission, check it with a dry run first. Skip that for a resent write that is
        // already applied: it gets its recorded result.
        if (bill.needsTrial() && rejection == null && writeNumber > lastWriteNumber) {
            order.check(root -> {
                Applied trial = outcome.rejection == null ? Denials.failedTrial(root, caller, sent) : null;
                if (trial != null) {
                    outcome.denial = Reply.of(trial);
                    lane.replace(writeNumber, StandIn.after(trial));
                }
            });
        }
        lane.write(state.current(), writeNumber, caller, sent, applied -> {
            share.release(bytes);
            if (!clientNumbers) {
                lane.acknowledged(writeNumber);
            }
            outcome.reply(applied, bill);
        });
        return null;
    }

    private boolean isInSequence(long writeNumber) {
        return nextWriteNumber == 0
                ? writeNumber > 0 && writeNumber <= lastWriteNumber + 1
                : writeNumber == nextWriteNumber;
    }

    private Caller loggedCaller() {
        Caller caller = state.current().access().withoutUnnamedGroups(connection.caller());
        return connection.kind() == ClientKind.ZOOKEEPER ? caller.with(Caller.ZOOKEEPER_PROTOCOL) : caller;
    }

    /** Determines the response to one write. */
    private final class Outcome {
        private final long xid;
        private final Request.@Nullable TurnWatch turn;
        private Reply.@Nullable Rejection rejection;
        private @Nullable Reply denial;

        Outcome(long xid, Request.@Nullable TurnWatch turn, Reply.@Nullable Rejection rejection) {
            this.xid = xid;
            this.turn = turn;
            this.rejection = rejection;
        }

        /**
         * The logged result determines the response, because a resent write may pass where its first attempt was
         * rejected, or the reverse.
         */
        void reply(Applied applied, Bill bill) {
            long zxid = applied.next().zxid();
            if (!(applied.result() instanceof Result.Done)) {
                ServerResponse reply =
                        new ServerResponse(zxid, applied.writeZxid(), denial == null ? Reply.of(applied) : denial);
                connection.reply(xid, watches.await(turn, applied.next(), reply));
            } else {
                boolean isRepeated = applied.envelope().writeNumber() <= lastWriteNumber;
                Reply.Rejection now =
                        isRepeated && rejection != null && rejection.reason() == RejectionReason.OVERLOADED
                                ? null
                                : rejection;
                connection.reply(xid, ServerResponse.at(zxid, now == null ? rejectedBefore(bill) : now));
            }
        }
    }

    /**
     * The error for a write that was logged as a no-op, because a member with stricter limits or a tenant's limit
     * rejected it. The reason is not OVERLOADED, after which a client may resend the write forever.
     */
    private static Reply.Rejection rejectedBefore(Bill bill) {
        String text = "the write was rejected when it was first sent";
        return bill.tenant().isEmpty()
                ? Reply.Rejection.badArguments(text)
                : new Reply.Rejection(
                        RejectionReason.QUOTA_EXCEEDED,
                        text + ", because of a limit of the tenant " + bill.tenant(),
                        Map.of("tenant", bill.tenant()),
                        -1);
    }

    /**
     * Holds back the write that follows, and all later requests, until its tenant's rate limit passes or rejects it.
     */
    private void await(StreamTenant.Wait throttling, long writeNumber, Outcome outcome) {
        SessionLane.ReadStep hold = lane.waitingRead(root -> {}, null);
        throttling.then(late -> {
            if (late != null && outcome.rejection == null) {
                outcome.rejection = late;
                lane.replace(writeNumber, REJECTED.command());
            }
            lane.ready(hold, state.current());
        });
    }

    private long ownNumber() {
        return nextWriteNumber == 0 ? lastWriteNumber + 1 : nextWriteNumber;
    }

    /**
     * Ends the stream. Earlier writes of the same frame are still proposed, though their responses are not sent here.
     */
    void endAfterWrites(Reply.Rejection rejection) {
        lane.flush();
        end.accept(rejection);
    }

    private Reply.@Nullable Rejection overload(long writeNumber, long bytes) {
        Reply.Rejection rejection = path.writeLimits().check(state.current(), lane, writeNumber);
        return rejection == null ? share.admit(bytes) : rejection;
    }

    private Reply.Rejection outOfOrder(long writeNumber) {
        if (writeNumber <= 0) {
            return Reply.Rejection.badArguments(
                    "a stream write needs a write_number of at least 1, not " + writeNumber);
        }
        String expected = nextWriteNumber == 0 ? "at most " + (lastWriteNumber + 1) : Long.toString(nextWriteNumber);
        return Reply.Rejection.of(
                RejectionReason.WRITE_OUT_OF_ORDER, "expected write_number " + expected + ", not " + writeNumber);
    }

    /** Removes the request queue of an ended stream, and discards its waiting requests. */
    void release() {
        path.lanes().remove(lane);
    }
}
