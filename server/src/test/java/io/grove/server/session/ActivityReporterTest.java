package io.grove.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.sim.SimTime;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A member rejects returning clients while its confirmations are overdue. */
class ActivityReporterTest {
    private static final long TICK_MS = 250;

    /** A report takes one round trip to the leader, and another from there to a majority. */
    private static final long DISTANT_MS = 1_200;

    private final SimTime time = new SimTime();
    private final ConfirmationTimes times = new ConfirmationTimes(TICK_MS);
    private final ActivityReporter reporter = new ActivityReporter(
            new SessionRegistry(),
            new ActivityReporter.Ports(this::send, time, time, List::of, stamp -> {}),
            times,
            TICK_MS);
    private boolean isCutOff;

    private boolean send(ActivityReport report) {
        time.schedule(
                () -> {
                    if (!isCutOff) {
                        reporter.responseReceived(new Confirmation.Granted(report.stamp(), Set.of()));
                    }
                },
                DISTANT_MS);
        return true;
    }

    @Test
    void aDistantLeaderIsOverdueOnlyWhenItsConfirmationsStop() {
        time.repeat(reporter::tick, TICK_MS);
        time.advance(TICK_MS + DISTANT_MS);
        for (int i = 0; i < 100; i++) {
            time.advance(100);
            assertThat(reporter.isOverdue()).isFalse();
        }

        isCutOff = true;
        time.advance(times.overdueMs() + 1);

        assertThat(reporter.isOverdue()).isTrue();
    }

    @Test
    void aClientWaitsLongerOnlyWhileConfirmationsKeepArriving() {
        assertThat(times.isLate(10_000, 2_999, 5_000)).isFalse();
        assertThat(times.isLate(10_000, 3_000, 3_000 - 2 * TICK_MS)).isTrue();
        assertThat(times.isLate(10_000, 4_999, 1_000)).isFalse();
        assertThat(times.isLate(10_000, 5_000, 0)).isTrue();
    }
}
