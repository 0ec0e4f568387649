package io.grove.client.internal.session;

import io.grove.api.v1.Requests;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.internal.request.ErrorMapping;
import io.grove.client.internal.request.PendingRequest;
import io.grove.client.internal.request.RequestMapping;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unsent and in-flight requests, in call order (SESSION_FIFO). A write gets its number when it is first sent. When
 * a stream breaks, the requests in flight return to the front, with their numbers, so that the next stream sends the
 * same writes in the same order (APPLIED_ONCE). Used on the loop.
 *
 * <p>A stream is <em>fruitless</em> if it breaks without a response to the oldest request, which was already waiting
 * when the stream opened. The request may be the cause, for example by exceeding a proxy's size limit, so it is not
 * resent forever.
 */
final class RequestWindow {
    /**
     * The size limit of a request frame: small enough for any member, large enough to amortize a frame's cost over many
     * requests.
     */
    private static final int FRAME_BYTES_MAX = 256 << 10;

    /**
     * The maximum number of reads in flight. A member's limit on writes in flight also applies to reads, and may be
     * lower.
     */
    private static final int READS_IN_FLIGHT_MAX = 1_000;

    /**
     * Further requests wait while those in flight take this much of a member's memory. A member would end the stream of
     * a client that exceeds its share.
     */
    private static final int WEIGHT_IN_FLIGHT_MAX = 4 << 20;

    /** What an operation of a commit or batch takes in a member's memory, in addition to its bytes. */
    private static final int OPERATION_WEIGHT = 100;

    /**
     * After this many streams have broken without a response to the oldest request, that request is sent alone: several
     * requests together may exceed a proxy's size limit.
     */
    private static final int FRUITLESS_BEFORE_ALONE = 2;

    /** The oldest request fails after this many streams have broken without a response to it. */
    static final int FRUITLESS_MAX = 5;

    private final ArrayDeque<PendingRequest<?>> outgoing = new ArrayDeque<>();
    private final Map<Long, PendingRequest<?>> inFlight = new LinkedHashMap<>();
    private final Deque<PendingRequest<?>> pendingWrites = new ArrayDeque<>();
    private long lastXid;
    private long lastWriteNumber;
    private long weightInFlight;
    private int writesInFlight;
    private int writesInFlightMax = 1;
    private boolean mayOwnEphemerals;
    private int fruitlessStreams;

    /** The oldest request when the last stream opened, until its response arrives. */
    private @Nullable PendingRequest<?> oldest;

    /**
     * The in-flight limit for reads and writes together. Decreases when a member reports an overload, and grows again
     * with each response.
     */
    private int inFlightMax = Integer.MAX_VALUE;

    private int dataBytesMax = Integer.MAX_VALUE;
    private int requestBytesMax = Integer.MAX_VALUE;

    /** Sets the limits that the member of a newly opened stream has reported. */
    void allow(int writesMax, int dataMax, int requestMax) {
        fruitlessStreams = outgoing.peek() == oldest ? fruitlessStreams : 0;
        oldest = outgoing.peek();
        writesInFlightMax = Math.max(1, writesMax);
        dataBytesMax = dataMax > 0 ? dataMax : Integer.MAX_VALUE;
        requestBytesMax = requestMax > 0 ? requestMax : Integer.MAX_VALUE;
    }

    /** Adds a request at the end. */
    void add(PendingRequest<?> request) {
        outgoing.add(request);
    }

    /** Adds requests before all others, in this order. */
    void addFirst(List<PendingRequest<?>> requests) {
        for (int i = requests.size() - 1; i >= 0; i--) {
            outgoing.addFirst(requests.get(i));
        }
    }

    /**
     * Takes the requests that may be sent now, up to the size of a frame.
     *
     * @param reject receives requests that can never be sent, with the reason
     * @return null when nothing may be sent
     */
    @Nullable Requests nextFrame(BiConsumer<PendingRequest<?>, GroveException> reject) {
        Requests.Builder frame = Requests.newBuilder();
        int bytes = 0;
        for (PendingRequest<?> next = outgoing.peek(); next != null; next = outgoing.peek()) {
            boolean full = bytes > 0 && bytes + next.bytes() > FRAME_BYTES_MAX;
            if (full || !hasCapacityFor(next)) {
                break;
            }
            outgoing.remove();
            if (next.dataBytesMax() > dataBytesMax && !next.wasSent()) {
                reject.accept(next, ErrorMapping.tooLarge("the data", next.dataBytesMax(), dataBytesMax));
                continue;
            }
            if (next.bytes() > requestBytesMax && !next.wasSent()) {
                reject.accept(next, ErrorMapping.tooLarge("the request", next.bytes(), requestBytesMax));
                continue;
            }
            number(next);
            inFlight.put(next.xid, next);
            weightInFlight += weight(next);
            writesInFlight += next.isWrite() ? 1 : 0;
            bytes += next.bytes();
            frame.addRequests(next.numbered());
        }
        return bytes == 0
                ? null
                : frame.setAcknowledgedWriteNumber(acknowledged()).build();
    }

