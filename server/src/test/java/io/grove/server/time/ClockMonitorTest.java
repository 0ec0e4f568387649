package io.grove.server.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.sim.SimClock;
import io.grove.server.sim.SimTime;
import org.junit.jupiter.api.Test;

class ClockMonitorTest {
    private final SimTime time = new SimTime();
    private final SimClock machine = new SimClock(time, 0);
    private final ClockMonitor monitor = new ClockMonitor(machine);

    @Test
    void countsJumpsInBothDirections() {
        time.advance(60_000);
        monitor.check();
        assertThat(monitor.jumps()).isZero();

        machine.setWall(3_600_000);
        monitor.check();
        monitor.check();
        assertThat(monitor.jumps()).isOne();

        machine.setWall(0);
        monitor.check();
        assertThat(monitor.jumps()).isEqualTo(2);
    }

    @Test
    void aClockThatDriftsDoesNotJump() {
        for (int i = 0; i < 100; i++) {
            time.advance(60_000);
            machine.setWall(i * 100L);
            monitor.check();
        }

        assertThat(monitor.jumps()).isZero();
    }
}
