package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ApplySignalTest {
    private final ApplySignal signal = new ApplySignal();

    @Test
    void signalsBeforeTheWaitEndItOnce() throws InterruptedException {
        signal.signal();
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
    }

    @Test
    void aThreadThatDoesNotWaitTakesNoStep() {
        assertThat(signal.offer(() -> {})).isFalse();
    }

    @Test
    void theWaitingThreadTakesAStepAndIsBusyMeanwhile() throws Exception {
        CompletableFuture<String> runner = new CompletableFuture<>();
        CompletableFuture<Boolean> takesAnother = new CompletableFuture<>();
        Runnable step = () -> {
            runner.complete(Thread.currentThread().getName());
            takesAnother.complete(signal.offer(() -> {}));
        };
        FutureTask<Boolean> waiting = new FutureTask<>(() -> signal.await(20, TimeUnit.SECONDS));
        new Thread(waiting, "apply").start();

        await().until(() -> signal.offer(step));

        assertThat(waiting.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(runner).isCompletedWithValue("apply");
        assertThat(takesAnother).isCompletedWithValue(false);
    }
}
