package io.grove.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.deploy.chaos.ChaosMain;
import io.grove.style.Repository;
import io.grove.tools.GroveMain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Released names are never removed. {@code released.txt} lists the public Java API, commands, flags, settings, metrics
 * and HTTP routes of all releases, and changes only at a release. {@code unreleased.txt} lists what was added since,
 * which may be removed again; {@code -Dreleased.rewrite=true} updates it. The clients in other languages have separate
 * lists, which their CI stages check with {@code .ci/released}.
 */
class ReleasedSurfaceTest {
    private static final Path RELEASED =
            Repository.ROOT.resolve("deploy/tests/system-tests/src/test/resources/released.txt");
    private static final Path UNRELEASED = RELEASED.resolveSibling("unreleased.txt");

    /**
     * Matches the listed API of {@code io.grove.cli}. That package gets no new public API: its new public methods and
     * fields exist only for the command subpackages.
     */
    private static final String CLI_PACKAGE_LINE = "\\w+ io\\.grove\\.cli\\..*";

    private static final List<String> UNKNOWN_ROUTES = List.of(
            "route admin GET /none",
            "route admin GET /commands/none",
            "route client POST /grove.v1.TreeService/None",
            "route console GET /api/none",
            "route console POST /api/self",
            "route console POST /api/call/grove.v1.TreeService/None");

    private static SortedSet<String> released;
    private static SortedSet<String> offered;

    @BeforeAll
    static void survey(@TempDir Path directory) throws Exception {
        released = lines(RELEASED);
        offered = offered();
        List<String> asked = Stream.of(
                        released.stream(), lines(UNRELEASED).stream(), Routes.ofCalls(), UNKNOWN_ROUTES.stream())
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
    void whatWasReleasedIsStillOffered() {
        SortedSet<String> gone = new TreeSet<>(released);
        gone.removeAll(offered);

        assertThat(gone).as("released, and gone or changed").isEmpty();
    }

    @Test
    void releasedTypesGainNoAbstractMethods() {
        assertThat(added()).as("methods without a default in a released type").noneMatch(this::hasToBeImplemented);
    }

    @Test
    void theUnreleasedListHoldsExactlyWhatIsNew() throws IOException {
        SortedSet<String> added = added();
        added.removeIf(this::hasToBeImplemented);
        added.removeIf(line -> line.matches(CLI_PACKAGE_LINE));
        if (Boolean.getBoolean("released.rewrite")) {
            Files.write(UNRELEASED, added);
        } else {
            assertThat(lines(UNRELEASED))
                    .as("run with -Dreleased.rewrite=true to update unreleased.txt")
                    .containsExactlyElementsOf(added);
        }
    }

    private SortedSet<String> added() {
        SortedSet<String> added = new TreeSet<>(offered);
        added.removeAll(released);
        return added;
    }

    /**
     * Whether this API list entry is a method that users' implementations of a released type would have to add in order
     * to compile.
     */
    private boolean hasToBeImplemented(String line) {
        return line.startsWith(Surface.IMPLEMENT)
                && released.contains("type " + line.substring(Surface.IMPLEMENT.length(), line.indexOf('#')));
    }

    private static SortedSet<String> offered() {
        return new Surface()
                .withTypes()
                .withCommands(GroveMain.commandLine())
                .withCommands(ChaosMain.commandLine())
                .withSettings(page("reference/configuration.md"))
                .withMetrics(page("reference/metrics.md"))
                .lines();
    }

    private static String page(String name) {
        return read(Repository.ROOT.resolve("docs").resolve(name));
    }

    private static SortedSet<String> lines(Path list) {
        return new TreeSet<>(read(list).lines().toList());
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
