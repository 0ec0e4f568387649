package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.junit.jupiter.api.Test;

class RatisMeterBridgeTest {
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final RatisMeterBridge bridge = new RatisMeterBridge(
            new MetricRegistryInfo("n1@group", "ratis", "log_appender", "of a leader"),
            new RatisMeters.Member(meters, () -> 100, () -> {}));

    @Test
    void aFollowerThatWasAddedAgainCountsAsItIsNow() {
        bridge.gauge("follower_n2_match_index", () -> () -> 10L);
        bridge.gauge("follower_n2_match_index", () -> () -> 90L);

        assertThat(meters.get("grove.raft.follower.lag.entries")
                        .tag("peer", "n2")
                        .gauge()
                        .value())
                .isEqualTo(10);
    }
}