    /**
     * Halves the in-flight limit for the next stream, because the requests in flight, or their responses, exceeded a
     * member limit. Otherwise every later stream would fail in the same way.
     */
    void overloaded() {
        if (!inFlight.isEmpty()) {
            inFlightMax = Math.max(1, Math.min(inFlightMax, inFlight.size()) / 2);
        }
    }

    private boolean hasCapacityFor(PendingRequest<?> next) {
        if (inFlight.size() >= inFlightMax
                || weightInFlight >= WEIGHT_IN_FLIGHT_MAX
                || (fruitlessStreams >= FRUITLESS_BEFORE_ALONE && isOldestInFlight())) {
            return false;
        }
        return next.isWrite()
                ? writesInFlight < writesInFlightMax
                : inFlight.size() - writesInFlight < Math.min(READS_IN_FLIGHT_MAX, writesInFlightMax);
    }

    private static long weight(PendingRequest<?> request) {
        long operations = (long) request.template().getCommit().getOperationsCount()
                + request.template().getBatchRead().getOperationsCount();
        return request.bytes() + OPERATION_WEIGHT * operations;
    }

    private boolean isOldestInFlight() {
        return oldest != null && inFlight.containsKey(oldest.xid);
    }

    /**
     * Counts a broken stream against the oldest request; call before {@link #broken}. Returns that request if it has
     * broken too many streams and has to fail.
     */
    @Nullable PendingRequest<?> countBreak() {
        return isOldestInFlight() && ++fruitlessStreams >= FRUITLESS_MAX ? oldest : null;
    }

    /** The number of streams that have broken without a response to the oldest request. */
    int fruitlessStreams() {
        return fruitlessStreams;
    }

    private void number(PendingRequest<?> request) {
        if (request.wasSent()) {
            return;
        }
        request.xid = ++lastXid;
        if (request.isWrite()) {
            request.writeNumber = ++lastWriteNumber;
            pendingWrites.add(request);
            mayOwnEphemerals = mayOwnEphemerals || RequestMapping.createsEphemeral(request.template());
        }
    }

    /** Allocates an xid for a request that bypasses this window. */
    long takeXid() {
        return ++lastXid;
    }

    /** Continues the write numbering of the client that handed over the session, whose last write had this number. */
    void continueAfter(long writeNumber) {
        lastWriteNumber = writeNumber;
        mayOwnEphemerals = true;
    }

    /** Number of the last write that was sent. */
    long lastWriteNumber() {
        return lastWriteNumber;
    }

    /** Removes the first in-flight authentication request, if there is one. */
    @Nullable PendingRequest<?> takeAuthenticate() {
        for (PendingRequest<?> request : inFlight.values()) {
            if (request.template().hasAuthenticate()) {
                inFlight.remove(request.xid);
                weightInFlight -= weight(request);
                return request;
            }
        }
        return null;
    }

    /** The write number up to which all responses have arrived. */
    long acknowledged() {
        PendingRequest<?> first = pendingWrites.peek();
        return first == null ? lastWriteNumber : first.writeNumber - 1;
    }

    /** The request in flight with this xid, if there is one. */
    @Nullable PendingRequest<?> find(long xid) {
        return inFlight.get(xid);
    }

    /** Removes an in-flight request whose response has arrived. */
    void onResponse(PendingRequest<?> request) {
        inFlight.remove(request.xid);
        weightInFlight -= weight(request);
        request.hasResponse = true;
        if (request == oldest) {
            oldest = null;
            fruitlessStreams = 0;
        }
        inFlightMax += inFlightMax < Integer.MAX_VALUE ? 1 : 0;
        writesInFlight -= request.isWrite() ? 1 : 0;
        for (PendingRequest<?> w = pendingWrites.peek(); w != null && w.hasResponse; w = pendingWrites.peek()) {
            pendingWrites.remove();
        }
    }

