package io.grove.deploy.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
 * A campaign would detect members that do not force their log to disk: power failures lose acknowledged writes, and the
 * checker reports it. Eatmydata turns the shipped members into such ones, by an fsync without effect.
 *
 * <p>Takes four minutes: {@code bash .ci/run unforced-log}.
 */
@Tag("long")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class UnforcedLogIT {
    /** The first cut is of the leader, the next one of all. */
    private static final long SEED = 10_387;

    private static final Duration ROUND = Duration.ofSeconds(10);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @BeforeEach
    void requireTools() {
        assumeTrue(Disks.arePossible(), "needed: " + Equipment.need(Theme.POWER));
        assumeTrue(Tool.has("eatmydata"), "eatmydata is needed, Debian's package of this name");
    }

    @Test
    void whatWasNotForcedIsMissed() throws Exception {
        // The places of writes that were acknowledged are given to others.
        assertThat(play(unforced()).summary())
                .contains(Invariant.LINEARIZABLE_WRITES.name(), Invariant.ZXID_MONOTONIC.name());
    }

    @Test
    void theSameCutsLoseNothingThatWasForced() throws Exception {
        assertThat(play(Distribution.launcher()).summary()).contains("no violation");
    }

    /**
     * Starts members that force nothing, and forget how far they had come: one that remembers refuses to start, and
     * leaves the checker nothing to find.
     */
    private Launcher unforced() throws Exception {
        Path script = folder.resolve("unforced");
        Files.writeString(script, """
                #!/bin/sh
                for flag; do
                  case "$flag" in --data=*) rm -f "${flag#--data=}/grove.memory" ;; esac
                done
                exec eatmydata '%s' "$@"
                """.formatted(Distribution.launcher().script()));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return new Launcher(script).shortLived();
    }

    private Report play(Launcher launcher) throws Exception {
        List<Theme> themes = List.of(Theme.POWER);
        Campaign.Plan plan =
                new Campaign.Plan(folder.resolve("ensemble"), 3, Duration.ofSeconds(1), ROUND, themes, false, SEED);
        try (Equipment equipment = Equipment.of(plan.folder(), plan.memberCount(), EnumSet.copyOf(themes), false);
                Campaign campaign = Campaign.of(plan, launcher, equipment, this::tell)) {
            return campaign.run();
        }
    }

    /** Members that have lost everything would not start again: the system writes enough to disk now and then. */
    private void tell(String line) {
        System.out.println(line);
        for (String id : List.of("m1", "m2", "m3")) {
            // Only these: a cut elsewhere on this machine has to lose something, too.
            Tool.tryTo(
                    "sync",
                    "--file-system",
                    folder.resolve("ensemble/" + id + "/data").toString());
        }
    }
}
