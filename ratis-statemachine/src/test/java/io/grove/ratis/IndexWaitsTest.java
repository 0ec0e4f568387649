package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IndexWaitsTest {
    @Test
    void aWaitEndsWithTheFirstZxidThatIncludesItsIndex() {
        IndexWaits waits = new IndexWaits();
        List<String> ended = new ArrayList<>();
        waits.applied(3, 30);
        for (long index : List.of(6L, 4L, 3L, 9L)) {
            waits.await(index, zxid -> ended.add(index + " at " + zxid));
        }

        waits.applied(4, 40);
        waits.applied(8, 80);

        assertThat(ended).containsExactly("3 at 30", "4 at 40", "6 at 80");
    }
}
