package io.grove.server.sim;

import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection to a member: a wire in each direction, with the member's session stream at the far end. When
 * the client abandons the connection, some sent frames may still arrive, and the member notices only later.
 */
final class SimTransport {
    private final SimEnsemble ensemble;
    private final SimNode node;
    private final SimClock clock;
    private final Listener listener;
    private final Wire up;
    private final Wire down;
    private final SessionStream stream;
    private long readsNothingUntilMs;
    private boolean isGivenUp;

    /**
     * Bytes sent since the outbox was last empty. A response that is still being computed delays the frames after it.
     */
    private long sentBytes;

    /** The client's end. */
    interface Listener {
        /**
         * Called when a frame arrives.
         * @param bytesAhead the bytes that were queued ahead of this frame in the member's outbox
         */
        void received(OutboundFrame frame, long bytesAhead);

        /** Called when the member's process has crashed. */
        void broken();
    }

    SimTransport(SimEnsemble ensemble, SimNode node, Listener listener) {
        this.ensemble = ensemble;
        this.node = node;
        this.clock = node.clock();
        this.listener = listener;
        this.up = new Wire(ensemble.time, ensemble.random, 3);
        this.down = new Wire(ensemble.time, ensemble.random, 3);
        this.stream =
                node.core().pipeline().streams().connect(Caller.ANONYMOUS, clock, this::drain, ResponseEncoder.NONE);
        node.whenCrashed(() -> down.send(this::crashed));
    }

    SimNode node() {
        return node;
    }

    private void crashed() {
        if (!isGivenUp) {
            listener.broken();
        }
    }

    void sendFrame(Consumer<SessionStream> frame) {
        sendFrame(SessionId.NONE, frame);
    }

    /** Sends a frame, and records it as a heartbeat of {@code alive} unless that is {@code SessionId.NONE}. */
    void sendFrame(SessionId alive, Consumer<SessionStream> frame) {
        up.send(() -> clock.execute(() -> {
            if (!alive.isNone() && !stream.outbox().isEnded()) {
                ensemble.expiries.seen(alive, node.id());
            }
            ensemble.expiries.arrived(alive);
            frame.accept(stream);
        }));
    }

    /** Abandons the connection from the client's side. */
    void giveUp() {
        isGivenUp = true;
        down.cut();
        if (ensemble.random.nextBoolean()) {
            up.cut();
        }
        int noticedMs = ensemble.random.nextInt(4) == 0 ? ensemble.random.nextInt(3_000) : ensemble.random.nextInt(20);
        clock.schedule(
                () -> {
                    up.cut();
                    stream.disconnected();
                },
                noticedMs);
    }

    /** Stops reading for a while, like a busy client. */
    void readNothing(long ms) {
        readsNothingUntilMs = ensemble.time.nowMs() + ms;
        clock.schedule(this::drain, ms);
    }

    private void drain() {
        if (isGivenUp || ensemble.time.nowMs() < readsNothingUntilMs) {
            return;
        }
        long waiting = stream.outbox().bytes();
        for (OutboundFrame frame = poll(); frame != null; frame = poll()) {
            long before = sentBytes;
            for (OutboundFrame sent : ensemble.oracle.sabotage.sent(frame)) {
                down.send(() -> listener.received(sent, before));
            }
            sentBytes += waiting - stream.outbox().bytes();
            waiting = stream.outbox().bytes();
        }
        sentBytes = stream.outbox().size() == 0 ? 0 : sentBytes;
    }

    private @Nullable OutboundFrame poll() {
        return stream.outbox().poll();
    }
}
