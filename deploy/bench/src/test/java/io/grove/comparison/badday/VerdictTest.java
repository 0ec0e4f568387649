package io.grove.comparison.badday;

import static io.grove.comparison.badday.CaseResult.GROVE;
import static io.grove.comparison.badday.CaseResult.ZOOKEEPER;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private static final BadDay DAY = new BadDay(3, FaultKind.SYNC, 300, Target.ALL, Operation.KILL);

    private static Outcome outage(long ms) {
        return new Outcome(Duration.ofMillis(ms), true, 0, Map.of());
    }

    private static Outcome stuck(long ms) {
        return new Outcome(Duration.ofMillis(ms), false, 0, Map.of());
    }

    private static Outcome losing(Loss loss, int count) {
        return new Outcome(Duration.ZERO, true, 0, Map.of(loss, count));
    }

    @Test
    void anOutageMayBeLongerByASecondOrAQuarter() {
        assertThat(Verdict.worse(outage(1_100), outage(100))).isEmpty();
        assertThat(Verdict.worse(outage(1_101), outage(100))).containsExactly("outage");
        assertThat(Verdict.worse(outage(10_000), outage(8_000))).isEmpty();
        assertThat(Verdict.worse(outage(10_001), outage(8_000))).containsExactly("outage");
        assertThat(Verdict.worse(outage(100), outage(8_000))).isEmpty();
    }

    @Test
    void aMissingRecoveryIsWorseOnlyIfZooKeeperRecovers() {
        assertThat(Verdict.worse(stuck(58_000), outage(55_000))).containsExactly("recovery");
        assertThat(Verdict.worse(stuck(58_000), stuck(40_000))).isEmpty();
    }

    @Test
    void aLossIsWorseOnlyIfZooKeeperLosesLess() {
        for (Loss loss : List.of(Loss.CURATOR_LOCK, Loss.LATCH, Loss.SESSION, Loss.MEMBER)) {
            assertThat(Verdict.worse(losing(loss, 2), losing(loss, 1))).containsExactly(loss.title());
            assertThat(Verdict.worse(losing(loss, 2), losing(loss, 2))).isEmpty();
        }
        assertThat(Verdict.worse(losing(Loss.CONNECTION, 6), outage(0))).isEmpty();
    }

    @Test
    void nativeHoldersAreComparedWithCuratorsLock() {
        for (Loss loss : List.of(Loss.NATIVE_LOCK, Loss.JOB)) {
            assertThat(Verdict.worse(losing(loss, 1), losing(Loss.LATCH, 3))).containsExactly(loss.title());
            assertThat(Verdict.worse(losing(loss, 1), losing(Loss.CURATOR_LOCK, 1)))
                    .isEmpty();
        }
    }

    @Test
    void anExceptionAcceptsOnlyItsCasesAndTheSummaryStillCountsThem() {
        Map<String, Outcome> outcomes = Map.of(GROVE, losing(Loss.JOB, 1), ZOOKEEPER, outage(500));
        CaseResult accepted = new CaseResult(
                DAY,
                outcomes,
                List.of(new AcceptedException("three", day -> day.voters() == 3, Set.of(Loss.JOB.title()))));
        CaseResult failed = new CaseResult(
                DAY,
                outcomes,
                List.of(new AcceptedException("five", day -> day.voters() == 5, Set.of(Loss.JOB.title()))));

        assertThat(accepted.isFailure()).isFalse();
        assertThat(failed.isFailure()).isTrue();
        assertThat(new Summary(List.of(GROVE, ZOOKEEPER), List.of(accepted, failed)).rows())
                .containsExactly(List.of("slow syncs", "2", "0.0 s", "0.5 s", "jobs 2", "none", "2 (1 accepted)"));
    }

    @Test
    void anExceptionAcceptsNoOtherLoss() {
        AcceptedException jobs = new AcceptedException("jobs", day -> true, Set.of(Loss.JOB.title()));

        assertThat(new CaseResult(DAY, Map.of(GROVE, losing(Loss.SESSION, 1), ZOOKEEPER, outage(500)), List.of(jobs))
                        .isFailure())
                .isTrue();
    }

    @Test
    void oneSystemAloneHasNoVerdict() {
        assertThat(new CaseResult(DAY, Map.of(GROVE, stuck(60_000)), List.of()).isFailure())
                .isFalse();
    }
}
