package io.grove.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.fake.BlockedJdkTimer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CallbackThreadsTest {
    private static final int MANY = 100;
    private static final long TIMEOUT_SECONDS = 60;

    private final List<Thread> started = new CopyOnWriteArrayList<>();
    private final CallbackThreads threads = new CallbackThreads(2, task -> {
        Thread thread = new Thread(task, "callback-test");
        started.add(thread);
        thread.setDaemon(true);
        return thread;
    });

    @Test
    void callbackMayWaitForALaterCallback() throws InterruptedException {
        runCallbacksThatWaitForEachOther();
    }

    private void runCallbacksThatWaitForEachOther() throws InterruptedException {
        CountDownLatch all = new CountDownLatch(MANY);
        CountDownLatch done = new CountDownLatch(MANY);
        for (int i = 0; i < MANY; i++) {
            threads.execute(() -> {
                all.countDown();
                await(all);
                done.countDown();
            });
        }
        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void threadsAreAddedWhileTheApplicationBlocksTheJdkTimer() throws InterruptedException {
        BlockedJdkTimer timer = new BlockedJdkTimer();
        try (timer) {
            runCallbacksThatWaitForEachOther();
        }
    }

    /** In each round, the last callback is submitted after all others have started, and no callback follows it. */
    @Test
    void lastCallbackRunsAlthoughAllThreadsAreBlocked() throws InterruptedException {
        for (int round = 0; round < 5; round++) {
            CountDownLatch last = new CountDownLatch(1);
            CountDownLatch begun = new CountDownLatch(2);
            for (int i = 0; i < 2; i++) {
                threads.execute(() -> {
                    begun.countDown();
                    await(last);
                });
            }
            assertThat(begun.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            threads.execute(last::countDown);
            assertThat(last.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void cpuBoundCallbacksGetNoAdditionalThreads() throws InterruptedException {
        CountDownLatch done = new CountDownLatch(MANY);
        for (int i = 0; i < MANY; i++) {
            threads.execute(() -> {
                long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(20);
                while (System.nanoTime() - end < 0) {
                    Thread.onSpinWait();
                }
                done.countDown();
            });
        }
        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        // On a busy machine, computing threads may briefly appear blocked.
        assertThat(started).hasSizeLessThan(6);
    }

    /** Sequential callbacks rotate among the threads, so no thread is idle for long. */
    @Test
    void additionalThreadsEndThoughCallbacksContinue() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(MANY);
        CountDownLatch released = new CountDownLatch(1);
        for (int i = 0; i < MANY; i++) {
            threads.execute(() -> {
                begun.countDown();
                await(released);
            });
        }
        assertThat(begun.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        // Releases the callbacks from the pool's own timer, so that its checks for blocked threads end while the
        // callbacks still block.
        var _ = CallbackThreads.TIMER.schedule(released::countDown, 50, TimeUnit.MILLISECONDS);
        await(released);

        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (aliveThreads() > 2 && System.nanoTime() - end < 0) {
            CountDownLatch done = new CountDownLatch(1);
            threads.execute(done::countDown);
            await(done);
        }
        assertThat(aliveThreads()).isLessThanOrEqualTo(2);
    }

    private long aliveThreads() {
        return started.stream().filter(Thread::isAlive).count();
    }

    /** Simulates a process that has reached the system's thread limit. */
    @Test
    void noCallbackIsLostWhileNoThreadCanBeStarted() throws InterruptedException {
        AtomicInteger failures = new AtomicInteger();
        CallbackThreads starved = new CallbackThreads(2, task -> {
            Thread thread = new Thread(task, "callback-test") {
                @Override
                public synchronized void start() {
                    if (failures.incrementAndGet() <= 3) {
                        throw new OutOfMemoryError("unable to create native thread (thrown by a test)");
                    }
                    super.start();
                }
            };
            thread.setDaemon(true);
            return thread;
        });
        CountDownLatch done = new CountDownLatch(2);

        starved.execute(done::countDown);
        starved.execute(done::countDown);

        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void everyCallbackRunsOnce() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        CountDownLatch done = new CountDownLatch(10 * MANY);
        for (int i = 0; i < 10 * MANY; i++) {
            threads.execute(() -> {
                runs.incrementAndGet();
                done.countDown();
            });
        }
        assertThat(done.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(runs).hasValue(10 * MANY);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
