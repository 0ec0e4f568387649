package reproductions.support;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.util.Timestamp;

/** Checks and waits for the steps that prepare a bug. None of them throws an {@link AssertionError}. */
public final class Scenario {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private Scenario() {}

    public static void require(boolean condition, String expectation) {
        if (!condition) {
            throw new BrokenScenarioException("The scenario requires that " + expectation);
        }
    }

    public static void await(String expectation, Callable<Boolean> condition) {
        if (!holdsWithin(TIMEOUT, condition)) {
            throw new BrokenScenarioException("Timed out waiting until " + expectation);
        }
    }

    public static <T> T await(Future<T> future) {
        try {
            return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new BrokenScenarioException("A step did not complete normally", e);
        }
    }

    /** Returns whether the condition becomes true in time. Use it to assert that Ratis makes progress. */
    public static boolean holdsWithin(Duration timeout, Callable<Boolean> condition) {
        Timestamp start = Timestamp.currentTime();
        while (!call(condition)) {
            if (start.elapsedTimeMs() > timeout.toMillis()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    /** Runs a step that may block on a new daemon thread. */
    public static <T> CompletableFuture<T> inBackground(Callable<T> step) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                result.complete(step.call());
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    static <T> T call(Callable<T> step) {
        try {
            return step.call();
        } catch (Exception e) {
            throw new BrokenScenarioException("A step failed", e);
        }
    }
}
