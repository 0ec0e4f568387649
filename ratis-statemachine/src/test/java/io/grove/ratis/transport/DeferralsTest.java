package io.grove.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DeferralsTest {
    private long nowMs;
    private final Deferrals deferrals = new Deferrals(() -> TimeUnit.MILLISECONDS.toNanos(nowMs));

    /** The commit index that comes with each entry, when one is committed every millisecond. */
    private List<Long> commitsSent(boolean withPatience) {
        List<Long> sent = new ArrayList<>();
        for (long committed = 10; committed < 17; committed++) {
            nowMs = committed;
            sent.add(deferrals.commitWithEntries(committed));
            deferrals.acknowledged(withPatience);
        }
        return sent;
    }

    @Test
    void aFollowerWithClientsLearnsOfEachCommitAtOnce() {
        assertThat(commitsSent(false)).containsExactly(10L, 11L, 12L, 13L, 14L, 15L, 16L);
        assertThat(deferrals.holdsCommit()).isFalse();
    }

    @Test
    void aFollowerWithoutClientsLearnsOfSeveralTogether() {
        assertThat(commitsSent(true)).containsExactly(10L, 10L, 10L, 10L, 10L, 15L, 15L);

        nowMs += 4;
        assertThat(deferrals.holdsCommit()).isTrue();
        nowMs++;
        assertThat(deferrals.holdsCommit()).isFalse();
    }

    @Test
    void theFirstClientEndsTheWait() {
        commitsSent(true);

        deferrals.acknowledged(false);

        assertThat(deferrals.holdsCommit()).isFalse();
        assertThat(deferrals.commitWithEntries(17)).isEqualTo(17);
    }

    /** A follower that has to get earlier entries again must not take them as committed beyond what they prove. */
    @Test
    void anEarlierIndexIsNeverRaised() {
        commitsSent(true);

        assertThat(deferrals.commitWithEntries(3)).isEqualTo(3);
    }
}
