package io.grove.server.console;

import com.google.protobuf.Duration;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.Health;
import io.grove.api.v1.LimitReached;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What the signs of trouble at one member mean. The limits are those of the alerts and of {@code grove doctor}. */
final class MemberCheck {
    private static final int ELECTIONS_MAX = 3;
    private static final int SLOW_SYNCS_MIN = 10;
    private static final long DISK_FREE_MIN = 256L << 20;
    private static final long CERTIFICATE_MIN_SECONDS = 14 * 86_400;
    private static final double SESSIONS_SHARE_MAX = 0.9;
    private static final double STATE_SHARE_MAX = 0.8;
    private static final double BACKUP_LATE_FACTOR = 1.1;

    private final GetStatusResponse status;
    private final Health health;
    private final List<Finding> findings = new ArrayList<>();

    private MemberCheck(GetStatusResponse status) {
        this.status = status;
        this.health = status.getHealth();
    }

    static List<Finding> findings(GetStatusResponse status) {
        MemberCheck check = new MemberCheck(status);
        check.events();
        check.disk();
        check.limits();
        check.backups();
        return check.findings;
    }

    /** The next step is a command for the machine of the member, unless it begins with grove. */
    private void add(boolean isWrong, String name, String sentence, String next) {
        if (isWrong) {
            String member = status.getHeader().getMember();
            findings.add(new Finding(
                    name,
                    Finding.WARNING,
                    member + " " + sentence,
                    next.startsWith("grove ") ? next : next + "    # on the machine of " + member));
        }
    }

    private void events() {
        String lately = " in the last " + Math.max(1, health.getPeriod().getSeconds() / 60) + " min";
        add(
                health.getElections() > ELECTIONS_MAX,
                "GroveElectionsOften",
                "has seen elections in " + health.getElections() + " different minutes" + lately,
                "grove status");
        long slow = health.getSlowLogSyncs();
        add(
                slow >= SLOW_SYNCS_MIN && slow * 100 > health.getLogSyncs(),
                "GroveDiskSlow",
                "has a slow disk: " + slow + " of " + health.getLogSyncs() + " writes took longer than 0.1 s" + lately,
                "iostat -x 1 5");
        add(
                health.getFailedSnapshots() > 0,
                "GroveSnapshotFails",
                "could not write " + health.getFailedSnapshots() + " snapshots" + lately,
                "df -h");
        add(
                health.getLimitsCount() > 0,
                "GroveOverloaded",
                "refused requests for overload" + lately + ", by these limits: "
                        + health.getLimitsList().stream()
                                .map(LimitReached::getLimit)
                                .collect(Collectors.joining(", ")),
                "grove top");
    }

    private void disk() {
        add(
                health.hasDiskStalled(),
                "GroveDiskStalled",
                "has waited for its disk for " + text(health.getDiskStalled()),
                "dmesg --level=err,warn");
        add(
                health.hasDiskFreeBytes() && health.getDiskFreeBytes() < DISK_FREE_MIN,
                "GroveDiskFillsUp",
                "has only " + (health.getDiskFreeBytes() >> 20) + " MiB free on the disk of its data folder",
                "df -h");
    }

    private void limits() {
        Duration certificate = health.getCertificateRemaining();
        add(
                health.hasCertificateRemaining() && certificate.getSeconds() < CERTIFICATE_MIN_SECONDS,
                "GroveCertificateEnds",
                certificate.getSeconds() < 0
                        ? "has a certificate that has ended"
                        : "has a certificate that ends in " + text(certificate),
                "grove certs renew");
        add(
                health.getSessionsMax() > 0 && status.getSessions() > SESSIONS_SHARE_MAX * health.getSessionsMax(),
                "GroveSessionsNearLimit",
                "has " + status.getSessions() + " sessions, and opens none beyond " + health.getSessionsMax(),
                "grove sessions list");
        long bytesMax = status.getStateBytesMax();
        add(
                bytesMax > 0 && status.getStateBytes() > STATE_SHARE_MAX * bytesMax,
                "GroveStateNearLimit",
                "has a state of " + 100 * status.getStateBytes() / Math.max(1, bytesMax) + " % of state.bytes.max ("
                        + bytesMax + " bytes); writes beyond it are refused",
                "grove top");
    }

    private void backups() {
        Duration age = health.getBackupAge();
        Duration interval = health.getBackupInterval();
        add(
                health.hasBackupAge() && age.getSeconds() > BACKUP_LATE_FACTOR * interval.getSeconds(),
                "GroveBackupOld",
                "has seen no new backup for " + text(age) + "; there should be one every " + text(interval),
                "grep event=backup LOG");
    }

    private static String text(Duration duration) {
        long seconds = duration.getSeconds();
        if (seconds >= 2 * 86_400) {
            return seconds / 86_400 + " days";
        }
        if (seconds >= 2 * 3_600) {
            return seconds / 3_600 + " h";
        }
        return seconds >= 120 ? seconds / 60 + " min" : seconds + " s";
    }
}