    /**
     * The in-flight AddWatch requests that are followed by a write. If the stream breaks, that write may already be
     * applied when the watch is resent, so the watch has to start from an earlier zxid to see it.
     */
    List<PendingRequest<?>> overtakenWatches() {
        List<PendingRequest<?>> overtaken = new ArrayList<>();
        List<PendingRequest<?>> sinceWrite = new ArrayList<>();
        for (PendingRequest<?> request : inFlight.values()) {
            if (request.isWrite()) {
                overtaken.addAll(sinceWrite);
                sinceWrite.clear();
            } else if (request.template().hasAddWatch()) {
                sinceWrite.add(request);
            }
        }
        return overtaken;
    }

    /**
     * The stream has broken: requeues the in-flight requests at the front.
     *
     * @return the requests that need not be resent
     */
    List<PendingRequest<?>> broken() {
        List<PendingRequest<?>> again = new ArrayList<>();
        List<PendingRequest<?>> dropped = new ArrayList<>();
        for (PendingRequest<?> request : inFlight.values()) {
            boolean isUseless = request.isStreamScoped() || (request.abandoned && !request.isWrite());
            (isUseless ? dropped : again).add(request);
        }
        inFlight.clear();
        weightInFlight = 0;
        writesInFlight = 0;
        outgoing.removeIf(PendingRequest::isStreamScoped);
        addFirst(again);
        return dropped;
    }

    /**
     * Fails the requests that have timed out.
     *
     * @param giveUp receives each timed-out request with its error. The request is then dropped, but a request in
     *     flight, or a write that was already sent, stays until its response arrives
     */
    void giveUpLate(long nowNanos, Supplier<String> detail, BiConsumer<PendingRequest<?>, GroveException> giveUp) {
        for (PendingRequest<?> request : inFlight.values()) {
            if (request.hasNoDeadline() || request.abandoned) {
                continue;
            }
            if (nowNanos - request.deadlineNanos < 0) {
                break;
            }
            request.abandoned = true;
            giveUp.accept(request, late(request, detail.get()));
        }
        for (Iterator<PendingRequest<?>> i = outgoing.iterator(); i.hasNext(); ) {
            PendingRequest<?> request = i.next();
            if (request.hasNoDeadline() || request.abandoned) {
                continue;
            }
            if (nowNanos - request.deadlineNanos < 0) {
                break;
            }
            request.abandoned = true;
            if (request.writeNumber == 0) {
                i.remove();
            }
            giveUp.accept(request, late(request, detail.get()));
        }
    }

    /** Whether the window still contains this request after its timeout. */
    boolean holds(PendingRequest<?> request) {
        return request.writeNumber != 0 ? !request.hasResponse : inFlight.containsKey(request.xid);
    }

    private static GroveException late(PendingRequest<?> request, String detail) {
        return request.writeNumber != 0
                ? new GroveException(Reason.OUTCOME_UNKNOWN, "no answer within the request timeout" + detail)
                : new GroveException(
                        Reason.REQUEST_TIMEOUT,
                        (request.wasSent() ? "no answer" : "not sent") + " within the request timeout" + detail);
    }

    /** Removes all requests, in order. */
    List<PendingRequest<?>> clear() {
        List<PendingRequest<?>> all = new ArrayList<>(inFlight.values());
        all.addAll(outgoing);
        inFlight.clear();
        weightInFlight = 0;
        outgoing.clear();
        pendingWrites.clear();
        writesInFlight = 0;
        return all;
    }

    /** Whether no request waits or is in flight. */
    boolean isEmpty() {
        return inFlight.isEmpty() && outgoing.isEmpty();
    }

    /** Whether the application is waiting for a response. */
    boolean isWaitedFor() {
        return Stream.concat(inFlight.values().stream(), outgoing.stream())
                .anyMatch(request -> request.isFromApplication() && !request.abandoned);
    }

    /**
     * Whether the session may own ephemerals or has pending requests, so that closing it matters more than letting it
     * expire.
     */
    boolean isWorthClosing() {
        return mayOwnEphemerals || isWaitedFor();
    }

    boolean hasRequestsInFlight() {
        return !inFlight.isEmpty();
    }

    /** Whether no request waits to be sent. */
    boolean isAllSent() {
        return outgoing.isEmpty();
    }
}
