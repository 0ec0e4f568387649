package io.grove.server.peer;

import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.replication.MemberStream;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Carries a stream on a connection to the Raft port. A single command or read index request is sent by the submitting
 * thread, to avoid a thread handoff. Under load the stream's own thread sends, and commands are batched meanwhile.
 */
final class SocketCarrier {
    /** Commands less than this time apart come from concurrent writes, because no response arrives that fast. */
    private static final long SEQUENTIAL_GAP_NS = 200_000;

    private final PeerStream stream;
    private final MemberStream socket;
    private final Ticker ticker;

    /** The holder of this lock may take a frame and send it. Only the stream's own thread blocks on it. */
    private final ReentrantLock sendLock = new ReentrantLock();

    // Guarded by {@code sendLock}.
    private long sentAtNanos;
    private boolean isUnderLoad;

    /** Takes ownership of an open connection. */
    SocketCarrier(PeerStream stream, MemberStream socket, Ticker ticker) {
        this.stream = stream;
        this.socket = socket;
        this.ticker = ticker;
        this.sentAtNanos = ticker.nanos() - SEQUENTIAL_GAP_NS;
    }

    /** Carries the stream until it ends. The calling thread becomes the stream's own thread. */
    void run() {
        try (socket) {
            stream.carryBy(this);
            while (true) {
                drain();
                byte[] message = socket.receive(Long.MAX_VALUE);
                if (message != null) {
                    stream.received(ForwardResponse.parseFrom(message));
                }
            }
        } catch (IOException | RuntimeException | Error end) {
            stream.broken(end);
        }
    }

    private void drain() throws IOException {
        sendLock.lock();
        try {
            while (hasSentFrame()) {
                // Send until the queue is empty or the socket is backed up.
            }
        } finally {
            sendLock.unlock();
        }
    }

    private boolean hasSentFrame() throws IOException {
        ForwardRequest frame = socket.isBackedUp() ? null : stream.nextFrame();
        if (frame == null) {
            return false;
        }
        if (frame.hasCommands()) {
            isUnderLoad = frame.getCommands().getEnvelopesCount() > 1;
            sentAtNanos = ticker.nanos();
        }
        socket.send(frame.toByteArray());
        return true;
    }

    /** Signals that frames are ready to be sent. Thread-safe; does not block. */
    void send() {
        if (!hasSentImmediately() || stream.hasFrames()) {
            socket.wake();
        }
    }

    /** Tries to send on the calling thread. The caller may hold the state lock, so this must be quick. */
    private boolean hasSentImmediately() {
        if (!sendLock.tryLock()) {
            return false;
        }
        try {
            boolean isSequential = !isUnderLoad && ticker.nanos() - sentAtNanos >= SEQUENTIAL_GAP_NS;
            return (isSequential || !stream.hasCommands()) && stream.hasSmallBacklog() && hasSentFrame();
        } catch (IOException | RuntimeException e) {
            // The stream's own thread detects the closed socket and reports it.
            socket.close();
            return false;
        } finally {
            sendLock.unlock();
        }
    }

    /** Closes the connection. Thread-safe. */
    void cancel() {
        socket.close();
    }
}
