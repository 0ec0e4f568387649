package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OwnPausesTest {
    private static final long RECENT_MS = 1_600;
    private static final long TICK_MS = 200;

    private long nowMs;
    private final OwnPauses pauses = new OwnPauses(() -> TimeUnit.MILLISECONDS.toNanos(nowMs), RECENT_MS);

    private void run(long ms) {
        for (long endMs = nowMs + ms; nowMs < endMs; ) {
            nowMs += TICK_MS;
            pauses.tick();
        }
    }

    /** Covers RB-18. */
    @Test
    void aPauseExcusesSilenceFromItsEndUntilTheOthersCouldHaveResponded() {
        run(5_000);
        assertThat(pauses.recentMs()).isZero();

        nowMs += 3_000;
        assertThat(pauses.recentMs()).isEqualTo(3_000);
        pauses.tick();
        run(RECENT_MS);
        assertThat(pauses.recentMs()).isEqualTo(3_000);

        run(TICK_MS);
        assertThat(pauses.recentMs()).isZero();
    }
}
