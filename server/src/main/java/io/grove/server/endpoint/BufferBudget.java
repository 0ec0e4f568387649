package io.grove.server.endpoint;

import io.grove.server.request.Overload;
import io.grove.server.request.Reply.Rejection;
import io.grove.server.session.SendBuffers;
import io.grove.server.session.SessionOutbox;
import io.grove.server.time.Ticker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Limits the memory of messages between the network and the pipeline, in one direction: requests until they are parsed,
 * or responses until the network has taken them. Each connection reserves its bytes through a {@link Holder}.
 * <ul>
 * <li>A holder always gets {@link #SMALL_BYTES}, and more only if as much stays free as it then holds. A request
 *     therefore fits, however many larger requests there are.
 * <li>If bytes do not fit, stalled holders are disconnected until they do: those whose clients have stopped in the
 *     middle of a transfer, or have not completed it within the timeout.
 * <li>Some bytes cannot be rejected. If they still exceed the limit, the largest holder is disconnected.
 * </ul>
 * <p>Thread-safe; no other lock is taken under its lock.
 */
public final class BufferBudget implements SendBuffers {
    /** What a connection may always hold. */
    public static final int SMALL_BYTES = 64 << 10;

    private static final long RETRY_AFTER_MS = 100;

    /** A search for stalled holders is not repeated for this long, because it scans all holders. */
    private static final long SEARCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Overload limit;
    private final long bytesMax;
    private final long timeoutMs;
    private final Ticker ticker;

    // Changed under this object's lock; the bytes are also read without it.
    private final Set<Holder> holders = new HashSet<>();
    private final AtomicLong bytes = new AtomicLong();
    /** The holders that looked stalled in the last search, and have not been examined yet. */
    private final ArrayDeque<Holder> suspects = new ArrayDeque<>();

    private long searchedNanos;

    /** Creates a budget of which nothing is reserved. */
    public BufferBudget(Overload limit, long bytesMax, long timeoutMs, Ticker ticker) {
        this.limit = limit;
        this.bytesMax = bytesMax;
        this.timeoutMs = timeoutMs;
        this.ticker = ticker;
        this.searchedNanos = ticker.nanos() - SEARCH_PAUSE_NANOS;
    }

    /**
     * Opens a connection's account in this budget, which must be closed.
     * @param disconnect closes the holder's connection for the given reason; called at most once, from any thread, and
     *     must not block or call back
     */
    public Holder open(Consumer<Rejection> disconnect) {
        return open(disconnect, () -> TimeUnit.NANOSECONDS.toMillis(ticker.nanos()), () -> Long.MAX_VALUE);
    }

    /**
     * Like {@link #open(Consumer)}, for a connection whose stalls can be measured more exactly.
     *
     * @param clock the connection's own clock, in milliseconds
     * @param socketSilenceMs how long its socket has transferred nothing; {@link Long#MAX_VALUE} if that is unknown
     */
    synchronized Holder open(Consumer<Rejection> disconnect, LongSupplier clock, LongSupplier socketSilenceMs) {
        Holder holder = new Holder(disconnect, clock, socketSilenceMs);
        holders.add(holder);
        return holder;
    }

    /** The rejection for a client whose bytes do not fit. */
    public Rejection rejection() {
        String what = limit == Overload.BYTES ? "incoming requests" : "outgoing responses";
        return Rejection.overloaded(
                limit,
                "this member has " + bytesMax + " bytes for " + what
                        + ", and no connection may hold more than remains free",
                RETRY_AFTER_MS);
    }

    long bytes() {
        return bytes.get();
    }

    @Override
    public boolean isCrowded() {
        return bytes() > bytesMax / 2;
    }

    /** Leaves a quarter of the budget to the responses that cannot wait, and another to clients that are not slow. */
    @Override
    public boolean makeRoom(long more, boolean isSlow) {
        long usable = isSlow ? bytesMax / 2 : bytesMax - bytesMax / 4;
        long needed = Math.min(more, bytesMax / 4);
        if (bytes() + needed <= usable) {
            return true;
        }
        List<Holder> closed = new ArrayList<>();
        synchronized (this) {
            closeStalled(() -> bytes() + needed <= usable, closed);
        }
        disconnect(closed);
        return bytes() + needed <= usable;
    }

    /** Closes stalled holders, the largest first, until a condition holds. */
    private void closeStalled(BooleanSupplier isEnough, List<Holder> closed) {
        while (!isEnough.getAsBoolean() && (!suspects.isEmpty() || findSuspects())) {
            Holder holder = suspects.removeFirst();
            if (holder.isStalled()) {
                holder.close();
                closed.add(holder);
            }
        }
    }

    private boolean findSuspects() {
        if (ticker.nanos() - searchedNanos >= SEARCH_PAUSE_NANOS) {
            searchedNanos = ticker.nanos();
            holders.stream()
                    .filter(holder -> holder.isSilent() || holder.isOverdue())
                    .sorted(Comparator.comparingLong(holder -> -holder.held))
                    .forEach(suspects::addLast);
        }
        return !suspects.isEmpty();
    }

    private void closeExcess(List<Holder> closed) {
        closeStalled(() -> bytes() <= bytesMax, closed);
        while (bytes() > bytesMax) {
            Holder largest = holders.stream()
                    .max(Comparator.comparingLong(holder -> holder.held))
                    .orElseThrow();
            largest.close();
            closed.add(largest);
        }
    }

    private void disconnect(List<Holder> closed) {
        for (Holder holder : closed) {
            holder.disconnect.accept(rejection());
        }
    }

    /** The bytes of one connection. After it is closed it holds nothing and gets nothing. */
    public final class Holder implements AutoCloseable {
        private final Consumer<Rejection> disconnect;
        private final LongSupplier clock;
        private final LongSupplier socketSilenceMs;
        private volatile long progressMs;

        // The reserved bytes. Guarded by the enclosing {@link BufferBudget}.
        private long held;
        private boolean isClosed;
        /** The number of transfers in which the member waits for the client. */
        private int awaited;
        /**
         * The bytes that this connection must still release to complete its transfer. Starts as all that it held at
         * {@code dueSinceMs}.
         */
        private long due;

        private long dueSinceMs;

        private Holder(Consumer<Rejection> disconnect, LongSupplier clock, LongSupplier socketSilenceMs) {
            this.disconnect = disconnect;
            this.socketSilenceMs = socketSilenceMs;
            this.clock = clock;
        }

        /** Reserves bytes if they fit; they must be released. */
        public boolean take(long more) {
            return take(more, false);
        }

        /** Reserves bytes even if they exceed the budget; returns false if this connection was disconnected instead. */
        public boolean force(long more) {
            return take(more, true);
        }

        private boolean take(long more, boolean isForced) {
            boolean isTaken;
            List<Holder> closed = List.of();
            synchronized (BufferBudget.this) {
                if (isClosed) {
                    return false;
                }
                // No holder gets more than half of the budget, so it is useless to disconnect others for that.
                if (!isForced && !fits(more) && held + more <= bytesMax / 2) {
                    closed = new ArrayList<>();
                    closeStalled(() -> isClosed || fits(more), closed);
                }
                isTaken = !isClosed && (isForced || fits(more));
                if (isTaken) {
                    add(more);
                }
                if (bytes() > bytesMax) {
                    closed = new ArrayList<>(closed);
                    closeExcess(closed);
                }
                isTaken &= !isClosed;
            }
            disconnect(closed);
            return isTaken;
        }

        private boolean fits(long more) {
            return held + more <= Math.max(SMALL_BYTES, bytesMax - bytes() - more);
        }

        private void add(long more) {
            boolean wasSmall = held <= SMALL_BYTES;
            held += more;
            bytes.addAndGet(more);
            due += Math.min(0, more);
            if (held == more || more < 0) {
                progressed();
            }
            if (held > SMALL_BYTES && (wasSmall || due <= 0)) {
                due = held;
                dueSinceMs = clock.getAsLong();
            }
        }

        /** Bytes have crossed the connection's socket. Takes no lock. */
        void progressed() {
            progressMs = clock.getAsLong();
        }

        /** From now on, the member waits for the client to send or read a message. May be nested. */
        public void awaitClient() {
            synchronized (BufferBudget.this) {
                if (awaited++ == 0) {
                    progressed();
                }
            }
        }

        /** Ends one {@link #awaitClient}. */
        public void stopAwaitingClient() {
            synchronized (BufferBudget.this) {
                awaited--;
            }
        }

        private boolean isStalled() {
            if (isSilent() && socketSilenceMs.getAsLong() < SessionOutbox.STALL_MS) {
                progressed();
            }
            return isSilent() || isOverdue();
        }

        /** A short silence counts only while the member waits for the client, and not the reverse. */
        private boolean isSilent() {
            return held > 0 && awaited > 0 && clock.getAsLong() - progressMs >= SessionOutbox.STALL_MS;
        }

        private boolean isOverdue() {
            return held > SMALL_BYTES && clock.getAsLong() - dueSinceMs > timeoutMs;
        }

        /** Releases reserved bytes. */
        public void release(long taken) {
            synchronized (BufferBudget.this) {
                if (!isClosed) {
                    add(-taken);
                }
            }
        }

        @Override
        public void close() {
            synchronized (BufferBudget.this) {
                release(held);
                isClosed = true;
                holders.remove(this);
            }
        }
    }
}
