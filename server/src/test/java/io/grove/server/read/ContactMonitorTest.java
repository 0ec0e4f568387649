package io.grove.server.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.session.ConfirmationTimes;
import io.grove.server.sim.SimTime;
import org.junit.jupiter.api.Test;

class ContactMonitorTest {
    private static final long STALENESS_MAX_MS = 5_000;

    private final SimTime time = new SimTime();
    private final ContactMonitor monitor = new ContactMonitor(time, STALENESS_MAX_MS, new ConfirmationTimes(250));
    private long staleMs = -1;

    @Test
    void contactDependsOnTheStalenessOfTheLog() {
        assertThat(monitor.check()).isFalse();
        monitor.start(() -> staleMs);
        monitor.confirmed(time.nanos());
        assertThat(monitor.isInContact()).isFalse();

        staleMs = STALENESS_MAX_MS;
        assertThat(monitor.isInContact())
                .as("without waiting for the next check")
                .isTrue();
        assertThat(monitor.check()).isTrue();

        staleMs++;
        assertThat(monitor.check()).isFalse();
    }

    @Test
    void aLogThatIsCurrentProvesNothingWithoutAConfirmation() {
        staleMs = 0;
        monitor.start(() -> staleMs);
        assertThat(monitor.check()).isFalse();
        assertThat(monitor.staleMs()).isEqualTo(-1);

        monitor.confirmed(time.nanos());
        time.advance(STALENESS_MAX_MS);
        assertThat(monitor.check()).isTrue();
        assertThat(monitor.staleMs()).isEqualTo(STALENESS_MAX_MS);

        time.advance(1);
        assertThat(monitor.check()).isFalse();
    }

    @Test
    void memberLagsOnlyAfterItHasHadTimeToCatchUp() {
        staleMs = 60_000;
        monitor.start(() -> staleMs);
        confirmFor(STALENESS_MAX_MS);
        assertThat(monitor.isLagging(0)).isFalse();

        time.advance(STALENESS_MAX_MS);
        confirmFor(STALENESS_MAX_MS);
        assertThat(monitor.isLagging(0)).as("an outage restarts the time").isFalse();

        monitor.leaderChanged();
        confirmFor(STALENESS_MAX_MS);
        assertThat(monitor.isLagging(0)).as("so does an election").isFalse();

        confirmFor(2_000);
        assertThat(monitor.isLagging(0)).isTrue();

        staleMs = 0;
        assertThat(monitor.isLagging(60_000)).as("contact outweighs a stall").isFalse();
    }

    private void confirmFor(long ms) {
        for (long passedMs = 0; passedMs < ms; passedMs += 1_000) {
            time.advance(1_000);
            monitor.confirmed(time.nanos());
        }
    }

    /**
     * An applied write must count as contact with the leader, or a client that has just attached to a restarted member
     * would be disconnected.
     */
    @Test
    void applyingTheMembersOwnWriteProvesContact() {
        monitor.start(() -> staleMs);
        time.advance(1_000);
        long askedNanos = time.nanos();
        time.advance(1_000);

        monitor.applied(askedNanos);
        monitor.applied(0);
        assertThat(monitor.isInContact()).as("an older one changes nothing").isTrue();

        time.advance(STALENESS_MAX_MS - 1_000);
        assertThat(monitor.check()).isTrue();
        time.advance(1);
        assertThat(monitor.check()).isFalse();
        assertThat(monitor.isInContact()).isFalse();
    }
}
