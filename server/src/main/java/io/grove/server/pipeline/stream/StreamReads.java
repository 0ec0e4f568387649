package io.grove.server.pipeline.stream;

import io.grove.machine.MachineState;
import io.grove.server.config.Settings;
import io.grove.server.pipeline.checks.AdmissionController;
import io.grove.server.read.AimedRead;
import io.grove.server.read.CostlyReads;
import io.grove.server.read.ReadPath;
import io.grove.server.read.Viewer;
import io.grove.server.request.Consistency;
import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ReplyWeight;
import io.grove.server.request.Request;
import io.grove.server.request.RequestWeight;
import io.grove.server.request.ServerResponse;
import io.grove.server.session.FrameFacts;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.SessionConnection;
import io.grove.server.session.SessionOutbox;
import io.grove.server.session.SessionOutbox.Slot;
import io.grove.server.state.LocalState;
import io.grove.server.time.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Serves the reads of one session stream in order. A costly read (one that visits many znodes) reserves its position in
 * the outbox and registers its watch when it reaches the head of the session's queue. Its response is computed later,
 * on the costly read threads and without the state lock, and is delivered at the reserved position. Guarded by the
 * state lock.
 */
final class StreamReads {
    /** Time between two checks for free capacity. */
    private static final long CHECK_MS = 50;

    /** A read waits for memory at most this often, because the frames that wait behind it may hold that memory. */
    private static final int DEFERRALS_MAX = 200;

    private static final String OVERTAKEN =
            "this member caught up from a snapshot, which may include writes that came after the read";

    private final LocalState state;
    private final ReadPath reads;
    private final Scheduler scheduler;
    private final SessionConnection connection;
    private final AdmissionController.Share share;
    private final StreamOrder order;
    private final StreamWatches watches;
    private final ReadBackpressure backpressure;

    StreamReads(
            LocalState state,
            ReadPath reads,
            Scheduler scheduler,
            SessionConnection connection,
            AdmissionController.Share share,
            StreamOrder order,
            StreamWatches watches,
            ReadBackpressure backpressure) {
        this.state = state;
        this.reads = reads;
        this.scheduler = scheduler;
        this.connection = connection;
        this.share = share;
        this.order = order;
        this.watches = watches;
        this.backpressure = backpressure;
    }

    ReadBackpressure backpressure() {
        return backpressure;
    }

    /** The fast path: no request of this session is waiting, and the current state is fresh enough. Needs no lock. */
    boolean servedLockFree(long xid, Request.Read read) {
        MachineState root = state.current();
        if (read.watchId() != 0
                || !reads.gate().isOpen(read.options(), root)
                || backpressure.shouldWait(read.query())) {
            return false;
        }
        if (!order.isIdle() && read.options().consistency() != Consistency.STALE) {
            return false;
        }
        AimedRead aimed = reads.aim(root, read, viewer(), connection.owner());
        return !reads.costly().isCostly(aimed)
                && connection.outbox().offer(new OutboundFrame.ResponseFrame(xid, limitedResponse(aimed)));
    }

    private ServerResponse limitedResponse(AimedRead aimed) {
        ServerResponse response = aimed.response();
        return limited(response, ReplyWeight.of(response.reply()));
    }

    /** Replaces a response that is larger than the outbox with a rejection. */
    private ServerResponse limited(ServerResponse response, long bytes) {
        long bytesMax = connection.outbox().bytesMax();
        if (bytes <= bytesMax) {
            return response;
        }
        String setting = connection.kind().readsPages()
                ? Settings.OUTBOX_BYTES_MAX.key()
                : "half of " + Settings.OUTBOXES_BYTES_MAX.key();
        Reply rejection = Reply.Rejection.beyondSetting("the response", bytes, bytesMax, setting);
        return new ServerResponse(response.zxid(), 0, rejection, response.isHistorical());
    }

    private Viewer viewer() {
        return new Viewer(connection.sessionId(), connection.caller());
    }

    /** Serves a read that has been admitted. */
    void read(StreamOrder.Admitted admitted, Request.Read read) {
        long xid = admitted.xid();
        MachineState current = state.current();
        // Capture the caller now: credentials added later do not apply to this read.
        Viewer viewer = viewer();
        if (admitted.rateLimitWait() == null
                && read.options().consistency() == Consistency.STALE
                && reads.gate().isOpen(read.options(), current)
                && !backpressure.shouldWaitStale(read.query())) {
            share.release(admitted.bytes());
            reply(xid, current, read, viewer);
            return;
        }
        order.run(
                admitted,
                read.options(),
                root -> reply(xid, root, read, viewer),
                () -> connection.reply(xid, Reply.Rejection.of(RejectionReason.STALE_READ_REFUSED, OVERTAKEN)),
                backpressure.of(read.query()));
    }

