package io.grove.deploy.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.chaos.Nemesis.Harm;
import io.grove.deploy.chaos.environment.Theme;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** All members start at 0 s. The previous fault ends at 99 s, and the checked fault lasts from 100 s to 110 s. */
class LivenessCheckTest {
    private static final List<String> IDS = List.of("m1", "m2", "m3");
    private static final Map<String, Long> STARTS = Map.of("m1", 0L, "m2", 0L, "m3", 0L);

    private final Acknowledgements acknowledgements = new Acknowledgements();

    @BeforeEach
    void startMembers() {
        IDS.forEach(id -> acknowledge(id, 3));
        acknowledge("m1", 99.5);
        acknowledge("m2", 99.5);
    }

    @Test
    void aWriteAtAnyIntactMemberEndsAnOutage() {
        acknowledge("m1", 104, 109);
        acknowledge("m2", 106);

        Outage outage = outage(impairing("m3")).orElseThrow();

        assertThat(outage.length()).isEqualTo(Duration.ofSeconds(4));
        assertThat(outage.exceedsBound()).isFalse();
    }

    @Test
    void anOutageAtTheStartExceedsTheBound() {
        acknowledge("m1", 104.1, 107);

        assertThat(outage(impairing("m3")).orElseThrow().exceedsBound()).isTrue();
    }

    @Test
    void anOutageThatLastsUntilTheFaultEndsExceedsTheBound() {
        acknowledge("m1", 101, 102, 111);
        acknowledge("m3", 105, 108);

        Outage outage = outage(impairing("m3")).orElseThrow();

        assertThat(outage.length()).isEqualTo(Duration.ofSeconds(8));
        assertThat(outage.exceedsBound()).isTrue();
    }

    @Test
    void afterDeadConnectionsEveryMemberHasToWrite() {
        acknowledge("m1", 102, 104, 106, 108);

        Outage outage =
                outage(new Harm(Theme.CONNECTIONS, "dead", List.of(), () -> {})).orElseThrow();

        assertThat(outage.majority()).containsExactly("m2");
        assertThat(outage.exceedsBound()).isTrue();
    }

    @Test
    void twoFaultsCanLeaveNoMajority() {
        acknowledge("m3", 99.5);

        assertThat(outage(impairing("m1"))).isPresent();
        assertThat(outage(impairing("m1"), impairing("m2"))).isEmpty();
    }

    @Test
    void aMemberThatHasNotRecoveredIsNotPartOfTheMajority() {
        assertThat(check().haveAllRecovered()).isFalse();
        assertThat(outage(impairing("m1"))).isEmpty();
    }

    @Test
    void aTransferExtendsTheBound() {
        Harm harm = new Harm(Theme.CATCH_UP, "slow link", List.of(), Duration.ofSeconds(7), () -> {});

        assertThat(check().bound(List.of(harm), STARTS, Duration.ZERO, nanos(100)))
                .isEqualTo(Duration.ofSeconds(11));
    }

    @Test
    void aRestartExtendsTheBoundUntilTheStartTimeoutEnds() {
        List<Harm> harms = List.of(impairing("m1"));
        Map<String, Long> starts = Map.of("m1", 0L, "m2", 0L, "m3", nanos(90));
        assertThat(check().bound(harms, starts, Duration.ZERO, nanos(100))).isEqualTo(Duration.ofSeconds(8));

        acknowledge("m3", 93);

        assertThat(check().bound(harms, starts, Duration.ZERO, nanos(107))).isEqualTo(Duration.ofSeconds(8));
        assertThat(check().bound(harms, starts, Duration.ZERO, nanos(109))).isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void slowDisksExtendTheBoundAndLeaveTheMajorityIntact() {
        acknowledge("m1", 106.9);

        Outage outage = outage(slowDisks(150), impairing("m3")).orElseThrow();

        assertThat(outage.majority()).containsExactly("m1", "m2");
        assertThat(outage.bound()).isEqualTo(Duration.ofSeconds(7));
        assertThat(outage.exceedsBound()).isFalse();
        assertThat(outage(slowDisks(140), impairing("m3")).orElseThrow().exceedsBound())
                .isTrue();
    }

    @Test
    void roundTripsExtendTheBound() {
        assertThat(check().bound(List.of(impairing("m3")), STARTS, Duration.ofMillis(80), nanos(100)))
                .isEqualTo(Duration.ofMillis(5_600));
    }

    @Test
    void aSecondImpairedMemberRepeatsTheSyncsAndRoundTrips() {
        List<Harm> harms = List.of(slowDisks(100), impairing("m1"), impairing("m2"));

        assertThat(check().bound(harms, STARTS, Duration.ofMillis(50), nanos(100)))
                .isEqualTo(Duration.ofMillis(2 * 7_000));
    }

    private static Harm slowDisks(int syncMs) {
        return new Harm(Theme.SLOW_DISK, "slow syncs", List.of(), Duration.ZERO, Duration.ofMillis(syncMs), () -> {});
    }

    private Optional<Outage> outage(Harm... faults) {
        List<Harm> harms = List.of(faults);
        LivenessCheck check = check();
        return check.outage(harms, check.bound(harms, STARTS, Duration.ZERO, nanos(100)), nanos(100), nanos(110));
    }

    private LivenessCheck check() {
        return new LivenessCheck(acknowledgements, IDS, nanos(99));
    }

    private static Harm impairing(String id) {
        return new Harm(Theme.MTU, "a fault at " + id, List.of(id), () -> {});
    }

    private void acknowledge(String id, double... seconds) {
        for (double time : seconds) {
            acknowledgements.add(id, nanos(time));
        }
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
