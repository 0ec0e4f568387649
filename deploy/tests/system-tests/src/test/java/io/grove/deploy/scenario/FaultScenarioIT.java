package io.grove.deploy.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Struct;
import io.grove.deploy.system.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Java client runs the shared fault scenarios, on one member behind a faulty link. */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FaultScenarioIT {
    private static final Path FAULTS = ScenarioPlayer.SCENARIOS.resolve("faults");
    private static final Struct HEAL = Json.parse("{\"mend\": true}");

    private static FaultyLink link;

    @BeforeAll
    static void start() throws IOException {
        link = new FaultyLink(Distribution.launcher());
    }

    @AfterAll
    static void stop() throws IOException {
        link.close();
    }

    static List<String> files() throws IOException {
        return ScenarioPlayer.files(FAULTS);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("files")
    void theJavaClientPlays(String file) throws Exception {
        play(Json.parse(Files.readString(FAULTS.resolve(file))));
    }

    static List<Named<Struct>> reconnects() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("python3", ScenarioPlayer.SCENARIOS + "/reconnects.py");
        builder.environment().put("GROVE_SCENARIO", ScenarioPlayer.selected());
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String scenarios = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("the exit code of reconnects.py").isZero();
        return Json.parse(scenarios).getFieldsMap().entrySet().stream()
                .map(entry -> Named.of(entry.getKey(), entry.getValue().getStructValue()))
                .toList();
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("reconnects")
    void theJavaClientPlaysWithReconnects(Struct scenario) throws Exception {
        play(scenario);
    }

    private static void play(Struct scenario) throws Exception {
        link.apply(HEAL);
        ScenarioPlayer.reset(link.config("direct"));
        try (ScenarioPlayer player = new ScenarioPlayer(link)) {
            player.play(scenario);
        }
    }
}
