package io.grove.server.shares;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.access.Tenant;
import io.grove.tree.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairTenantExecutorTest {
    private final ArrayDeque<Runnable> thread = new ArrayDeque<>();
    private final List<Long> pauses = new ArrayList<>();
    private final FairTenantExecutor fair = new FairTenantExecutor(thread::addLast, (turn, nanos) -> {
        pauses.add(nanos);
        thread.addLast(turn);
    });
    private final List<String> done = new ArrayList<>();

    private void submit(String tenant, String name) {
        fair.execute(new FairTenantExecutor.Task(
                tenant.isEmpty()
                        ? null
                        : new Tenant(
                                tenant, ZnodePath.ROOT.child(tenant), new Tenant.Limits(0, 0, 0, 0, 4_000, 0), false),
                () -> done.add(name)));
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
        assertThat(pauses).as("16,000 tasks a second").hasSize(125).containsOnly(500_000L);
    }
}
