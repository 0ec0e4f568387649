package io.grove.comparison.badday;

import static io.grove.comparison.badday.CaseResult.GROVE;
import static io.grove.comparison.badday.CaseResult.ZOOKEEPER;
import static io.grove.comparison.badday.ClientDay.FLOOD_READS;
import static io.grove.comparison.badday.ClientDay.MAJORITY_LOSS;
import static io.grove.comparison.badday.ClientDay.ROLLING_RESTART;
import static io.grove.comparison.badday.ClientGroup.CROWD;
import static io.grove.comparison.badday.ClientGroup.CURATOR;
import static io.grove.comparison.badday.ClientGroup.NATIVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.comparison.badday.ClientDayResult.SystemOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClientDayResultTest {
    private static final GroupOutcome FINE = p99(10);

    private static GroupOutcome p99(long ms) {
        Latency fast = new Latency(Duration.ofMillis(1), Duration.ofMillis(2));
        Latency slow = new Latency(Duration.ofMillis(ms), Duration.ofSeconds(20));
        return new GroupOutcome(Map.of(Probe.SMALL_READ, fast, Probe.LARGE_READ, slow), Map.of());
    }

    private static GroupOutcome losing(Loss loss, int count) {
        return new GroupOutcome(Map.of(), Map.of(loss, count));
    }

    private static ClientDayResult result(SystemOutcome grove, int failedOnZooKeeper) {
        return new ClientDayResult(
                FLOOD_READS,
                Map.of(GROVE, grove, ZOOKEEPER, new SystemOutcome(Map.of(CURATOR, FINE), failedOnZooKeeper)));
    }

    @Test
    void theP99IgnoresOnlyTheSlowestPercent() {
        List<Duration> samples = IntStream.range(0, 200)
                .mapToObj(i -> Duration.ofMillis(200 - i))
                .toList();
        assertThat(Latency.of(samples).text()).isEqualTo("198 / 200");
        assertThat(Latency.of(samples.subList(0, 99)).text()).isEqualTo("200 / 200");
    }

    @Test
    void eachP99MustBeBelowASecondEvenIfZooKeeperIsSlower() {
        assertThat(Verdict.worse(FLOOD_READS, CURATOR, p99(999), FINE)).isEmpty();
        assertThat(Verdict.worse(FLOOD_READS, NATIVE, p99(1_000), p99(5_000))).containsExactly("p99");
        assertThat(Verdict.worse(FLOOD_READS, CROWD, p99(5_000), FINE)).isEmpty();
    }

    @Test
    void whereTheFaultStopsTheServiceTheP99IsComparedLikeAnOutage() {
        for (ClientDay day : List.of(MAJORITY_LOSS, ROLLING_RESTART)) {
            assertThat(Verdict.worse(day, CURATOR, p99(4_000), p99(3_000))).isEmpty();
            assertThat(Verdict.worse(day, CURATOR, p99(4_001), p99(3_000))).containsExactly("p99");
        }
    }

    @Test
    void anyHarmBeyondZooKeepersIsWorse() {
        for (Loss loss : Loss.values()) {
            Loss control = loss == Loss.NATIVE_LOCK ? Loss.CURATOR_LOCK : loss;
            assertThat(Verdict.worse(FLOOD_READS, CROWD, losing(loss, 1), FINE)).containsExactly(loss.title());
            assertThat(Verdict.worse(ROLLING_RESTART, NATIVE, losing(loss, 3), losing(control, 3)))
                    .isEmpty();
        }
    }

    @Test
    void oneProtocolOrOneOfGrovesMembersFailsTheCase() {
        ClientDayResult harmed =
                result(new SystemOutcome(Map.of(CURATOR, FINE, NATIVE, losing(Loss.CONNECTION, 2)), 0), 1);
        assertThat(harmed.isFailure()).isTrue();
        assertThat(harmed.rows(List.of(GROVE, ZOOKEEPER)))
                .allSatisfy(row -> assertThat(row).hasSameSizeAs(ClientDayResult.head()))
                .map(row -> String.join("|", row))
                .containsExactly(
                        "flood-reads|Grove|Curator|ok|1 / 2|10 / 20,000|-|-|none|all",
                        "flood-reads|Grove|native|WORSE: connections|-|-|-|-|connections 2|all",
                        "flood-reads|ZooKeeper|Curator|-|1 / 2|10 / 20,000|-|-|none|all but 1");
        assertThat(result(new SystemOutcome(Map.of(CURATOR, FINE), 0), 1).isFailure())
                .isFalse();
        assertThat(result(new SystemOutcome(Map.of(CURATOR, FINE), 1), 1).isFailure())
                .isTrue();
    }

    @Test
    void aLongLossOfTheMajorityMayCostConnectionsButNoSessions() {
        SystemOutcome control = new SystemOutcome(Map.of(CURATOR, FINE), 0);
        for (Loss loss : List.of(Loss.CONNECTION, Loss.SESSION)) {
            Map<String, SystemOutcome> outcomes =
                    Map.of(GROVE, new SystemOutcome(Map.of(CURATOR, losing(loss, 1)), 0), ZOOKEEPER, control);

            assertThat(new ClientDayResult(ClientDay.LONG_MAJORITY_LOSS, outcomes).isFailure())
                    .isEqualTo(loss == Loss.SESSION);
            assertThat(new ClientDayResult(MAJORITY_LOSS, outcomes).isFailure()).isTrue();
        }
    }

    @Test
    void oneSystemAloneHasNoVerdict() {
        SystemOutcome grove = new SystemOutcome(Map.of(CURATOR, p99(5_000)), 0);
        assertThat(new ClientDayResult(FLOOD_READS, Map.of(GROVE, grove)).isFailure())
                .isFalse();
    }
}
