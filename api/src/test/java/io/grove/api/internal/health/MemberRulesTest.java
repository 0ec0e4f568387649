package io.grove.api.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import io.grove.api.v1.Capacity;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.LimitReached;
import io.grove.api.v1.ResponseHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The warnings derived from a single member's health data. */
class MemberRulesTest {
    private static final Pattern ALERT = Pattern.compile("(?ms)^ +- alert: (\\w+)$.*?expr: (.*?)\\s+(for|labels):");

    private final GetStatusResponse.Builder status = GetStatusResponse.newBuilder()
            .setHeader(ResponseHeader.newBuilder().setMember("m1"))
            .setSessions(50);

    private final Health.Builder health = status.getHealthBuilder()
            .setPeriod(duration(15, TimeUnit.MINUTES))
            .setElections(1)
            .setLogSyncs(1_000)
            .setSlowLogSyncs(9)
            .setDiskFreeBytes(1L << 30)
            .setCertificateRemaining(duration(60, TimeUnit.DAYS))
            .setSessionsMax(100)
            .setBackupAge(duration(24, TimeUnit.HOURS))
            .setBackupInterval(duration(24, TimeUnit.HOURS));

    @Test
    void healthyMemberOrMemberWithoutHealthDataHasNoFindings() {
        assertThat(found()).isEmpty();

        status.clearHealth();
        assertThat(found()).isEmpty();
    }

    @Test
    void backupScheduleWithoutAnyBackupIsReported() {
        health.clearBackupAge();

        assertThat(found())
                .containsExactly("GroveBackupOld: m1 has found no backup, although one is scheduled every 24 h");
    }

    @Test
    void eachWarningHasAMessageANextStepAndAnAlert() {
        status.setSessions(95);
        health.setElections(4)
                .setSlowLogSyncs(20)
                .setFailedSnapshots(2)
                .addLimits(LimitReached.newBuilder().setLimit("requests").setRefused(5))
                .addLimits(LimitReached.newBuilder().setLimit("bytes").setRefused(1))
                .setDiskStalled(duration(12, TimeUnit.SECONDS))
                .setDiskFreeBytes(100L << 20)
                .setCertificateRemaining(duration(3, TimeUnit.DAYS))
                .setBackupAge(duration(30, TimeUnit.HOURS));

        assertThat(found())
                .containsExactly(
                        "GroveElectionsOften: m1 saw at least 4 leader elections in the last 15 min",
                        "GroveDiskSlow: m1 has a slow disk: 20 of 1000 fsyncs took longer than 0.1 s in the last"
                                + " 15 min",
                        "GroveSnapshotFails: m1 could not write snapshots: 2 failed in the last 15 min",
                        "GroveOverloaded: m1 rejected requests as OVERLOADED in the last 15 min: 1 at the limit bytes,"
                                + " 5 at the limit requests",
                        "GroveDiskStalled: m1 has a stalled disk: a write has been pending for 12 s",
                        "GroveDiskFillsUp: m1 has only 100 MiB free on its data volume",
                        "GroveCertificateEnds: m1 has a certificate that expires in 3 days",
                        "GroveSessionsNearLimit: m1 has 95 sessions, and sessions.max is 100",
                        "GroveBackupOld: m1 has seen no new backup for 30 h, although one is scheduled every 24 h");
        assertThat(MemberRules.findings(status.build())).allSatisfy(finding -> {
            assertThat(finding.severity()).isEqualTo(Finding.Severity.WARNING);
            assertThat(finding.next().command()).isNotBlank();
            assertThat(alerts()).containsKey(finding.name());
        });
    }

    @Test
    void shortTimesAreNotRoundedToZero() {
        health.setCertificateRemaining(duration(20, TimeUnit.HOURS))
                .setBackupAge(duration(40, TimeUnit.MINUTES))
                .setBackupInterval(duration(1, TimeUnit.MINUTES));

        assertThat(found())
                .containsExactly(
                        "GroveCertificateEnds: m1 has a certificate that expires in 20 h",
                        "GroveBackupOld: m1 has seen no new backup for 40 min, although one is scheduled every 60 s");
    }

