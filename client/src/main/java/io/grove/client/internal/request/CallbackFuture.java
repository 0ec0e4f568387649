package io.grove.client.internal.request;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that one {@link CallbackQueue} completes. A callback in this queue that waited for it would wait for itself,
 * and silence the client. So it gets an exception instead.
 */
final class CallbackFuture<T> extends CompletableFuture<T> {
    private final CallbackQueue queue;

    /** The answer that this future depends on. When that has come, other threads may still be at work for this one. */
    private final CompletableFuture<?> answer;

    CallbackFuture(CallbackQueue queue) {
        this.queue = queue;
        this.answer = this;
    }

    private CallbackFuture(CallbackQueue queue, CompletableFuture<?> answer) {
        this.queue = queue;
        this.answer = answer;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CallbackFuture<>(queue, answer);
    }

    @Override
    public T join() {
        refuseToWaitForItself();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        refuseToWaitForItself();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (timeout > 0) {
            refuseToWaitForItself();
        }
        return super.get(timeout, unit);
    }

    private void refuseToWaitForItself() {
        if (!isDone() && !answer.isDone() && queue.isCurrentThread()) {
            throw new IllegalStateException(
                    "called on the callback thread, which would deadlock; use thenCompose() or a similar method");
        }
    }
}
