package io.grove.deploy.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The shared client scenarios have the same outcome under a client root (chroot). */
@Timeout(120)
class RootedScenarioTest {
    @TempDir
    static Path directory;

    private static TestEnsemble ensemble;

    @BeforeAll
    static void start() throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    static List<String> files() throws IOException {
        return ScenarioPlayer.files(ScenarioPlayer.SCENARIOS).stream()
                .filter(name -> !name.contains("leader-killed"))
                .toList();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("files")
    void theJavaClientPlays(String file) throws Exception {
        ClientConfig config = ClientConfig.of("127.0.0.1:" + ensemble.clientPort("m1") + "/" + file);
        try (GroveClient whole = Grove.connect(config.withRoot("/"));
                ScenarioPlayer player = new ScenarioPlayer(config, () -> {})) {
            whole.blocking().create("/" + file, null, CreateOptions.persistent());
            whole.blocking().create("/" + file + "/s", null, CreateOptions.persistent());

            player.play(Json.parse(Files.readString(ScenarioPlayer.SCENARIOS.resolve(file))));

            assertThat(whole.blocking().exists("/s")).isFalse();
        }
    }
}