    private void reply(long xid, MachineState root, Request.Read read, Viewer viewer) {
        AimedRead aimed = reads.aim(root, read, viewer, connection.owner());
        if (!reads.costly().isCostly(aimed)) {
            connection.reply(xid, watches.registerAfter(limitedResponse(aimed), read));
            return;
        }
        Reply.Rejection rejection = watches.rejectionOf(read);
        boolean hasCapacity = false;
        long bytes = RequestWeight.of(read);
        if (rejection == null) {
            Reply.Rejection overload = admit(bytes, aimed);
            hasCapacity = overload == null;
            // A ZooKeeper client does not retry requests, so its read is not rejected for overload: it keeps its
            // position and waits for capacity.
            rejection = connection.kind().repeatsRequests() ? overload : null;
        }
        if (rejection != null) {
            connection.reply(xid, ServerResponse.at(root.zxid(), rejection));
            return;
        }
        Slot slot = connection.outbox().reserve(root.zxid());
        watches.registerFor(read);
        CostlyRead costly = new CostlyRead(xid, read, bytes, aimed, slot);
        if (hasCapacity) {
            costly.isInFlight = true;
            costly.submit();
        } else {
            costly.submitLater();
        }
    }

    /** Reserves the capacity for a read; returns null, or the rejection. */
    private Reply.@Nullable Rejection admit(long bytes, AimedRead aimed) {
        Reply.Rejection rejection = reads.costly().check(connection.owner(), aimed);
        return rejection == null ? share.admit(bytes) : rejection;
    }

    /** A costly read that has its position in the outbox. */
    private final class CostlyRead {
        private final long xid;
        private final Request.Read read;
        private final long bytes;
        private final AimedRead aimed;
        private final Slot slot;
        private final long responseBytes;
        private int deferrals;

        /** Whether it counts in the stream's share of the requests in flight. Guarded by the state lock. */
        private boolean isInFlight;

        /** Whether its response did not fit behind the earlier ones, and has to be computed again after them. */
        private boolean awaitsEarlier;

        CostlyRead(long xid, Request.Read read, long bytes, AimedRead aimed, Slot slot) {
            this.xid = xid;
            this.read = read;
            this.bytes = bytes;
            this.aimed = aimed;
            this.slot = slot;
            this.responseBytes = backpressure.responseBytes(read.query(), 0);
        }

        void submit() {
            reads.costly().submit(new CostlyReads.Requester(connection.owner(), this::mayRun, this::computed), aimed);
        }

        /** Does not wait for the stream's share, because the requests that hold it may be waiting for this read. */
        void submitLater() {
            Runnable again = () -> state.locked(() -> {
                if (connection.isReleased() || !connection.outbox().isWanted(slot)) {
                    return;
                }
                if (reads.costly().check(connection.owner(), aimed) == null) {
                    submit();
                } else {
                    submitLater();
                }
            });
            scheduler.schedule(again, CHECK_MS);
        }

        /**
         * Called on a costly read thread when the read is next. Many reads can be admitted before the first of them
         * takes any memory, so the read is deferred if its response would not fit now.
         */
        private boolean mayRun() {
            if (!connection.outbox().isWanted(slot)) {
                return false;
            }
            boolean mustWait = (awaitsEarlier && !connection.outbox().isNext(slot))
                    || (connection.outbox().backpressure().shouldWait(slot, responseBytes)
                            && deferrals++ < DEFERRALS_MAX);
            if (mustWait) {
                scheduler.schedule(this::submit, CHECK_MS);
            }
            return !mustWait;
        }

        private void computed(ServerResponse whole) {
            SessionOutbox outbox = connection.outbox();
            // A list far beyond the limit must not be encoded: that alone could exhaust the heap.
            ServerResponse encodable = limited(whole, ReplyWeight.ofListedText(whole.reply()));
            OutboundFrame encoded = outbox.encode(new OutboundFrame.ResponseFrame(xid, encodable));
            ServerResponse response = limited(encodable, FrameFacts.bytes(encoded));
            state.locked(() -> {
                if (!connection.isReleased()) {
                    leaveShare();
                    if (response.isRejected()) {
                        watches.unregisterFor(read);
                    }
                }
            });
            OutboundFrame frame = response.isRejected() ? new OutboundFrame.ResponseFrame(xid, response) : encoded;
            if (!outbox.fillIfItFits(slot, frame)) {
                awaitsEarlier = true;
                submitLater();
            }
        }

        private void leaveShare() {
            if (isInFlight) {
                isInFlight = false;
                share.release(bytes);
            }
        }
    }
}
