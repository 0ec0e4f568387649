package io.grove.server.pipeline;

import io.grove.server.session.SessionRegistry;
import io.grove.server.time.Ticker;
import io.grove.server.watch.WatchTable;
import java.util.concurrent.TimeUnit;

/** Knows whether this member has clients, who would notice how soon it applies an entry. Thread-safe; takes no lock. */
final class Audience {
    /** A client without a stream counts for this long after its call. */
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SessionRegistry sessions;
    private final WatchTable watches;
    private final Ticker ticker;
    private volatile long calledNanos;

    Audience(SessionRegistry sessions, WatchTable watches, Ticker ticker) {
        this.sessions = sessions;
        this.watches = watches;
        this.ticker = ticker;
        this.calledNanos = ticker.nanos();
    }

    /** A client has begun a call or a stream. */
    void called() {
        calledNanos = ticker.nanos();
    }

    boolean isPresent() {
        return sessions.count() > 0 || watches.count() > 0 || ticker.nanos() - calledNanos < CALL_NANOS;
    }
}
