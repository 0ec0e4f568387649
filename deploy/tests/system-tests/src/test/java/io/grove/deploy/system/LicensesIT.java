package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables in {@code licenses/README.md} match the distribution's jars, and each license text is shipped. */
class LicensesIT {
    private static final Path LIB = Distribution.home().resolve("lib");
    private static final Path LICENSES = Distribution.home().resolve("licenses");
    private static final String IN_THE_JAR = "in the jar";

    private record Embedded(String jar, String group, String artifact, String version) {}

    static List<String> jars() throws IOException {
        try (Stream<Path> files = Files.list(LIB)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("jars")
    void eachJarHasItsLicense(String jar) throws IOException {
        assertLicensed(artifactOf(jar), jar);
        if (jar.startsWith("grove-")) {
            assertThat(entries(jar)).contains("META-INF/LICENSE", "META-INF/NOTICE");
        }
    }

    @Test
    void eachListedEmbeddingIsShippedAndHasItsLicense() throws IOException {
        assertThat(embedded()).isNotEmpty();
        for (Embedded library : embedded()) {
            assertThat(jars()).as("after an update, review what the jar embeds").contains(library.jar());
            assertLicensed(library.artifact(), library.jar());
        }
    }

    @ParameterizedTest
    @MethodSource("jars")
    void whatAJarEmbedsIsListed(String jar) throws IOException {
        List<Embedded> listed =
                embedded().stream().filter(library -> library.jar().equals(jar)).toList();
        assertThat(listed).containsAll(foreignPoms(jar));
        if (entries(jar).stream().anyMatch(name -> name.matches(".*/(shaded|thirdparty)/.*\\.class"))
                && !jar.startsWith("guava-")) { // Guava's "thirdparty" package is its own code, not a shaded library.
            assertThat(listed).as("the shaded libraries of %s", jar).isNotEmpty();
        }
    }

    private static void assertLicensed(String artifact, String jar) throws IOException {
        List<List<String>> matches = rows(3).stream()
                .filter(row -> names(row.get(0)).stream().anyMatch(glob -> artifact.matches(glob.replace("*", ".*"))))
                .toList();
        assertThat(matches).as("the rows for %s", artifact).hasSize(1);
        String texts = matches.get(0).get(2);
        if (texts.equals(IN_THE_JAR)) {
            assertThat(entries(jar)).anyMatch(name -> name.matches(".*/LICENSE(\\.txt)?"));
        } else {
            assertThat(names(texts))
                    .allSatisfy(text -> assertThat(LICENSES.resolve(text)).isNotEmptyFile());
        }
    }

    private static List<Embedded> foreignPoms(String jar) throws IOException {
        List<Embedded> found = new ArrayList<>();
        try (ZipFile zip = new ZipFile(LIB.resolve(jar).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().endsWith("/pom.properties")) {
                    Properties pom = new Properties();
                    pom.load(zip.getInputStream(entry));
                    found.add(new Embedded(
                            jar,
                            pom.getProperty("groupId"),
                            pom.getProperty("artifactId"),
                            pom.getProperty("version")));
                }
            }
        }
        found.removeIf(library -> library.artifact().equals(artifactOf(jar)));
        return found;
    }

    private static List<Embedded> embedded() throws IOException {
        return rows(4).stream()
                .flatMap(row -> names(row.get(2)).stream()
                        .map(artifact -> new Embedded(row.get(0), row.get(1), artifact, row.get(3))))
                .toList();
    }

    /** The rows of the table with this number of columns. */
    private static List<List<String>> rows(int columns) throws IOException {
        return Files.readAllLines(LICENSES.resolve("README.md")).stream()
                .filter(line -> line.startsWith("| ") && line.contains("`"))
                .map(line -> Stream.of(line.substring(1, line.length() - 1).split("\\|", -1))
                        .map(String::strip)
                        .toList())
                .filter(cells -> cells.size() == columns)
                .toList();
    }

    private static List<String> names(String cell) {
        return List.of(cell.replace("`", "").split(" ", -1));
    }

    private static String artifactOf(String jar) {
        return jar.replaceFirst("-\\d.*", "");
    }

    private static List<String> entries(String jar) throws IOException {
        try (ZipFile zip = new ZipFile(LIB.resolve(jar).toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }
}
