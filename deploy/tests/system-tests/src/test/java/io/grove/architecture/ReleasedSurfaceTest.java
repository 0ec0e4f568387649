package io.grove.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.chaos.ChaosMain;
import io.grove.style.Repository;
import io.grove.tools.GroveMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everything that the last release's manual showed still exists. {@code released.txt} lists that part of the Java API,
 * commands, flags, settings, metrics and HTTP routes, and {@code .ci/released} compares it with the current surface.
 * The libraries in other languages have their own lists, which their CI stages check with the same script.
 */
class ReleasedSurfaceTest {
    private static final Path RELEASED =
            Repository.ROOT.resolve("deploy/tests/system-tests/src/test/resources/released.txt");

    private static final List<String> UNKNOWN_ROUTES = List.of(
            "route admin GET /none", "route admin GET /commands/none", "route client POST /grove.v1.TreeService/None");

    private static SortedSet<String> offered;

    @BeforeAll
    static void survey(@TempDir Path directory) throws Exception {
        offered = new Surface()
                .withTypes()
                .withCommands(GroveMain.commandLine())
                .withCommands(ChaosMain.commandLine())
                .withSettings(page("reference/configuration.md"))
                .withMetrics(page("reference/metrics.md"))
                .lines();
        List<String> asked = Stream.of(Files.readAllLines(RELEASED).stream(), Routes.ofCalls(), UNKNOWN_ROUTES.stream())
                .flatMap(lines -> lines.filter(line -> line.startsWith(Routes.ROUTE)))
                .distinct()
                .toList();
        try (Routes routes = new Routes(directory)) {
            for (String route : asked) {
                if (routes.serves(route)) {
                    offered.add(route);
                }
            }
        }
    }

    @Test
    void unknownRoutesAreNotReportedAsServed() {
        assertThat(offered).doesNotContainAnyElementsOf(UNKNOWN_ROUTES);
    }

    @Test
    void whatTheReleasedManualShowsIsStillOffered(@TempDir Path directory) throws Exception {
        Path surface = Files.write(directory.resolve("surface.txt"), offered);

        Process gate = new ProcessBuilder("bash", ".ci/released", RELEASED.toString())
                .directory(Repository.ROOT.toFile())
                .redirectInput(surface.toFile())
                .redirectErrorStream(true)
                .start();
        String output = gate.inputReader().readAllAsString();

        assertThat(gate.waitFor()).as(output).isZero();
    }

    private static String page(String name) throws IOException {
        return Files.readString(Repository.ROOT.resolve("docs").resolve(name));
    }
}
