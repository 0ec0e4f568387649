package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.transport.SocketRpcType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InlineAnswersTest {
    private final InlineAnswers answers =
            new InlineAnswers(Executors.newSingleThreadExecutor(task -> new Thread(task, "pool")));

    @AfterEach
    void stop() {
        answers.shutdownNow();
    }

    @Test
    void theThreadsThatCompleteAnAppendAnswerIt() throws Exception {
        assertThat(runnerOfATaskOf("writer", answers::logIsWrittenHere)).isEqualTo("writer");
        assertThat(runnerOfATaskOf(SocketRpcType.RECEIVING_THREAD, () -> {})).isEqualTo(SocketRpcType.RECEIVING_THREAD);
    }

    @Test
    void tasksOfOtherThreadsMayWaitAndStayWithThePool() throws Exception {
        answers.logIsWrittenHere();

        assertThat(runnerOfATaskOf("appender", () -> {})).isEqualTo("pool");
    }

    private String runnerOfATaskOf(String thread, Runnable before) throws Exception {
        CompletableFuture<String> runner = new CompletableFuture<>();
        Runnable submitting = () -> {
            before.run();
            answers.execute(() -> runner.complete(Thread.currentThread().getName()));
        };
        new Thread(submitting, thread).start();
        return runner.get(20, TimeUnit.SECONDS);
    }
}
