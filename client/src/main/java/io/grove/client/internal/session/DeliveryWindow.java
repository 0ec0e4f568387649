package io.grove.client.internal.session;

import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.transport.Loop;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the frames that accumulate behind a slow callback: those on their way from a member, and those received but
 * not yet passed to the program, whatever streams they came from. Used on the loop.
 */
final class DeliveryWindow {
    static final int FRAMES_MAX = 16;

    private final Loop loop;
    private final CallbackQueue callbacks;
    private final Runnable takeMore;

    /** Frames whose callbacks have run, and which still count among the others. */
    private final AtomicInteger finished = new AtomicInteger();

    private int frames;

    /** With the step that allows the current stream to send one more frame. */
    DeliveryWindow(Loop loop, CallbackQueue callbacks, Runnable takeMore) {
        this.loop = loop;
        this.callbacks = callbacks;
        this.takeMore = takeMore;
    }

    /** Number of frames that a new stream may send at first: the one that says that it is open, and the free room. */
    int firstFrames() {
        return 1 + Math.max(0, FRAMES_MAX - frames);
    }

    /** Counts a received frame with callbacks. */
    void received() {
        frames++;
    }

    /** Whether the member still has so much room that it need not learn of more immediately. */
    boolean isAmple() {
        return frames < FRAMES_MAX / 2;
    }

    /**
     * Passes the callbacks of a received frame to the program. While there is ample room, their end does not wake the
     * loop: the next frame or tick gives the room back.
     */
    void deliver(List<Runnable> calls) {
        giveRoom();
        boolean isUrgent = !isAmple();
        callbacks.post(calls, () -> {
            finished.incrementAndGet();
            if (isUrgent) {
                loop.execute(this::giveRoom);
            }
        });
    }

    /** Allows a further frame for each one whose callbacks have run. */
    void giveRoom() {
        for (int left = finished.getAndSet(0); left > 0; left--) {
            frames--;
            if (frames < FRAMES_MAX) {
                takeMore.run();
            }
        }
    }

    /** Whether the client reads no frames, so that it cannot notice whether the member is alive. */
    boolean isFull() {
        return frames >= FRAMES_MAX;
    }
}
