package io.grove.server.token;

import io.grove.server.shares.Owner;
import io.grove.server.shares.Shares;
import io.grove.server.time.ScheduledTask;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import io.grove.server.time.Workers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current keys of one issuer. Its own thread fetches them: periodically, and for tokens with an unknown key.
 * Thread-safe; under its lock it calls only the scheduler.
 */
@SuppressWarnings("CollectionUndefinedEquality") // Waiting futures are compared by identity.
final class IssuerKeys implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    /** Any client can cause a fetch, so fetches begin at least this far apart. */
    private static final long PAUSE_MS = 1_000;

    private static final long RETRY_MS = 5_000;

    /**
     * The longest wait for a fetch. It is short, because a stream's requests wait behind its new token, even though the
     * old token is still valid.
     */
    private static final long WAIT_MS = 3_000;

    /**
     * Unchanged keys are saved to disk again at most this often. That only updates their timestamp, which need not be
     * precise.
     */
    private static final long KEEP_AGAIN_MS = 60_000;

    private final Issuer issuer;
    private final KeptKeys kept;
    private final Ticker ticker;
    private final Scheduler scheduler;
    private final long refreshMs;
    private final Workers thread;

    private volatile KeptKeys.@Nullable Kept current;

    // Used only by the fetching thread.
    private boolean isFailing;
    private long keptAtMs;

    // Guarded by this object.
    private final Shares<CompletableFuture<Fetch>> slots = new Shares<>(Tokens.WAITING_MAX, waiter -> true);
    private final Set<CompletableFuture<Fetch>> waiters = new LinkedHashSet<>();
    private Phase phase = Phase.NEW;
    private ScheduledTask timer = () -> {};
    private long beganNanos;

    /** Whether the issuer is unresponsive: the last fetch failed, and took longer than {@link #WAIT_MS}. */
    private boolean isSilent;

    /** How the wait for a fetch has ended. */
    enum Fetch {
        DONE,
        FAILED,
        TOO_MANY_WAIT
    }

    private enum Phase {
        NEW,
        /** The timer runs until the next periodic fetch. */
        IDLE,
        /** A fetch is requested, and the timer runs until the minimum interval between fetches has passed. */
        DUE,
        FETCHING,
        CLOSED
    }

    IssuerKeys(Issuer issuer, Path data, long refreshMs, Ticker ticker, Scheduler scheduler) {
        this.issuer = issuer;
        this.refreshMs = refreshMs;
        this.ticker = ticker;
        this.scheduler = scheduler;
        kept = new KeptKeys(issuer, data);
        thread = new Workers("grove-issuer-" + issuer.name(), 1);
    }

    Issuer issuer() {
        return issuer;
    }

    /** Reads the files that the settings name, or else the keys saved in the data directory. */
    void open() throws IOException {
        KeySet given = issuer.source().open();
        current = given == null ? kept.read() : new KeptKeys.Kept(given, ticker.wallMillis());
    }

    /** Begins to fetch, and so to write to the data directory. */
    synchronized void start() {
        if (phase == Phase.NEW) {
            phase = Phase.DUE;
            begin();
        }
    }

    /** The current keys, which stay the same object until they change; null until keys are known. */
    @Nullable KeySet keys() {
        KeptKeys.Kept now = current;
        return now == null ? null : now.keys();
    }

    /** The value of {@code iss} in this issuer's tokens; null while it is not known. */
    @Nullable String claimedName() {
        KeySet keys = keys();
        return keys == null ? issuer.source().issuer() : keys.issuer();
    }

    double ageSeconds() {
        KeptKeys.Kept now = current;
        return now == null ? Double.POSITIVE_INFINITY : Math.max(0, ticker.wallMillis() - now.fetchedAtMs()) / 1_000.0;
    }

    /**
     * Waits for a fetch that begins after this call: a running fetch may have missed a new key. While the issuer is
     * unresponsive, schedules the next fetch but fails without waiting.
     */
    CompletableFuture<Fetch> nextFetch(Owner owner) {
        CompletableFuture<Fetch> waiter = new CompletableFuture<>();
        CompletableFuture<Fetch> evicted;
        synchronized (this) {
            if (phase == Phase.NEW || phase == Phase.CLOSED) {
                return CompletableFuture.completedFuture(Fetch.FAILED);
            }
            if (phase == Phase.IDLE) {
                fetchSoon();
            }
            if (isSilent) {
                return CompletableFuture.completedFuture(Fetch.FAILED);
            }
            waiters.add(waiter);
            evicted = slots.add(owner, waiter);
            if (evicted != null) {
                waiters.remove(evicted);
            }
        }
        if (evicted != null) {
            evicted.complete(Fetch.TOO_MANY_WAIT);
        }
        if (keys() != null) {
            ScheduledTask limit = scheduler.schedule(() -> waiter.complete(Fetch.FAILED), WAIT_MS);
            CompletableFuture<Fetch> _ = waiter.whenComplete((outcome, never) -> limit.cancel());
        }
        return waiter;
    }

    private void fetchSoon() {
        phase = Phase.DUE;
        timer.cancel();
        long passedMs = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - beganNanos);
        timer = scheduler.schedule(this::begin, Math.max(0, PAUSE_MS - passedMs));
    }

    private synchronized void begin() {
        if (phase == Phase.IDLE || phase == Phase.DUE) {
            phase = Phase.FETCHING;
            timer.cancel();
            beganNanos = ticker.nanos();
            List<CompletableFuture<Fetch>> served = List.copyOf(waiters);
            thread.execute(() -> run(served));
        }
    }

    private void run(List<CompletableFuture<Fetch>> served) {
        Fetch outcome = Fetch.FAILED;
        try {
            outcome = fetch();
        } finally {
            finish(served, outcome);
        }
    }

    private Fetch fetch() {
        KeySet found;
        try {
            found = issuer.source().fetch();
        } catch (IOException e) {
            if (!isFailing) {
                KeySet known = keys();
                LOG.warn(
                        "event=issuer_unavailable issuer={} known_keys={} reason=\"{}\"",
                        issuer.name(),
                        known == null ? 0 : known.keys().size(),
                        e.getMessage());
            }
            isFailing = true;
            return Fetch.FAILED;
        }
        if (isFailing) {
            LOG.info("event=issuer_available issuer={}", issuer.name());
        }
        isFailing = false;
        take(found);
        return Fetch.DONE;
    }

    private void take(KeySet found) {
        long nowMs = ticker.wallMillis();
        KeySet known = keys();
        if (known != null && known.isSameAs(found)) {
            current = new KeptKeys.Kept(known, nowMs);
        } else {
            current = new KeptKeys.Kept(found, nowMs);
            keptAtMs = 0;
            if (found.keys().isEmpty()) {
                LOG.warn("event=issuer_without_keys issuer={}", issuer.name());
            } else {
                LOG.info(
                        "event=issuer_keys issuer={} keys={}",
                        issuer.name(),
                        found.keys().size());
            }
        }
        boolean isWorthKeeping = !(issuer.source() instanceof FileKeys) && Math.abs(nowMs - keptAtMs) >= KEEP_AGAIN_MS;
        if (isWorthKeeping && !isClosed() && kept.write(found, nowMs)) {
            keptAtMs = nowMs;
        }
    }

    private synchronized boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    private void finish(List<CompletableFuture<Fetch>> served, Fetch outcome) {
        synchronized (this) {
            isSilent = outcome == Fetch.FAILED && TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - beganNanos) > WAIT_MS;
            for (CompletableFuture<Fetch> waiter : served) {
                if (waiters.remove(waiter)) {
                    slots.remove(waiter);
                }
            }
            if (phase == Phase.FETCHING && waiters.isEmpty()) {
                phase = Phase.IDLE;
                timer = scheduler.schedule(
                        this::begin, outcome == Fetch.DONE ? refreshMs : Math.min(refreshMs, RETRY_MS));
            } else if (phase == Phase.FETCHING) {
                fetchSoon();
            }
        }
        served.forEach(waiter -> waiter.complete(outcome));
    }

    @Override
    public void close() {
        List<CompletableFuture<Fetch>> left;
        synchronized (this) {
            phase = Phase.CLOSED;
            timer.cancel();
            left = List.copyOf(waiters);
        }
        left.forEach(waiter -> waiter.complete(Fetch.FAILED));
        thread.closeAndWait();
    }
}
