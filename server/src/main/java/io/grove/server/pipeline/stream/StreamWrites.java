package io.grove.server.pipeline.stream;

import io.grove.command.Command;
import io.grove.command.ErrorCode;
import io.grove.command.Result;
import io.grove.command.WriteOrigin;
import io.grove.machine.Applied;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.pipeline.checks.RequestRules;
import io.grove.server.request.CheckedRequest;
import io.grove.server.request.ClientKind;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.SessionConnection;
import io.grove.server.state.LocalState;
import io.grove.server.tenant.Bill;
import io.grove.server.write.ClientWrite;
import io.grove.server.write.SessionLane;
import io.grove.server.write.WritePath;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one attached stream: each gets a position in the session's queue (its lane), and its response goes to
 * the outbox. Guarded by the state lock.
 *
 * <p><b>Write numbers of rejected writes.</b> A write that is rejected here (too large, malformed, beyond its tenant's
 * limit) already has a number, and later writes continue from that number. So its rejection is logged, see
 * {@link ClientWrite}. Only a write whose number is out of sequence is rejected without a log entry, because it has no
 * position. When there is no capacity for a write, the whole stream ends with OVERLOADED: the client reattaches and
 * resends all pending requests, so that nothing is skipped.
 */
final class StreamWrites {
    private static final Reply.Rejection RESULT_SKIPPED = Reply.Rejection.of(
            RejectionReason.OUTCOME_UNKNOWN, "this member has caught up by a snapshot, which lacks a write's result");

    private final LocalState state;
    private final WritePath path;
    private final SessionConnection connection;
    private final AdmissionController.Share share;
    private final StreamWatches watches;
    private final StreamTenant tenant;
    private final long lastWriteNumber;
    private final Consumer<Reply.Rejection> end;
    private final SessionLane lane;
    private final WriteOrigin origin;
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
        this.origin = path.origin(
                connection.kind() == ClientKind.ZOOKEEPER ? WriteOrigin.Route.ZOOKEEPER : WriteOrigin.Route.STREAM);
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

    /** The write that a request with a write number asks for, even if the request is no valid write. Needs no lock. */
    ClientWrite writeOf(Request request) {
        Command command = request instanceof Request.Write write
                ? RequestRules.owned(write.command(), connection.sessionId())
                : new Command.Barrier();
        return new ClientWrite(state.current(), connection.caller(), origin, command);
    }

    /** Accepts a write; returns null, or why it was not accepted; see {@link SessionStream#submit}. */
    Reply.@Nullable Rejection write(
            long xid,
            long givenNumber,
            ClientWrite write,
            CheckedRequest checked,
            Bill bill,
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
        write.rejectIfRelative(state.current());
        long bytes = write.isRejected() ? write.logged().encodedBytesMax() : checked.commandBytes();
        Reply.Rejection overload = overload(writeNumber, bytes);
        if (overload != null) {
            if (!clientNumbers) {
                return overload;
            }
            endAfterWrites(overload);
            return null;
        }
        nextWriteNumber = writeNumber + 1;
        backpressure.pace(write.logged());
        StreamTenant.Wait throttling = tenant.pass(bill);
        if (throttling != null) {
            await(throttling, writeNumber, write);
        }
        if (write.isRejected() || (throttling != null && throttling.isHopeless())) {
            write.discardData();
        }
        // A resent write that is already applied needs no dry run: it gets its recorded result.
        if (bill.needsTrial() && !write.isRejected() && writeNumber > lastWriteNumber) {
            order.check(root -> {
                write.rejectIfDenied(root);
                lane.replace(writeNumber, write.logged());
            });
        }
        Request.TurnWatch turn = checked.request() instanceof Request.Write request ? request.turnWatch() : null;
        lane.write(state.current(), writeNumber, write.caller(), write.logged(), write.origin(), outcome -> {
            share.release(bytes);
            if (!clientNumbers) {
                lane.acknowledged(writeNumber);
            }
            if (!clientNumbers && isResultLost(outcome)) {
                end.accept(RESULT_SKIPPED);
            } else {
                ServerResponse response = write.response(outcome, bill.tenant(), Reply::of);
                connection.reply(xid, watches.await(turn, outcome.next(), response));
            }
        });
        return null;
    }

    private static boolean isResultLost(Applied outcome) {
        return outcome.result() instanceof Result.Failure failure && failure.code() == ErrorCode.DUPLICATE_WRITE;
    }

    private boolean isInSequence(long writeNumber) {
        return nextWriteNumber == 0
                ? writeNumber > 0 && writeNumber <= lastWriteNumber + 1
                : writeNumber == nextWriteNumber;
    }

    /**
     * Holds back the write that follows, and all later requests, until its tenant's rate limit passes or rejects it.
     */
    private void await(StreamTenant.Wait throttling, long writeNumber, ClientWrite write) {
        SessionLane.ReadStep hold = lane.waitingRead(root -> {}, null);
        throttling.then(late -> {
            if (late != null) {
                write.reject(late);
                lane.replace(writeNumber, write.logged());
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
