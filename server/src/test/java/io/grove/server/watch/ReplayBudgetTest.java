package io.grove.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.shares.Owner;
import io.grove.server.sim.SimTime;
import io.grove.tree.ZnodePath;
import org.junit.jupiter.api.Test;

class ReplayBudgetTest {
    private static final Watch EVERYTHING = new Watch(1, ZnodePath.ROOT, WatchMode.PERSISTENT_RECURSIVE);
    private static final Owner CLIENT = new Owner("10.0.0.1", "", Owner.ANY_CONNECTION);
    private static final Watch BELOW = new Watch(1, new ZnodePath("/a"), WatchMode.PERSISTENT_RECURSIVE);

    private final ChangeHistory history = new ChangeHistory(new ChangeHistory.Limits(100, 1_000_000), zxid -> null);

    private final SimTime time = new SimTime();

    private void record(long fromZxid, long toZxid) {
        for (long zxid = fromZxid; zxid <= toZxid; zxid++) {
            history.record(zxid, WatchMatrixTest.changes("set /a"));
        }
    }

    @Test
    void replayCostIsTheNumberOfChangesAfterTheZxid() {
        record(11, 20);

        assertThat(history.changesAfter(0, EVERYTHING)).isEqualTo(10);
        assertThat(history.changesAfter(11, EVERYTHING)).isEqualTo(9);
        assertThat(history.changesAfter(20, EVERYTHING)).isZero();
    }

    @Test
    void replayFromBeforeTheHistoryCostsNothing() {
        record(1, 150);

        assertThat(history.changesAfter(49, EVERYTHING)).isZero();
        assertThat(history.changesAfter(50, EVERYTHING)).isEqualTo(100);
        assertThat(history.changesAfter(149, EVERYTHING)).isEqualTo(1);
    }

    @Test
    void watchesThatMissedManyChangesExhaustTheBudget() {
        record(1, 10);
        ReplayBudget budget = new ReplayBudget(history, new ReplayRateLimiter(time), 25);

        assertThat(budget.take(CLIENT, 0, BELOW)).isTrue();
        assertThat(budget.take(CLIENT, 0, BELOW)).isTrue();
        assertThat(budget.take(CLIENT, 0, BELOW)).isFalse();
        assertThat(budget.take(CLIENT, 5, BELOW)).as("less is still there").isTrue();
        assertThat(budget.take(CLIENT, 9, BELOW)).isFalse();
        assertThat(budget.take(CLIENT, 10, BELOW)).as("nothing was missed").isTrue();
    }

    @Test
    void newChangesRefillTheBudget() {
        record(1, 10);
        ReplayBudget budget = new ReplayBudget(history, new ReplayRateLimiter(time), 10);
        assertThat(budget.take(CLIENT, 0, BELOW)).isTrue();
        assertThat(budget.take(CLIENT, 9, BELOW)).isFalse();

        record(11, 12);

        assertThat(budget.take(CLIENT, 10, BELOW)).isTrue();
        assertThat(budget.take(CLIENT, 10, BELOW)).isFalse();
    }

    @Test
    void aWatchThatMissedNothingCostsNothing() {
        record(1, 10);
        ReplayBudget budget = new ReplayBudget(history, new ReplayRateLimiter(time), 0);

        assertThat(budget.take(CLIENT, 0, new Watch(1, new ZnodePath("/b"), WatchMode.PERSISTENT)))
                .isTrue();
        assertThat(budget.take(CLIENT, 0, new Watch(1, new ZnodePath("/a"), WatchMode.PERSISTENT)))
                .isFalse();
        assertThat(budget.take(CLIENT, 10, new Watch(1, new ZnodePath("/a"), WatchMode.PERSISTENT)))
                .isTrue();
        record(11, 150);
        history.reset(150);
        assertThat(history.changesAfter(150, BELOW)).isZero();
    }

    @Test
    void aSearchInPagesCostsNoMoreThanOneSearch() {
        record(1, 100);
        ReplayRateLimiter rateLimit = new ReplayRateLimiter(time);
        for (int streams = 0; streams < 10_000; streams++) {
            ReplayBudget budget = new ReplayBudget(history, rateLimit, 100);
            for (long zxid = 0; zxid < 100; zxid += 10) {
                assertThat(budget.take(CLIENT, zxid, BELOW)).isTrue();
                budget.stoppedAt(zxid + 10, BELOW);
            }
        }
    }

    @Test
    void allStreamsShareTheMembersReplayRateLimit() {
        record(1, 100);
        ReplayRateLimiter rateLimit = new ReplayRateLimiter(time);
        int streams = 0;
        while (new ReplayBudget(history, rateLimit, 1_000).take(CLIENT, 0, BELOW)) {
            streams++;
        }
        assertThat(streams).as("nearly all for one client").isBetween(19_000, 19_500);
        Owner other = new Owner("10.0.0.2", "", Owner.ANY_CONNECTION);
        assertThat(new ReplayBudget(history, rateLimit, 1_000).take(other, 0, BELOW))
                .isTrue();

        time.advance(1);

        assertThat(new ReplayBudget(history, rateLimit, 1_000).take(CLIENT, 0, BELOW))
                .isTrue();
    }
}
