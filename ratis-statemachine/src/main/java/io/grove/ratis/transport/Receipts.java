package io.grove.ratis.transport;

import io.grove.ratis.transport.connection.EntryStream;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.Link;
import io.grove.ratis.transport.connection.Probe;
import io.grove.ratis.transport.connection.Receipt;
import io.grove.ratis.transport.connection.StreamMonitor;
import io.grove.thread.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of the {@link SilenceRule}, for one connection. After a {@link Probe} has asked for it, a timer
 * sends a {@link Receipt} whenever the sender would otherwise hear nothing although the connection works: while a large
 * message arrives, and while a request waits for the disk or a lock.
 *
 * <p>The connection's thread calls all methods except {@link #sent}.
 */
final class Receipts implements StreamMonitor, AutoCloseable {
    private static final int CHECKS_PER_LIMIT = 4;

    /**
     * The connection is closed after this many idle checks, which take four times the silence limit. A sender probes
     * twice within that limit, so by then it has abandoned the connection.
     */
    private static final int IDLE_CHECKS_MAX = 4 * CHECKS_PER_LIMIT;

    private final Consumer<Frame> heartbeats;
    private final AtomicBoolean hasArrived = new AtomicBoolean();
    private final AtomicBoolean hasSent = new AtomicBoolean();
    private volatile boolean isInsideMessage;
    private volatile boolean isHandling;
    private volatile boolean isHeartbeatDue;

    // Where receipts are written. Guarded by this object.
    private Output output;
    private Closeable connection;
    private int idleChecks;

    // The leader's heartbeat, replayed locally while a large message arrives. Used by the connection's thread only.
    private @Nullable Frame heartbeat;

    /** Each connection has its own timer, because sending a receipt can block. */
    private @Nullable ScheduledExecutorService timer;

    private interface Output {
        void send(byte[] frame) throws IOException;
    }

    /** The handler gets the heartbeats that are replayed while a leader's message arrives slowly. */
    Receipts(Link link, Consumer<Frame> heartbeats) {
        this.heartbeats = heartbeats;
        this.output = link.out()::write;
        this.connection = link;
        link.onRead(this::arrived);
    }

    /** Responds to a probe, and starts the timer at the first one. */
    synchronized void probed(byte[] body) throws IOException {
        // A connection may be set up twice, because the winner of an election reuses it for entries.
        if (timer == null || body.length > 0) {
            setUp(Probe.decode(body));
        }
        output.send(Receipt.ALIVE.encode());
        sent();
    }

    private void setUp(Probe probe) {
        heartbeat = probe.heartbeat().length == 0 ? null : new Frame(Probe.CODE, probe.heartbeat());
        if (timer == null) {
            long periodMs = Math.max(1, probe.silenceMaxMs() / CHECKS_PER_LIMIT);
            timer = Daemons.timer("grove-raft-receipts");
            Future<?> _ = timer.scheduleWithFixedDelay(this::check, periodMs, periodMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Switches the connection to a non-blocking {@link EntryStream}, never while a receipt is being written. */
    synchronized EntryStream stream(Link link, int messageBytesMax) throws IOException {
        EntryStream stream = new EntryStream(link, messageBytesMax, this);
        output = stream::send;
        connection = stream;
        return stream;
    }

    private void arrived() {
        isInsideMessage = true;
        hasArrived.set(true);
        if (isHeartbeatDue && heartbeat != null) {
            isHeartbeatDue = false;
            isHandling = true;
            heartbeats.accept(heartbeat);
            isHandling = false;
        }
    }

    /** Records that a message is complete, and that the thread is busy with it until {@link #handled}. */
    void handling() {
        isHandling = true;
        isInsideMessage = false;
        isHeartbeatDue = false;
    }

    void handled() {
        isHandling = false;
    }

    @Override
    public void sent() {
        hasSent.set(true);
    }

    private synchronized void check() {
        boolean isNew = hasArrived.getAndSet(false);
        boolean hasResponded = hasSent.getAndSet(false);
        boolean isActive = isNew || isHandling;
        idleChecks = isActive ? 0 : idleChecks + 1;
        try {
            if (isNew && isInsideMessage) {
                isHeartbeatDue = true;
                output.send(Receipt.RECEIVING.encode());
            } else if (isActive && !hasResponded) {
                output.send(Receipt.ALIVE.encode());
            } else if (idleChecks >= IDLE_CHECKS_MAX) {
                CallServer.close(connection);
            }
        } catch (IOException e) {
            CallServer.close(connection);
        }
    }

    @Override
    public long beforeWait() {
        handled();
        return Long.MAX_VALUE;
    }

    @Override
    public void afterWait(EntryStream stream, boolean hasReceived) {
        if (hasReceived) {
            arrived();
        }
    }

    @Override
    public boolean consumes(Frame frame) {
        handling();
        return false;
    }

    @Override
    public void close() {
        if (timer != null) {
            timer.shutdownNow();
        }
    }
}
