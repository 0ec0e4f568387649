package io.grove.server.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.tree.SessionId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconnectStormTest {
    private static final long TICK_MS = 1_000;

    private final ReconnectStorm storm = new ReconnectStorm();

    @ParameterizedTest
    @CsvSource({"0, 5", "4, 9", "60, 20"})
    void aLongerRushOutlastsALongerStall(long seconds, long secondsAfter) {
        long nowMs = 0;
        for (; nowMs <= seconds * 1_000; nowMs += TICK_MS) {
            attach(ReconnectStorm.SESSIONS_MIN, nowMs);
            assertThat(storm.isOn(nowMs, 1_000)).isTrue();
        }
        for (; nowMs <= (seconds + secondsAfter) * 1_000; nowMs += TICK_MS) {
            assertThat(storm.isOn(nowMs, 1_000)).isTrue();
        }
        assertThat(storm.isOn(nowMs, 1_000)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"999, false", "1000, true"})
    void aLargeEnsembleNeedsAHundredthOfItsSessions(int attached, boolean isOn) {
        attach(attached, 0);

        assertThat(storm.isOn(0, 100_000)).isEqualTo(isOn);
    }

    private void attach(int sessions, long nowMs) {
        for (int i = 1; i <= sessions; i++) {
            storm.attached(new SessionId(i), nowMs);
        }
    }
}
