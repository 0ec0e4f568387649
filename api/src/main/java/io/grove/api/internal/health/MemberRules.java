package io.grove.api.internal.health;

import com.google.protobuf.Duration;
import io.grove.api.internal.health.Finding.Next;
import io.grove.api.internal.health.Finding.Severity;
import io.grove.api.v1.CertificateExpiry;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.LimitReached;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives warnings from one member's health report. A test compares the thresholds with the alert thresholds. */
final class MemberRules {
    static final int ELECTIONS_MAX = 3;
    static final int SLOW_SYNCS_PERCENT_MAX = 1;
    static final long DISK_FREE_MIB_MIN = 256;
    static final long CERTIFICATE_DAYS_MIN = 14;
    static final double SESSIONS_SHARE_MAX = 0.9;
    static final double STATE_SHARE_MAX = 0.8;
    static final double BACKUP_INTERVALS_MAX = 1.1;

    /** Fewer slow fsyncs than this are not evidence of a slow disk. */
    static final int SLOW_SYNCS_MIN = 10;

    private static final long HOUR_SECONDS = 3_600;
    private static final long DAY_SECONDS = 24 * HOUR_SECONDS;

    private final GetStatusResponse status;
    private final String id;
    private final Health health;
    private final List<Finding> findings = new ArrayList<>();

    private MemberRules(GetStatusResponse status) {
        this.status = status;
        this.id = status.getHeader().getMember();
        this.health = status.getHealth();
    }

    static Stream<Finding> findings(GetStatusResponse status) {
        MemberRules rules = new MemberRules(status);
        rules.events();
        rules.disk();
        rules.certificates();
        // Skips these checks for a member that is not ready: its state may be outdated, and the ready members report
        // the current state.
        if (status.getNotReady().isEmpty()) {
            rules.limits();
            rules.backups();
            CapacityRules.nearLimit(status).forEach(rules.findings::add);
        }
        return rules.findings.stream();
    }

    /** The outage that a leader reports when it commits no writes. */
    static Stream<Finding> commitStall(GetStatusResponse status) {
        if (!status.getHealth().hasCommitStalled()) {
            return Stream.empty();
        }
        String id = status.getHeader().getMember();
        String sentence = "the leader " + id + " has committed none of its writes for "
                + text(status.getHealth().getCommitStalled());
        return Stream.of(new Finding("GroveCommitStalled", Severity.OUTAGE, sentence, Next.log(id)));
    }

    private void add(String name, String sentence, Next next) {
        findings.add(new Finding(name, Severity.WARNING, id + " " + sentence, next));
    }

    private void events() {
        String lately = " in the last " + Math.max(1, health.getPeriod().getSeconds() / 60) + " min";
        if (health.getElections() > ELECTIONS_MAX) {
            add(
                    "GroveElectionsOften",
                    "saw at least " + health.getElections() + " leader elections" + lately,
                    Next.grove("status"));
        }
        long slow = health.getSlowLogSyncs();
        if (slow >= SLOW_SYNCS_MIN && slow * 100 > SLOW_SYNCS_PERCENT_MAX * health.getLogSyncs()) {
            add(
                    "GroveDiskSlow",
                    "has a slow disk: " + slow + " of " + health.getLogSyncs() + " fsyncs took longer than 0.1 s"
                            + lately,
                    Next.on(id, "iostat -x 1 5"));
        }
        if (health.getFailedSnapshots() > 0) {
            add(
                    "GroveSnapshotFails",
                    "could not write snapshots: " + health.getFailedSnapshots() + " failed" + lately,
                    Next.on(id, "df -h"));
        }
        if (health.getLimitsCount() > 0) {
            String rejected = health.getLimitsList().stream()
                    .sorted(Comparator.comparing(LimitReached::getLimit))
                    .map(limit -> limit.getRefused() + " at the limit " + limit.getLimit())
                    .collect(Collectors.joining(", "));
            add("GroveOverloaded", "rejected requests as OVERLOADED" + lately + ": " + rejected, Next.grove("top"));
        }
    }

