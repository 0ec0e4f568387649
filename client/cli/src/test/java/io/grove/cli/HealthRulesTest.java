package io.grove.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.MemberRole;
import io.grove.client.MemberStatus;
import io.grove.client.MemberStatus.Events;
import io.grove.client.MemberStatus.Health;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the signs of trouble at one member mean. */
class HealthRulesTest {
    private static final Events QUIET = new Events(1, 1_000, 9, 0, Map.of());

    @Test
    void nothingIsWrongWithAMemberThatWorksOrIsOld() {
        Health good = new Health(
                Duration.ofMinutes(15),
                QUIET,
                Duration.ZERO,
                OptionalLong.of(1L << 30),
                Optional.of(Duration.ofDays(60)),
                100,
                Optional.of(new MemberStatus.Backups(Duration.ofHours(24), Duration.ofHours(24))));

        assertThat(HealthRules.findings(status(good, 50))).isEmpty();
        assertThat(HealthRules.findings(status(Health.UNKNOWN, 50))).isEmpty();
    }

    @Test
    void eachSignHasASentence() {
        Health bad = new Health(
                Duration.ofMinutes(15),
                new Events(4, 1_000, 20, 2, Map.of("requests", 5L, "bytes", 1L)),
                Duration.ofSeconds(12),
                OptionalLong.of(100L << 20),
                Optional.of(Duration.ofDays(3)),
                100,
                Optional.of(new MemberStatus.Backups(Duration.ofHours(30), Duration.ofHours(24))));

        List<Finding> findings = HealthRules.findings(status(bad, 95)).toList();

        assertThat(findings)
                .extracting(finding -> finding.name() + ": " + finding.sentence())
                .containsExactly(
                        "GroveElectionsOften: m1 has seen elections in 4 different minutes in the last 15 min",
                        "GroveDiskSlow: m1 has a slow disk: 20 of 1000 writes to it took longer than 0.1 s in the last"
                                + " 15 min",
                        "GroveSnapshotFails: m1 could not write snapshots: 2 failed in the last 15 min",
                        "GroveOverloaded: m1 refused requests for overload in the last 15 min: 1 by the limit bytes, 5"
                                + " by the limit requests",
                        "GroveDiskStalled: m1 has waited for its disk for 12 s",
                        "GroveDiskFillsUp: m1 has only 100 MiB free on the disk of its data folder",
                        "GroveCertificateEnds: m1 has a certificate that ends in 3 days",
                        "GroveSessionsNearLimit: m1 has 95 sessions, and opens none beyond 100",
                        "GroveBackupOld: m1 has seen no new backup for 30 h, and there should be one every 24 h");
        assertThat(findings)
                .allSatisfy(finding -> assertThat(finding.next().command()).isNotBlank());
    }

    @Test
    void shortTimesAreNotRoundedToZero() {
        Health bad = new Health(
                Duration.ofMinutes(15),
                QUIET,
                Duration.ZERO,
                OptionalLong.of(1L << 30),
                Optional.of(Duration.ofHours(20)),
                100,
                Optional.of(new MemberStatus.Backups(Duration.ofMinutes(40), Duration.ofMinutes(1))));

        assertThat(HealthRules.findings(status(bad, 1)))
                .extracting(Finding::sentence)
                .containsExactly(
                        "m1 has a certificate that ends in 20 h",
                        "m1 has seen no new backup for 40 min, and there should be one every 60 s");
    }

    @Test
    void aStateAboveFourFifthsOfItsLimitIsReported() {
        assertThat(HealthRules.findings(
                        status(Health.UNKNOWN, new MemberStatus.State(7, "00", 1, 0, 0, 0, 1, 1, 800, 1_000))))
                .isEmpty();
        assertThat(HealthRules.findings(
                        status(Health.UNKNOWN, new MemberStatus.State(7, "00", 1, 0, 0, 0, 1, 1, 810, 1_000))))
                .extracting(finding -> finding.name() + ": " + finding.sentence())
                .containsExactly(
                        "GroveStateNearLimit: m1 has a state of 81 % of state.bytes.max (1000 bytes); writes beyond it"
                                + " are refused");
    }

    private static MemberStatus status(Health health, long sessions) {
        return status(health, new MemberStatus.State(7, "00", 1, sessions, 0, 0, 1, 1));
    }

    private static MemberStatus status(Health health, MemberStatus.State state) {
        return new MemberStatus(
                "grove",
                "one",
                "m1",
                "test",
                new MemberStatus.Raft(MemberRole.LEADER, "m1", 1, 7, 7, Map.of("m1", "m1:1"), Set.of("m1")),
                state,
                new MemberStatus.Usage(Duration.ZERO, Duration.ZERO),
                "",
                List.of(),
                health);
    }
}
