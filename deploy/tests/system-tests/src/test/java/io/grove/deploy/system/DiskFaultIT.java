package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.deploy.system.FaultyDisk.Health;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.tools.load.LoadReport;
import io.grove.tools.load.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real members on disks that fail while clients write: the other members continue, no write is lost, and the affected
 * member recovers.
 */
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class DiskFaultIT {
    private static final int CANNOT_GO_ON = 4;
    private static final Duration STALL_MAX = Duration.ofSeconds(2);
    /** A client leaves the stalled member once that member has known no leader for this long. */
    private static final Duration STALENESS_MAX = Duration.ofSeconds(3);

    private static final List<String> FLAGS = List.of(
            "--disk.stall.max=" + STALL_MAX.toMillis() + "ms", "--staleness.max=" + STALENESS_MAX.toMillis() + "ms");
    /** With this many sessions, at least one is very likely connected to the affected member. */
    private static final WriteLoad.Rate LOAD_PROFILE = new WriteLoad.Rate(6, 50, 64);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final Map<String, FaultyDisk> disks = new TreeMap<>();
    private LocalEnsemble ensemble;
    private WriteLoad load;

    @BeforeEach
    void start() throws Exception {
        FaultyDisk.requirePossible();
        EnsembleLayout layout = EnsembleLayout.atFreePorts(directory, 3);
        ensemble = LocalEnsemble.at(layout, Distribution.launcher(), FLAGS);
        for (String id : layout.ids()) {
            disks.put(id, FaultyDisk.mount(layout.dataDirectory(id), layout.directory(id)));
        }
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        ClientConfig config = ClientConfig.of(layout.clientAddresses())
                .withSessionTimeout(Duration.ofSeconds(30))
                .withRequestTimeout(Duration.ofSeconds(60));
        load = WriteLoad.start(config, "/load", LOAD_PROFILE);
        load.awaitProgress(20, Distribution.longDeadline());
    }

    @AfterEach
    void stop() throws Exception {
        // A process whose disk stalls can't be killed.
        for (FaultyDisk disk : disks.values()) {
            disk.set(Health.GOOD);
        }
        if (load != null) {
            load.close();
        }
        if (ensemble != null) {
            ensemble.close();
        }
        for (FaultyDisk disk : disks.values()) {
            disk.unmount();
        }
    }

    @Test
    void leaderWhoseDiskFailsExitsAndRecoversAfterRestart() throws Exception {
        failsWith(Health.BROKEN);
        failsWith(Health.READONLY);
        failsWith(Health.FULL);
        assertNothingLost();
    }

    @Test
    void stalledLeaderIsReplacedAndStalledFollowerBlocksNoWrites() throws Exception {
        stallOfTheLeaderIsShort();
        stallOfAFollowerDelaysNoOther();
        assertNothingLost();
    }

    private void failsWith(Health health) throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        Deadline deadline = Distribution.longDeadline();

        disks.get(leader).set(health);
        ChildProcess process = ensemble.process(leader);
        assertThat(process.awaitExit(deadline))
                .as("%s: %s ends", health, leader)
                .isTrue();
        log(health, leader + " ended", deadline);
        load.awaitProgress(20, deadline);
        log(health, "written by the others", deadline);

        assertThat(process.exitCode())
                .as("%s: %s", health, process.lastErrorLine())
                .isEqualTo(CANNOT_GO_ON);
        assertThat(process.lastErrorLine())
                .contains("this member cannot continue and exits")
                .doesNotContain("\tat ");
        comesBack(leader);
    }

    private void stallOfTheLeaderIsShort() throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        Deadline deadline = Deadline.after(STALL_MAX.plus(STALENESS_MAX).multipliedBy(4));

        disks.get(leader).set(Health.STALL);
        load.awaitProgress(20, deadline);
        log(Health.STALL, "written by the others", deadline);

        disks.get(leader).set(Health.GOOD);
        assertThat(ensemble.process(leader).isAlive()).isTrue();
        ensemble.awaitReady(Distribution.longDeadline());
    }

    private void stallOfAFollowerDelaysNoOther() throws Exception {
        String leader = ensemble.awaitLeader(Distribution.longDeadline());
        String follower = ensemble.layout().ids().stream()
                .filter(id -> !id.equals(leader))
                .findFirst()
                .orElseThrow();
        Deadline deadline = Distribution.longDeadline();

        disks.get(follower).set(Health.STALL);
        while (deadline.elapsed().compareTo(STALL_MAX.multipliedBy(2)) < 0) {
            load.awaitProgress(1, deadline);
        }
        disks.get(follower).set(Health.GOOD);

        assertThat(ensemble.process(follower).isAlive()).isTrue();
        assertThat(ensemble.leader()).hasValue(leader);
        ensemble.awaitReady(Distribution.longDeadline());
    }

    private void comesBack(String id) throws Exception {
        disks.get(id).set(Health.GOOD);
        ensemble.start(id);
        ensemble.awaitReady(Distribution.longDeadline());
    }

    private void assertNothingLost() throws Exception {
        load.finish(Distribution.longDeadline());
        LoadReport report = load.check();
        assertThat(report.violations()).isEmpty();
        assertThat(report.acknowledged()).isGreaterThan(200);
        ensemble.awaitAgreement(Distribution.longDeadline());
    }

    private static void log(Health health, String what, Deadline since) {
        System.out.println(health + ": " + what + " after " + since.elapsed().toMillis() + " ms");
    }
}
