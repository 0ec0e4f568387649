package io.grove.cli;

import io.grove.cli.Finding.Next;
import io.grove.cli.Finding.Severity;
import io.grove.client.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the signs of trouble at one member mean. The limits are those of the alerts. */
final class HealthRules {
    private static final int ELECTIONS_MAX = 3;
    /** Fewer slow writes than this say nothing about a disk. */
    private static final int SLOW_SYNCS_MIN = 10;

    private static final double STATE_SHARE_MAX = 0.8;
    private static final long DISK_FREE_MIN = 256L << 20;
    private static final Duration CERTIFICATE_MIN = Duration.ofDays(14);

    private final MemberStatus status;
    private final MemberStatus.Health health;
    private final List<Finding> findings = new ArrayList<>();

    private HealthRules(MemberStatus status) {
        this.status = status;
        this.health = status.health();
    }

    static Stream<Finding> findings(MemberStatus status) {
        HealthRules rules = new HealthRules(status);
        rules.events();
        rules.disk();
        rules.limits();
        rules.memory();
        rules.backups();
        return rules.findings.stream();
    }

    private void add(String name, String sentence, Next next) {
        findings.add(new Finding(name, Severity.WARNING, status.id() + " " + sentence, next));
    }

    private void events() {
        MemberStatus.Events events = health.events();
        String lately = " in the last " + Math.max(1, health.period().toMinutes()) + " min";
        if (events.elections() > ELECTIONS_MAX) {
            add(
                    "GroveElectionsOften",
                    "has seen elections in " + events.elections() + " different minutes" + lately,
                    Next.grove("status"));
        }
        if (events.slowLogSyncs() >= SLOW_SYNCS_MIN && events.slowLogSyncs() * 100 > events.logSyncs()) {
            add(
                    "GroveDiskSlow",
                    "has a slow disk: " + events.slowLogSyncs() + " of " + events.logSyncs()
                            + " writes to it took longer than 0.1 s" + lately,
                    Next.on(status.id(), "iostat -x 1 5"));
        }
        if (events.failedSnapshots() > 0) {
            add(
                    "GroveSnapshotFails",
                    "could not write snapshots: " + events.failedSnapshots() + " failed" + lately,
                    Next.on(status.id(), "df -h"));
        }
        if (!events.refused().isEmpty()) {
            String refused = events.refused().entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(limit -> limit.getValue() + " by the limit " + limit.getKey())
                    .collect(Collectors.joining(", "));
            add("GroveOverloaded", "refused requests for overload" + lately + ": " + refused, Next.grove("top"));
        }
    }

    private void disk() {
        if (!health.diskStalled().isZero()) {
            add(
                    "GroveDiskStalled",
                    "has waited for its disk for " + text(health.diskStalled()),
                    Next.on(status.id(), "dmesg --level=err,warn"));
        }
        if (health.diskFreeBytes().orElse(Long.MAX_VALUE) < DISK_FREE_MIN) {
            add(
                    "GroveDiskFillsUp",
                    "has only " + (health.diskFreeBytes().orElse(0) >> 20) + " MiB free on the disk of its data folder",
                    Next.on(status.id(), "df -h"));
        }
    }

    private void limits() {
        health.certificateRemaining()
                .filter(remaining -> remaining.compareTo(CERTIFICATE_MIN) < 0)
                .ifPresent(remaining -> add(
                        "GroveCertificateEnds",
                        remaining.isNegative()
                                ? "has a certificate that has ended"
                                : "has a certificate that ends in " + text(remaining),
                        new Next("grove certs renew", false)));
        long sessions = status.state().sessions();
        if (health.sessionsMax() > 0 && sessions > health.sessionsMax() * 0.9) {
            add(
                    "GroveSessionsNearLimit",
                    "has " + sessions + " sessions, and opens none beyond " + health.sessionsMax(),
                    Next.grove("sessions list"));
        }
    }

    private void memory() {
        MemberStatus.State state = status.state();
        if (state.bytesMax() > 0 && state.bytes() > STATE_SHARE_MAX * state.bytesMax()) {
            add(
                    "GroveStateNearLimit",
                    "has a state of " + 100 * state.bytes() / state.bytesMax() + " % of state.bytes.max ("
                            + state.bytesMax() + " bytes); writes beyond it are refused",
                    Next.grove("top"));
        }
    }

    private void backups() {
        health.backups()
                .filter(backups ->
                        backups.age().toSeconds() > 1.1 * backups.interval().toSeconds())
                .ifPresent(backups -> add(
                        "GroveBackupOld",
                        "has seen no new backup for " + text(backups.age()) + ", and there should be one every "
                                + text(backups.interval()),
                        Next.on(status.id(), "grep event=backup LOG")));
    }

    /** A duration in the largest unit of which it has at least two, so that none reads as zero. */
    private static String text(Duration duration) {
        if (duration.toDays() >= 2) {
            return duration.toDays() + " days";
        }
        if (duration.toHours() >= 2) {
            return duration.toHours() + " h";
        }
        return duration.toMinutes() >= 2 ? duration.toMinutes() + " min" : duration.toSeconds() + " s";
    }
}
