package io.grove.server.heap;

import static io.grove.server.heap.HeapSizing.BUSY_BYTES_PER_S;
import static io.grove.server.heap.HeapSizing.IN_USE_BYTES_PER_S;
import static io.grove.server.heap.HeapSizing.LONG_IDLE_S;
import static io.grove.server.heap.HeapSizing.SHRINKING_S;
import static io.grove.server.heap.HeapSizing.SHRINK_DELAY_MAX_S;
import static io.grove.server.heap.HeapSizing.SHRINK_DELAY_MIN_S;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapSizingTest {
    private final List<String> calls = new ArrayList<>();
    private long allocated;
    private long used;

    private final HeapSizing sizing = new HeapSizing(new Heap() {
        @Override
        public long takeAllocatedBytes() {
            return allocated;
        }

        @Override
        public long usedBytes() {
            return used;
        }

        @Override
        public void keepWhole() {
            calls.add("whole");
        }

        @Override
        public void beginShrinking() {
            calls.add("begin");
        }

        @Override
        public void compact() {
            calls.add("compact");
        }

        @Override
        public void endShrinking() {
            calls.add("end");
        }
    });

    private void pass(int seconds, long bytesEach) {
        allocated = bytesEach;
        for (int i = 0; i < seconds; i++) {
            sizing.tick();
        }
    }

    /** Applies load, and returns the idle seconds until the heap begins to shrink. */
    private int idleSecondsUntilShrink() {
        pass(5, BUSY_BYTES_PER_S);
        calls.clear();
        int seconds = 0;
        for (; calls.isEmpty(); seconds++) {
            pass(1, 0);
        }
        return seconds;
    }

    @Test
    void shrinksOnceWhenIdleAndGrowsUnderLoad() {
        pass(1_000, BUSY_BYTES_PER_S);
        assertThat(calls).containsExactly("whole");

        pass(100_000, IN_USE_BYTES_PER_S - 1);
        assertThat(calls).containsExactly("whole", "begin", "compact", "end");

        pass(1_000, BUSY_BYTES_PER_S);
        assertThat(calls).containsExactly("whole", "begin", "compact", "end", "whole");
    }

    @Test
    void postponesTheFullCollectionWhileClientsWrite() {
        pass(1_000, BUSY_BYTES_PER_S - 1);
        pass(1, 0);
        pass(1_000, BUSY_BYTES_PER_S - 1);
        assertThat(calls).containsExactly("whole", "begin", "end");

        used = HeapSizing.COMPACTED_BYTES_MAX + 1; // Garbage of the light load.
        pass(1_000, 0);
        assertThat(calls).containsExactly("whole", "begin", "end", "compact");
    }

    @Test
    void dropsAPostponedFullCollectionIfTheStateHasGrown() {
        pass(1_000, BUSY_BYTES_PER_S - 1);
        used = 1 << 30;
        pass(1_000, 0);

        assertThat(calls).containsExactly("whole", "begin", "end");
    }

    @Test
    void loadCancelsAPostponedFullCollection() {
        pass(1_000, BUSY_BYTES_PER_S - 1);
        pass(10, BUSY_BYTES_PER_S);
        pass(SHRINK_DELAY_MIN_S - 1, 0);

        assertThat(calls).containsExactly("whole", "begin", "end", "whole");
    }

    @Test
    void doesNotStopAMemberWithALargeState() {
        used = HeapSizing.COMPACTED_BYTES_MAX + 1;
        pass(1_000, 0);

        assertThat(calls).containsExactly("whole", "begin", "end");
    }

    @Test
    void loadEndsTheShrinkingWithoutACompleteCollection() {
        pass(SHRINK_DELAY_MIN_S + SHRINKING_S - 3, 0);
        pass(1_000, BUSY_BYTES_PER_S);

        assertThat(calls).containsExactly("whole", "begin", "whole");
    }

    @Test
    void singleBusySecondsAreNoLoad() {
        for (int i = 0; i < 20; i++) {
            pass(1, 10 * BUSY_BYTES_PER_S);
            pass(14, 0);
        }

        assertThat(calls).containsExactly("whole", "begin", "compact", "end");
    }

    @Test
    void waitsLongerWhileLoadComesBackSoon() {
        List<Integer> waits = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            waits.add(idleSecondsUntilShrink());
        }
        assertThat(waits).containsExactly(30, 30, 60, 120, 240, 480, SHRINK_DELAY_MAX_S, SHRINK_DELAY_MAX_S);

        pass(LONG_IDLE_S, 0);
        assertThat(idleSecondsUntilShrink()).isEqualTo(SHRINK_DELAY_MIN_S);
    }
}
