package io.grove.server.shares;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class FairWorkTest {
    private static final int WAITING_MAX = 8;

    private final ArrayDeque<Runnable> thread = new ArrayDeque<>();
    private final FairWork work = new FairWork(thread::add, 1, WAITING_MAX, RejectedExecutionException::new);
    private final List<String> done = new ArrayList<>();

    @Test
    void tasksRunRoundRobinByAddressThenUserThenConnection() {
        var _ = List.of(
                submit("a", "ann", 1),
                submit("a", "ann", 1),
                submit("a", "ann", 2),
                submit("a", "ben", 3),
                submit("b", "ann", 4),
                submit("b", "ann", 4));

        runAll();

        assertThat(done).containsExactly("a ann 1", "b ann 4", "a ben 3", "b ann 4", "a ann 2", "a ann 1");
    }

    @Test
    void theLargestHolderLosesWaitingTasksAndNothingPilesUpInTheExecutor() {
        List<CompletableFuture<Boolean>> greedy = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            greedy.add(submit("a", "", i));
        }
        CompletableFuture<Boolean> modest = submit("b", "", 0);
        assertThat(thread).hasSize(1);

        runAll();

        assertThat(modest).isCompleted();
        assertThat(done).hasSize(WAITING_MAX).element(1).isEqualTo("b  0");
        assertThat(greedy.stream().filter(CompletableFuture::isCompletedExceptionally))
                .hasSize(100 - WAITING_MAX + 1);
    }

    @Test
    void aFailureReachesItsOwnerOnly() {
        CompletableFuture<String> failing = work.submit(new Owner("a", "", 0), () -> {
            throw new IllegalStateException("on purpose");
        });
        runAll();
        CompletableFuture<Boolean> next = submit("a", "", 0);
        runAll();

        assertThat(failing).isCompletedExceptionally();
        assertThat(next).isCompleted();
    }

    private CompletableFuture<Boolean> submit(String address, String user, int connection) {
        return work.submit(
                new Owner(address, user, connection), () -> done.add(address + " " + user + " " + connection));
    }

    private void runAll() {
        while (!thread.isEmpty()) {
            thread.removeFirst().run();
        }
    }
}
