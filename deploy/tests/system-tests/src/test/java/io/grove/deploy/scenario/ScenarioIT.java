package io.grove.deploy.scenario;

import com.google.protobuf.Struct;
import io.grove.client.ClientConfig;
import io.grove.deploy.system.Distribution;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.LocalEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Java client runs the shared client scenarios against an ensemble of three processes. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ScenarioIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path directory;

    private static LocalEnsemble ensemble;
    private static ClientConfig config;

    @BeforeAll
    static void start() throws Exception {
        ensemble = LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, 3), Distribution.launcher(), List.of());
        ensemble.startAll();
        ensemble.awaitReady(Distribution.longDeadline());
        config = ClientConfig.of(ensemble.layout().clientAddresses());
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    static List<String> files() throws IOException {
        return ScenarioPlayer.files(ScenarioPlayer.SCENARIOS);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("files")
    void theJavaClientPlays(String file) throws Exception {
        Struct scenario = Json.parse(Files.readString(ScenarioPlayer.SCENARIOS.resolve(file)));
        ScenarioPlayer.reset(config);
        try (ScenarioPlayer player = new ScenarioPlayer(config, ScenarioIT::killLeader)) {
            player.play(scenario);
        }
    }

    private static void killLeader() {
        try {
            ensemble.kill(ensemble.awaitLeader(Distribution.longDeadline()));
        } catch (Exception e) {
            throw new IllegalStateException("the leader was not killed", e);
        }
    }
}
