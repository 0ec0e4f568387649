package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.ratis.CommitStall.Role;
import org.junit.jupiter.api.Test;

/** Tests when a leader's writes count as stalled, and the estimate of the progress bound. */
class WriteStallTest {
    private static final long TIMEOUT_MS = 800;
    private static final long TICK_MS = 200;
    private static final long BOUND_MS = 5 * TIMEOUT_MS;

    private long zxid;
    private long nowMs;
    private long syncMs;
    private final WriteStall stall = new WriteStall(() -> zxid);

    /** Samples now, and then for this long. */
    private void observe(Role role, long forMs) {
        for (long endMs = nowMs + forMs; nowMs <= endMs; nowMs += TICK_MS) {
            stall.observe(role, nowMs, TIMEOUT_MS, syncMs);
        }
    }

    /** A write that is applied after this time. */
    private void write(long forMs) {
        stall.given();
        observe(Role.READY_LEADER, forMs);
        zxid++;
        observe(Role.READY_LEADER, 0);
    }

    @Test
    void anIdleLeaderIsNotStalled() {
        observe(Role.NEW_LEADER, 400);
        observe(Role.READY_LEADER, 60_000);
        assertThat(stall.stalledMs()).isZero();

        write(0);
        observe(Role.READY_LEADER, 60_000);
        assertThat(stall.stalledMs()).isZero();
        assertThat(stall.isOverdue()).isFalse();
    }

    @Test
    void aWriteThatIsNotAppliedBecomesOverdue() {
        stall.given();
        observe(Role.READY_LEADER, BOUND_MS + 1_000);

        assertThat(stall.stalledMs()).isEqualTo(BOUND_MS + 1_000);
        assertThat(stall.isOverdue()).isTrue();
    }

    @Test
    void aLeaderThatNeverAcceptsWritesBecomesOverdue() {
        observe(Role.NEW_LEADER, BOUND_MS + 1_000);

        assertThat(stall.isOverdue()).isTrue();
    }

    @Test
    void electionsDoNotResetTheStallButEachTermGetsTheWholeBound() {
        stall.given();
        observe(Role.READY_LEADER, BOUND_MS + 1_000);
        observe(Role.NOT_LEADER, 10_000);
        assertThat(stall.stalledMs()).isZero();

        observe(Role.READY_LEADER, 10_000);
        assertThat(stall.stalledMs()).isZero();

        stall.given();
        observe(Role.READY_LEADER, 1_000);
        assertThat(stall.stalledMs()).isEqualTo(BOUND_MS + 2_000);
        assertThat(stall.isOverdue()).isFalse();
    }

    @Test
    void aPauseOfTheProcessCountsAsOneTimeout() {
        stall.given();
        observe(Role.READY_LEADER, 0);
        nowMs += 60_000;
        observe(Role.READY_LEADER, 0);

        assertThat(stall.stalledMs()).isEqualTo(TIMEOUT_MS);
    }

    @Test
    void theBoundFollowsTheDiskAndThePreviousWrite() {
        syncMs = 100;
        write(0);
        assertThat(stall.boundMs()).isEqualTo(BOUND_MS + 2_000);

        write(1_000);
        assertThat(stall.boundMs()).isEqualTo(BOUND_MS + 20_000);

        write(600_000);
        assertThat(stall.boundMs()).isEqualTo(BOUND_MS + 30_000);

        syncMs = 0;
        write(0);
        assertThat(stall.boundMs()).isEqualTo(BOUND_MS);
    }
}
