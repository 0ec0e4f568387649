package io.grove.server.shares;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TenantTurnsTest {
    private final ArrayDeque<Runnable> thread = new ArrayDeque<>();
    private final TenantTurns turns = new TenantTurns(thread::addLast, thread::addLast);
    private final List<String> done = new ArrayList<>();

    private void submit(String tenant, String name) {
        turns.execute(new TenantTurns.Task(tenant, () -> done.add(name)));
    }

    private void runAll() {
        while (!thread.isEmpty()) {
            thread.removeFirst().run();
        }
    }

    @Test
    void othersDoNotWaitForAThousandTasksOfOneTenant() {
        List<String> many =
                IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();
        many.forEach(name -> submit("noisy", name));
        submit("quiet", "quiet");
        submit("", "other");
        runAll();
        submit("noisy", "later");
        runAll();

        assertThat(done.subList(0, 10)).contains("quiet", "other");
        assertThat(done).hasSize(1_003).containsSubsequence(many).endsWith("later");
    }
}
