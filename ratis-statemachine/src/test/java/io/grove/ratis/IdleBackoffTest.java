package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleBackoffTest {
    private final IdleBackoff backoff = new IdleBackoff(3);

    @Test
    void unchangedInputsRunTheTaskOncePerIdleInterval() {
        assertThat(duePeriods(13, "a")).containsExactly(0, 1, 2, 3, 6, 9, 12);
    }

    @Test
    void changeRunsTheTaskImmediatelyAndInTheFollowingPeriods() {
        assertThat(duePeriods(5, "a")).doesNotContain(4);

        assertThat(duePeriods(6, "b")).containsExactly(0, 1, 2, 3);
    }

    private List<Integer> duePeriods(int periods, String input) {
        return IntStream.range(0, periods)
                .filter(period -> backoff.isDue(List.of(input)))
                .boxed()
                .toList();
    }
}