    @Test
    void expiredCertificateIsReported() {
        health.setCertificateRemaining(duration(-1, TimeUnit.SECONDS));

        assertThat(found()).containsExactly("GroveCertificateEnds: m1 has a certificate that has expired");
    }

    @Test
    void aStateAboveFourFifthsOfItsLimitIsReported() {
        status.setStateBytes(800).setStateBytesMax(1_000);
        assertThat(found()).isEmpty();

        status.setStateBytes(810);
        assertThat(found())
                .containsExactly(
                        "GroveStateNearLimit: m1 uses 81% of state.bytes.max (1000 bytes); writes beyond that limit"
                                + " are rejected");
    }

    @Test
    void aCapacityIsReportedOnceTheClientsOfAllMembersWouldTakeThreeFifthsOfIt() {
        Capacity.Builder watches =
                status.addCapacitiesBuilder().setResource("watches_bytes").setLimit(1_000);
        watches.setUsed(200).setAdmissionLimit(700).setEnsembleShare(0.599);
        assertThat(found()).isEmpty();

        watches.setEnsembleShare(0.6);
        status.addCapacitiesBuilder()
                .setResource("connections")
                .setUsed(50)
                .setLimit(100)
                .setAdmissionLimit(50)
                .setEnsembleShare(1);
        assertThat(found())
                .containsExactly(
                        "GroveCapacityNearLimit: m1 would use 60% of its capacity for watches if all clients moved to"
                                + " it, and could then reject new watches",
                        "GroveCapacityNearLimit: m1 has no capacity for more connections, and rejects new sessions");
    }

    @Test
    void theAlertsHaveTheSameLimits() throws IOException {
        Map<String, String> alerts = alerts();

        assertThat(alerts.get("GroveElectionsOften")).endsWith("> " + MemberRules.ELECTIONS_MAX);
        assertThat(alerts.get("GroveDiskSlow"))
                .contains("histogram_quantile(0." + (100 - MemberRules.SLOW_SYNCS_PERCENT_MAX) + ",")
                .endsWith("> 0.1");
        assertThat(alerts.get("GroveDiskFillsUp")).endsWith("< " + MemberRules.DISK_FREE_MIB_MIN + " * 1024 * 1024");
        assertThat(alerts.get("GroveCertificateEnds")).endsWith("< " + MemberRules.CERTIFICATE_DAYS_MIN + " * 86400");
        assertThat(alerts.get("GroveSessionsNearLimit")).endsWith("> " + MemberRules.SESSIONS_SHARE_MAX);
        assertThat(alerts.get("GroveStateNearLimit")).endsWith("> " + MemberRules.STATE_SHARE_MAX);
        assertThat(alerts.get("GroveCapacityNearLimit")).endsWith(">= " + CapacityRules.ENSEMBLE_SHARE_MAX);
        assertThat(alerts.get("GroveBackupOld")).endsWith("> " + MemberRules.BACKUP_INTERVALS_MAX);
    }

    /** The Prometheus expression of each alert in {@code alerts.yaml}, by alert name. */
    private static Map<String, String> alerts() throws IOException {
        return ALERT.matcher(Files.readString(Path.of("../deploy/monitoring/alerts.yaml")))
                .results()
                .collect(Collectors.toMap(alert -> alert.group(1), alert -> alert.group(2)));
    }

    private List<String> found() {
        return MemberRules.findings(status.build())
                .map(finding -> finding.name() + ": " + finding.sentence())
                .toList();
    }

    private static Duration duration(long amount, TimeUnit unit) {
        return Duration.newBuilder().setSeconds(unit.toSeconds(amount)).build();
    }
}
