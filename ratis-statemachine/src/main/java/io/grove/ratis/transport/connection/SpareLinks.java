package io.grove.ratis.transport.connection;

import io.grove.thread.Daemons;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to each member briefly after its request has completed. A candidate sends two requests in a row,
 * and as a leader opens a connection for entries: with TLS, each new connection would delay the election by a
 * handshake. For the same reason it keeps a connection whose handshake has outlasted an election. Thread-safe.
 */
public final class SpareLinks {
    private final long ageMaxMs;
    private final Map<RaftPeerId, Spare> spares = new ConcurrentHashMap<>();
    private final Map<RaftPeerId, CompletableFuture<Void>> beingOpened = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    /** Opens a connection, within a time limit. */
    public interface Opening {
        Link open() throws IOException;
    }

    /**
     * @param ageMaxMs how long a connection is kept; an older one may have been dropped by the network, which shows
     *     only after a timeout
     */
    public SpareLinks(long ageMaxMs) {
        this.ageMaxMs = ageMaxMs;
    }

    private record Spare(Link link, Timestamp since) {
        boolean isUsable(long ageMaxMs) {
            return since.elapsedTimeMs() <= ageMaxMs && link.isQuiet();
        }

        void close() {
            try {
                link.close();
            } catch (IOException e) {
                // A failure to close is ignored: the connection is unusable either way.
            }
        }
    }

    /** Keeps a connection that has no pending request. */
    public void keep(RaftPeerId peer, Link link) {
        Spare before = spares.put(peer, new Spare(link, Timestamp.currentTime()));
        if (before != null) {
            before.close();
        }
        if (isClosed) {
            close();
        }
    }

    /** The kept connection, which belongs to the caller from now on; null if there is none that can be used. */
    public @Nullable Link take(RaftPeerId peer) {
        Spare spare = spares.remove(peer);
        if (spare == null || spare.isUsable(ageMaxMs)) {
            return spare == null ? null : spare.link();
        }
        spare.close();
        return null;
    }

    /**
     * Returns the kept connection, or a new one. An interrupt ends the wait but not the connection attempt, whose
     * result the next caller gets. Ratis interrupts its requests when an election times out, so on a machine so busy
     * that a handshake takes longer, no member would otherwise ever be elected.
     */
    public Link takeOrAwait(RaftPeerId peer, Opening opening) throws IOException {
        Link spare = take(peer);
        if (spare != null) {
            return spare;
        }
        try {
            opened(peer, opening).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the connection to " + peer + " is not open yet");
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        }
        spare = take(peer);
        // Another caller may have taken the connection first.
        return spare == null ? opening.open() : spare;
    }

    /** Completes when a usable connection is kept for the next caller. */
    public CompletableFuture<Void> prepare(RaftPeerId peer, Opening opening) {
        // A connection that is already kept is replaced, because it could be too old by the time it is needed.
        discard(peer);
        return opened(peer, opening);
    }

    /**
     * Like {@link #prepare}, with an attempt that begins after this call. The end of an earlier attempt says nothing
     * about the network's present state.
     */
    public CompletableFuture<Void> prepareAfresh(RaftPeerId peer, Opening opening) {
        return beingOpened
                .getOrDefault(peer, CompletableFuture.completedFuture(null))
                .exceptionally(_ -> null)
                .thenCompose(_ -> prepare(peer, opening));
    }

    /** Opens a connection in the background, unless one is kept that will last for a while. */
    public void ensure(RaftPeerId peer, Opening opening) {
        Spare spare = spares.get(peer);
        if (spare == null || spare.since().elapsedTimeMs() > ageMaxMs / 2) {
            var _ = prepare(peer, opening);
        }
    }

    /** Closes the kept connection, if there is one. */
    private void discard(RaftPeerId peer) {
        Spare spare = spares.remove(peer);
        if (spare != null) {
            spare.close();
        }
    }

    /** Completes when a connection is kept. At most one connection to each member is being opened at a time. */
    private CompletableFuture<Void> opened(RaftPeerId peer, Opening opening) {
        return beingOpened.compute(peer, (id, earlier) -> {
            if (earlier != null && !earlier.isDone()) {
                return earlier;
            }
            return spares.containsKey(id)
                    ? CompletableFuture.completedFuture(null)
                    : CompletableFuture.runAsync(() -> openAndKeep(id, opening), SpareLinks::onNewThread);
        });
    }

    private void openAndKeep(RaftPeerId peer, Opening opening) {
        try {
            keep(peer, opening.open());
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    public static void onNewThread(Runnable task) {
        Daemons.create("grove-raft-connect", task).start();
    }

    public void close() {
        isClosed = true;
        spares.keySet().forEach(this::discard);
    }
}
