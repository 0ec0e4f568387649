package reproductions.support;

import java.util.concurrent.CompletableFuture;

/** Holds the threads that reach it until the test opens it. Closing the resource opens the gate for good. */
public final class Gate implements AutoCloseable {
    private final CompletableFuture<Thread> arrival = new CompletableFuture<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    /** Blocks until the gate is open. Like a stalled disk or a descheduled thread, it ignores interrupts. */
    public void pass() {
        arrival.complete(Thread.currentThread());
        opened.join();
    }

    public boolean isReached() {
        return arrival.isDone();
    }

    /** Waits for the first thread that reaches the gate, and returns it. */
    public Thread awaitArrival() {
        return Scenario.await(arrival);
    }

    public void open() {
        opened.complete(null);
    }

    @Override
    public void close() {
        open();
    }
}
