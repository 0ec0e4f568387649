package io.grove.deploy.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grove.deploy.chaos.environment.Disks;
import io.grove.deploy.chaos.environment.Equipment;
import io.grove.deploy.chaos.environment.Theme;
import io.grove.deploy.chaos.environment.Tool;
import io.grove.deploy.history.Invariant;
import io.grove.deploy.system.Distribution;
import io.grove.ensemble.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A chaos campaign detects members that do not fsync their log: power failures lose acknowledged writes, and the
 * checker reports the loss. The test runs the shipped members under eatmydata, which makes fsync a no-op, and
 * without direct I/O, whose writes would reach the disk even so.
 *
 * <p>Takes four minutes: {@code bash .ci/run unforced-log}.
 */
@Tag("long")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class UnforcedLogIT {
    /** With this seed, two of the three power cuts hit all members. */
    private static final long SEED = 10_387;

    private static final Duration ROUND = Duration.ofSeconds(10);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @BeforeEach
    void requireTools() {
        assumeTrue(Disks.arePossible(), "needed: " + Equipment.need(Theme.POWER));
        assumeTrue(Tool.has("eatmydata"), "eatmydata is needed, Debian's package of this name");
        assumeTrue(Tool.has("cc"), "a C compiler is needed");
    }

    @Test
    void checkerDetectsLossOfUnsyncedWrites() throws Exception {
        // The loss of acknowledged writes shows up as their zxids being reused for other writes.
        assertThat(play(unforced()).summary())
                .contains(Invariant.LINEARIZABLE_WRITES.name(), Invariant.ZXID_MONOTONIC.name());
    }

    @Test
    void samePowerCutsLoseNoSyncedWrites() throws Exception {
        assertThat(play(Distribution.launcher()).summary()).contains("no violation");
    }

    /**
     * Starts members that never fsync, and deletes their record of the committed index. With that record, a member
     * would refuse to start, and the checker would find nothing.
     */
    private Launcher unforced() throws Exception {
        String noDirectIo = directory.resolve("no-direct-io.so").toString();
        Tool.run("cc", "-shared", "-fPIC", "-o", noDirectIo, "src/test/resources/faults/no-direct-io.c", "-ldl");
        Path script = directory.resolve("unforced");
        Files.writeString(
                script, """
                #!/bin/sh
                for flag; do
                  case "$flag" in --data=*) rm -f "${flag#--data=}/grove.memory" ;; esac
                done
                LD_PRELOAD='%s' exec eatmydata '%s' "$@"
                """.formatted(noDirectIo, Distribution.launcher().script()));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return new Launcher(script).shortLived();
    }

    private Report play(Launcher launcher) throws Exception {
        List<Theme> themes = List.of(Theme.POWER);
        Campaign.Plan plan =
                new Campaign.Plan(directory.resolve("ensemble"), 3, Duration.ofSeconds(1), ROUND, themes, false, SEED);
        try (Equipment equipment = Equipment.of(plan.directory(), plan.memberCount(), EnumSet.copyOf(themes), false);
                Campaign campaign = Campaign.of(plan, launcher, equipment, this::logAndSync)) {
            return campaign.run();
        }
    }

    /**
     * Logs a line and syncs the members' disks, as the OS does occasionally. A member that lost all its files would not
     * restart.
     */
    private void logAndSync(String line) {
        System.out.println(line);
        for (String id : List.of("m1", "m2", "m3")) {
            // Syncs only these file systems, because other power cut tests on this machine also need unsynced data to
            // lose.
            Tool.tryTo(
                    "sync",
                    "--file-system",
                    directory.resolve("ensemble/" + id + "/data").toString());
        }
    }
}
