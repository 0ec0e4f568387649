package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When a long-running command warns that it cannot connect. */
class ConnectionWarningsTest {
    private final List<String> lines = new ArrayList<>();
    private final ConnectionWarnings warnings = new ConnectionWarnings(lines::add, 0);

    private void outage(int fromSecond, int untilSecond) {
        for (int second = fromSecond; second < untilSecond; second++) {
            warnings.check(Optional.of("refused at " + second), second * 1_000L);
        }
        warnings.check(Optional.empty(), untilSecond * 1_000L);
    }

    @Test
    void shortOutagesAreNotReported() {
        outage(0, 4);
        outage(100, 104);

        assertThat(lines).isEmpty();
    }

    @Test
    void warningsAreRateLimitedAcrossOutagesAndOnlyTheyAreFollowedByARecovery() {
        outage(0, 40);
        outage(41, 60);

        assertThat(lines)
                .containsExactly(
                        "cannot connect, still trying: refused at 5",
                        "cannot connect, still trying: refused at 35",
                        "connected after 40 s without a connection");
    }
}
