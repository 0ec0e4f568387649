package io.grove.client.recipe;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.SessionEvent;
import io.grove.client.SessionState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an application connected across sessions: when a session expires, a new client with a new session replaces the
 * old client, and everything that belongs to a session is set up again. Thread-safe.
 *
 * <pre>{@code
 * LastingClient grove = new LastingClient(() -> Grove.connect(config));
 * grove.onSession(client -> new GroupMembership(client, "/workers").join("worker-1", address));
 * }</pre>
 *
 * <p>Locks and leaderships do not pass to a new session: acquire them from {@link #client()} each time.
 */
public final class LastingClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LastingClient.class);

    private final Supplier<GroveClient> connect;
    private final List<Consumer<GroveClient>> setUps = new CopyOnWriteArrayList<>();
    private final Retries retries = new Retries();
    private final Retries openRetries = new Retries();
    private GroveClient current;
    private boolean isRenewing;
    private boolean isClosed;

    /**
     * Connects.
     *
     * @param connect makes a new client each time, like {@code () -> Grove.connect(config)}. Exceptions of its first
     *     call reach the caller; later calls that throw are retried
     */
    public LastingClient(Supplier<GroveClient> connect) {
        this.connect = connect;
        this.current = connect.get();
        follow(current);
    }

    /** The client of the current session. Do not cache it, since it is replaced when the session expires. */
    public synchronized GroveClient client() {
        return current;
    }

    /**
     * Whether {@code client} is still the current client. A client that was closed while it was current is never
     * replaced.
     */
    @SuppressWarnings("ReferenceEquality") // A client may be a proxy, whose equals compares its target.
    boolean isLast(GroveClient client) {
        return client() == client;
    }

    /**
     * Sets up what belongs to a session: runs now with the current client, and with the new client whenever a session
     * has expired. The first call is on the caller's thread, so the call for a later session can run before it. Must
     * not block. Exceptions are logged.
     */
    public void onSession(Consumer<GroveClient> setUp) {
        GroveClient client;
        synchronized (this) {
            setUps.add(setUp);
            client = current;
        }
        ApplicationCode.run(() -> setUp.accept(client));
        if (isClosed()) {
            end(setUp);
        }
    }

    /** Unregisters a callback of {@link #onSession}. */
    void forget(Consumer<GroveClient> setUp) {
        setUps.remove(setUp);
    }

    private void follow(GroveClient client) {
        client.addSessionListener(event -> {
            if (event == SessionEvent.EXPIRED) {
                renew(client);
            }
        });
        if (client.state() == SessionState.EXPIRED) {
            renew(client); // The session expired before the listener was added.
        }
    }

    @SuppressWarnings("ReferenceEquality") // A client may be a proxy, whose equals compares its target.
    private void renew(GroveClient expired) {
        synchronized (this) {
            if (isClosed || isRenewing || current != expired) {
                return;
            }
            isRenewing = true;
        }
        connectAgain(expired);
    }

    private void connectAgain(GroveClient expired) {
        if (isClosed()) {
            return;
        }
        // Connects without holding this object's monitor, because the application's function may be slow.
        Optional<GroveClient> next = ApplicationCode.get(() -> Optional.of(connect.get()), Optional.empty());
        next.ifPresentOrElse(client -> replace(expired, client), () -> retries.later(() -> connectAgain(expired)));
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    private void replace(GroveClient expired, GroveClient next) {
        List<Consumer<GroveClient>> due;
        synchronized (this) {
            if (isClosed) {
                var _ = next.closeAsync();
                return;
            }
            isRenewing = false;
            current = next;
            due = List.copyOf(setUps); // Callbacks added from now on run with the new client anyway.
        }
        retries.succeeded();
        // Closing would confirm a kill, and pass the session's locks on although the application may still be working.
        var _ = expired.leave(Duration.ZERO);
        due.forEach(setUp -> ApplicationCode.run(() -> setUp.accept(next)));
        follow(next);
        var unusedConnected = next.connected().whenComplete((session, failure) -> {
            if (failure == null) {
                // It has the level of the expiry, so that a log shows both or neither.
                LOG.warn("event=session_renewed");
                openRetries.succeeded();
            } else if (!Failures.isSessionOver(failure) && !Failures.is(failure, Reason.AUTH_FAILED)) {
                // A new client closes itself after a token or TLS problem, and logs that. This configuration has worked
                // before, so retry with another client.
                openRetries.later(() -> renew(next));
            }
        });
    }

    /** Closes the current client, and with it the session. */
    @Override
    public void close() {
        GroveClient last;
        synchronized (this) {
            isClosed = true;
            last = current;
        }
        last.close();
        setUps.forEach(LastingClient::end);
    }

    private static void end(Consumer<GroveClient> setUp) {
        if (setUp instanceof SessionUser recipe) {
            recipe.closed(new GroveException(Reason.CLOSED, "the client is closed"));
        }
    }
}
