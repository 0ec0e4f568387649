package io.grove.client.internal.session;

import io.grove.client.GroveException;
import io.grove.client.SessionEvent;
import io.grove.client.SessionInfo;
import io.grove.client.SessionListener;
import io.grove.client.SessionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The public state of the session. The loop writes it, and any thread reads it. */
final class SessionStatus {
    private final List<SessionListener> listeners = new CopyOnWriteArrayList<>();
    private volatile SessionState state = SessionState.CONNECTING;
    private volatile @Nullable SessionInfo info;
    private volatile long lastZxidSeen;
    private volatile String ensembleId = "";
    private volatile String problem = "no member was tried yet";
    private volatile @Nullable GroveException ending;

    SessionState state() {
        return state;
    }

    @Nullable SessionInfo info() {
        return info;
    }

    long lastZxidSeen() {
        return lastZxidSeen;
    }

    Optional<String> ensembleId() {
        return Optional.of(ensembleId).filter(id -> !id.isEmpty());
    }

    /** Why no member serves the session; empty while one does. */
    Optional<String> problem() {
        return state == SessionState.CONNECTED ? Optional.empty() : Optional.of(problem);
    }

    /** Records the value of {@link #problem}. Call it before the state changes, so that readers see both. */
    void explain(String why) {
        problem = why;
    }

    /** Enters the last state. The reason is recorded first, so that a thread that sees the state sees it too. */
    void end(SessionState last, GroveException why) {
        ending = why;
        problem = String.valueOf(why.getMessage());
        state = last;
    }

    /** Why the session has ended; null until then. */
    @Nullable GroveException ending() {
        return ending;
    }

    boolean isOver() {
        SessionState now = state;
        return now == SessionState.CLOSED || now == SessionState.EXPIRED;
    }

    void addListener(SessionListener listener) {
        listeners.add(listener);
    }

    void removeListener(SessionListener listener) {
        listeners.remove(listener);
    }

    /** Marks the session as connected; returns the callbacks that notify the application. */
    List<Runnable> connect(FirstConnection first) {
        boolean isFirst = state == SessionState.CONNECTING;
        state = SessionState.CONNECTED;
        List<Runnable> calls =
                new ArrayList<>(notifyListeners(isFirst ? SessionEvent.CONNECTED : SessionEvent.RECONNECTED));
        if (isFirst) {
            calls.add(first.completion(Objects.requireNonNull(info, "it is served")));
        }
        return calls;
    }

    /**
     * Marks the session as suspended; returns the callbacks that report this, or none unless the state was CONNECTED.
     */
    List<Runnable> suspend() {
        if (state != SessionState.CONNECTED) {
            return List.of();
        }
        state = SessionState.SUSPENDED;
        return notifyListeners(SessionEvent.SUSPENDED);
    }

    void servedAs(SessionInfo session, String ensemble) {
        ensembleId = ensemble;
        info = session;
    }

    /** Raises the highest zxid seen. Only the event loop calls this method, so the update need not be atomic. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void saw(long zxid) {
        lastZxidSeen = Math.max(lastZxidSeen, zxid);
    }

    /** The callbacks that notify the listeners. */
    List<Runnable> notifyListeners(SessionEvent event) {
        return listeners.stream()
                .<Runnable>map(listener -> () -> listener.sessionChanged(event))
                .toList();
    }
}
