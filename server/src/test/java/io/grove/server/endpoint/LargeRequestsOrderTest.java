package io.grove.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeRequestsOrderTest {
    private final ArrayDeque<Runnable> thread = new ArrayDeque<>();
    private final LargeRequests requests = new LargeRequests(thread::add);
    private final List<Integer> done = new ArrayList<>();

    @Test
    void aRequestDoesNotWaitForManyLargerOnes() {
        for (int i = 0; i < 50; i++) {
            submit(8_000);
        }
        thread.removeFirst().run();
        submit(1_000);
        thread.removeFirst().run();

        assertThat(done).containsExactly(8_000, 1_000);
    }

    @Test
    void aRequestDoesNotWaitForeverForSmallerOnes() {
        submit(8_000);
        for (int i = 0; i < 20; i++) {
            submit(1_000);
            thread.removeFirst().run();
        }

        assertThat(done).contains(8_000);
    }

    private void submit(int bytes) {
        requests.submit(bytes, () -> done.add(bytes));
    }
}