    private void disk() {
        if (health.hasDiskStalled()) {
            add(
                    "GroveDiskStalled",
                    "has a stalled disk: a write has been pending for " + text(health.getDiskStalled()),
                    Next.on(id, "dmesg --level=err,warn"));
        }
        long freeMib = health.getDiskFreeBytes() >> 20;
        if (health.hasDiskFreeBytes() && freeMib < DISK_FREE_MIB_MIN) {
            add("GroveDiskFillsUp", "has only " + freeMib + " MiB free on its data volume", Next.on(id, "df -h"));
        }
    }

    private void certificates() {
        List<CertificateExpiry> named = status.getChecks().getCertificatesList();
        if (named.isEmpty() && health.hasCertificateRemaining()) {
            addExpiry("a certificate that", health.getCertificateRemaining(), new Next("grove certs renew", false));
        }
        for (CertificateExpiry certificate : named) {
            String renewal = certificate.getCa() ? "grove certs authority renew" : "grove certs renew " + id;
            addExpiry(
                    (certificate.getCa() ? "a CA certificate, " : "a certificate, ") + certificate.getSubject()
                            + ", that",
                    certificate.getRemaining(),
                    new Next(renewal + "    # or renew it where it was issued", false));
        }
    }

    private void addExpiry(String certificate, Duration remaining, Next next) {
        expiry(id + " has " + certificate, remaining, next).ifPresent(findings::add);
    }

    /** The warning for a certificate that expires soon or has expired. {@code certificate} begins the sentence. */
    static Optional<Finding> expiry(String certificate, Duration remaining, Next next) {
        if (remaining.getSeconds() >= CERTIFICATE_DAYS_MIN * DAY_SECONDS) {
            return Optional.empty();
        }
        boolean hasEnded = remaining.getSeconds() < 0 || remaining.getNanos() < 0;
        String when = hasEnded ? " has expired" : " expires in " + text(remaining);
        return Optional.of(new Finding("GroveCertificateEnds", Severity.WARNING, certificate + when, next));
    }

    private void limits() {
        if (health.getSessionsMax() > 0 && status.getSessions() > SESSIONS_SHARE_MAX * health.getSessionsMax()) {
            add(
                    "GroveSessionsNearLimit",
                    "has " + status.getSessions() + " sessions, and sessions.max is " + health.getSessionsMax(),
                    Next.grove("sessions list"));
        }
        long bytesMax = status.getStateBytesMax();
        if (bytesMax > 0 && status.getStateBytes() > STATE_SHARE_MAX * bytesMax) {
            add(
                    "GroveStateNearLimit",
                    "uses " + 100 * status.getStateBytes() / bytesMax + "% of state.bytes.max (" + bytesMax
                            + " bytes); writes beyond that limit are rejected",
                    Next.grove("top"));
        }
    }

    private void backups() {
        Duration age = health.getBackupAge();
        Duration interval = health.getBackupInterval();
        boolean isOld = !health.hasBackupAge() || age.getSeconds() > BACKUP_INTERVALS_MAX * interval.getSeconds();
        if (health.hasBackupInterval() && isOld) {
            String seen = health.hasBackupAge() ? "has seen no new backup for " + text(age) : "has found no backup";
            add(
                    "GroveBackupOld",
                    seen + ", although one is scheduled every " + text(interval),
                    Next.on(id, "journalctl -u grove -g event=backup"));
        }
    }

    /** Formats a duration in the largest unit that gives a value of at least 2, so that it does not round to zero. */
    private static String text(Duration duration) {
        long seconds = duration.getSeconds();
        if (seconds >= 2 * DAY_SECONDS) {
            return seconds / DAY_SECONDS + " days";
        }
        if (seconds >= 2 * HOUR_SECONDS) {
            return seconds / HOUR_SECONDS + " h";
        }
        return seconds >= 120 ? seconds / 60 + " min" : seconds + " s";
    }
}
