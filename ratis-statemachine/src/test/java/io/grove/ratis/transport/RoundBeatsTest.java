package io.grove.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.ratis.TestGroup;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;

class RoundBeatsTest {
    private volatile boolean isRoundWaiting = true;
    private final RoundBeats beats = new RoundBeats(() -> isRoundWaiting, () -> {});

    @Test
    void aChosenFollowerIsOwedAHeartbeatUntilItAnswersOneThatWasSentLater() {
        long begun = Timestamp.currentTimeNanos();
        assertThat(beats.ask(begun, true)).isTrue();

        beats.answered(begun, true);
        assertThat(beats.waitMs()).isZero();
        beats.answered(begun + 1, true);
        assertThat(beats.waitMs()).isPositive();
    }

    @Test
    void aSpareIsNotCalledSoonAfterItsLastCall() {
        long inAnHour = Timestamp.currentTimeNanos() + TimeUnit.HOURS.toNanos(1);
        assertThat(beats.ask(inAnHour, false)).isTrue();
        beats.answered(inAnHour + 1, true);

        assertThat(beats.ask(inAnHour + 2, false)).isFalse();
        assertThat(beats.waitMs()).isPositive().isLessThan(Long.MAX_VALUE);
    }

    @Test
    void aSpareStepsInOnlyWhileTheRoundWaits() {
        long first = Timestamp.currentTimeNanos();
        beats.ask(first, true);
        beats.answered(first + 1, true);
        beats.ask(first + 2, false);

        await().atMost(TestGroup.LIMIT).until(() -> beats.waitMs() == 0);
        isRoundWaiting = false;
        await().atMost(TestGroup.LIMIT).until(() -> beats.waitMs() == Long.MAX_VALUE);
    }

    @Test
    void entriesGetTimeToServeTheRound() {
        beats.ask(Timestamp.currentTimeNanos(), true);

        assertThat(beats.waitBesideMs(0)).isPositive();
        assertThat(beats.waitBesideMs(1_000)).isZero();
    }
}
