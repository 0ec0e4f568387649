package io.grove.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerialDrainTest {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<String> runs = new ArrayList<>();
    private final SerialDrain drain = new SerialDrain(tasks::add, this::drain);

    /** Two further requests arrive during the first run. */
    private void drain() {
        runs.add("drain");
        if (runs.size() == 1) {
            drain.request();
            drain.request();
        }
    }

    @Test
    void requestsDuringARunGiveOneMoreRunBehindOtherTasks() {
        drain.request();
        tasks.add(() -> runs.add("other"));

        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }

        assertThat(runs).containsExactly("drain", "other", "drain");
    }
}
