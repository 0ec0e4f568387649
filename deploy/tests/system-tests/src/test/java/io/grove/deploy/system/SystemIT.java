package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.ClientConfig;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import io.grove.tools.load.LoadReport;
import io.grove.tools.load.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Repeatedly kills the members of a three-process ensemble while clients write. */
class SystemIT {
    /** The long process tests run more rounds, with {@code -Dsystem.rounds=20}. */
    private static final int ROUNDS = Integer.getInteger("system.rounds", 5);

    private static final WriteLoad.Rate LOAD_PROFILE = new WriteLoad.Rate(4, 150, 64);

    /** To repeat a run, pass its printed seed as {@code -Dsystem.seed=...}. */
    private final long seed = Long.getLong("system.seed", System.identityHashCode(this));

    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES)
    void acknowledgedWritesSurviveKillsExactlyOnceAndInOrder(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        System.out.println("system.seed=" + seed);
        Random random = new Random(seed);
        // Frequent snapshots, so that members both restart and catch up from a snapshot.
        List<String> flags = List.of("--snapshot.entries=1000");
        try (LocalEnsemble ensemble =
                LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, 3), Distribution.launcher(), flags)) {
            ensemble.startAll();
            ensemble.awaitReady(Distribution.longDeadline());
            ClientConfig config = ClientConfig.of(ensemble.layout().clientAddresses())
                    .withSessionTimeout(Duration.ofSeconds(30))
                    .withRequestTimeout(Duration.ofSeconds(60));
            try (WriteLoad load = WriteLoad.start(config, "/load", LOAD_PROFILE)) {
                for (int round = 1; round <= ROUNDS; round++) {
                    killAndRestart(ensemble, load, round, random);
                }
                verify(ensemble, load);
            }
        }
    }

    private static void killAndRestart(LocalEnsemble ensemble, WriteLoad load, int round, Random random)
            throws Exception {
        Deadline deadline = Distribution.longDeadline();
        load.awaitProgress(50, deadline);
        deadline.pause(Duration.ofMillis(random.nextInt(500)));
        List<String> ids = ensemble.layout().ids();
        String victim = ids.get(random.nextInt(ids.size()));
        boolean led = ensemble.leader().map(victim::equals).orElse(false);

        ensemble.kill(victim);
        load.awaitProgress(50, deadline);
        Duration interrupted = deadline.elapsed();
        ensemble.start(victim);
        // Waits only for a common leader, so the next member may be killed while this one is still catching up.
        Distribution.awaitComplete(ensemble, deadline);

        System.out.printf(
                "round %d: killed %s%s; writing again %d ms after it began, together after %d ms; %d acknowledged%n",
                round,
                victim,
                led ? ", the leader" : "",
                interrupted.toMillis(),
                deadline.elapsed().toMillis(),
                load.acknowledged());
    }

    private static void verify(LocalEnsemble ensemble, WriteLoad load) throws Exception {
        load.finish(Distribution.longDeadline());
        LoadReport report = load.check();
        LocalEnsemble.Agreement agreement = ensemble.awaitAgreement(Distribution.longDeadline());

        System.out.println(report.acknowledged() + " writes acknowledged; digest " + agreement.digest() + " at zxid "
                + agreement.zxid());
        assertThat(report.violations()).isEmpty();
        assertThat(report.acknowledged()).isGreaterThanOrEqualTo(ROUNDS * 2L * 50 * LOAD_PROFILE.sessions());
        assertThat(report.creations()).isGreaterThan(0);
    }
}
