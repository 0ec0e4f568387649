package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The flags with which the launcher starts the Java VM, seen by a program that takes the place of {@code java}. */
class LauncherFlagsTest {
    @TempDir
    private Path home;

    @BeforeEach
    void layOutADistribution() throws IOException {
        for (String folder : List.of("bin", "lib", "java/bin")) {
            Files.createDirectories(home.resolve(folder));
        }
        Files.copy(Path.of("grove"), home.resolve("bin/grove"));
        Files.writeString(home.resolve("lib/grove-x.jar"), "");
        useJava("17.0.15");
        Path java = Files.writeString(home.resolve("java/bin/java"), """
                #!/bin/sh
                case "$*" in *Rehearsal) env > "$0.env" ;; esac
                for flag; do
                  case "$flag" in -XX:DumpLoadedClassList=* | -XX:SharedArchiveFile=*) touch "${flag#*=}" ;; esac
                done
                printf '%s\\n' "$@"
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private void useJava(String release) throws IOException {
        Files.writeString(home.resolve("java/release"), "JAVA_VERSION=\"" + release + "\"\n");
    }

    @Test
    void membersNameTheirCollectorWhateverTheSizeOfTheMachine() throws Exception {
        assertThat(collectors(Map.of(), "server", "--member=m1")).containsExactly("-XX:+UseG1GC");
        assertThat(collectors(Map.of(), "status")).containsExactly("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GROVE_JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"})
    void aCollectorOfTheUserStandsAloneForTheVmRefusesTwo(String variable) throws Exception {
        Map<String, String> users = Map.of(variable, "-Xmx1g -XX:+UseZGC");

        for (String command : List.of("server", "status")) {
            assertThat(collectors(users, command)).doesNotContain("-XX:+UseG1GC", "-XX:+UseSerialGC");
        }
    }

    @Test
    void otherFlagsOfTheUserLeaveTheCollectorNamed() throws Exception {
        assertThat(collectors(Map.of("GROVE_JAVA_OPTS", "-XX:+UseStringDeduplication -Xmx1g"), "server"))
                .containsExactly("-XX:+UseG1GC");
    }

    @Test
    void whatHoldsAWholeStateGetsTheHeapOfAMember() throws Exception {
        Map<String, String> users = Map.of("GROVE_HEAP", "3g");

        for (String command : List.of("server", "snapshot verify x", "backup x --data=y", "backup --data y x")) {
            assertThat(flags(users, command.split(" "))).contains("-Xmx3g", "-XX:+UseG1GC");
        }
        assertThat(flags(users, "backup", "x", "--servers=data:1")).contains("-Xmx256m");
    }

    @Test
    void shortCommandsSetUpNoLogUnlessItIsWanted() throws Exception {
        String noLog = "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider";

        assertThat(flags(Map.of(), "get", "/a")).contains(noLog);
        assertThat(flags(Map.of("GROVE_LOG_LEVEL", "DEBUG"), "get", "/a")).doesNotContain(noLog);
        assertThat(flags(Map.of(), "watch", "/a")).doesNotContain(noLog);
        assertThat(flags(Map.of(), "server")).doesNotContain(noLog);
    }

    /** Without this policy the VM ignores the priorities of threads. */
    @Test
    void membersHandThePrioritiesOfTheirThreadsToTheKernel() throws Exception {
        assertThat(flags(Map.of(), "server", "--member=m1"))
                .contains("-XX:ThreadPriorityPolicy=1", "-XX:JavaPriority1_To_OSPriority=10");
    }

    @Test
    void rehearsalsDoNotConnectAsTheUser() throws Exception {
        flags(Map.of("GROVE_CDS", "yes", "GROVE_CONTEXT", "production"), "get", "/a");

        assertThat(home.resolve("java/bin/java.env"))
                .content()
                .contains("PATH=")
                .doesNotContain("GROVE_CONTEXT");
    }

    /** To make an archive takes seconds. */
    @Test
    void oneArchiveStaysForEachMajorVersionOfJavaUntilTheJarsChange() throws Exception {
        assertThat(archivesAfterACommandWith("17.0.15")).containsExactly("17.0.15");
        assertThat(archivesAfterACommandWith("25")).containsExactlyInAnyOrder("17.0.15", "25");
        assertThat(archivesAfterACommandWith("25.0.3")).containsExactlyInAnyOrder("17.0.15", "25.0.3");

        Files.writeString(home.resolve("lib/grove-x.jar"), "changed");

        assertThat(archivesAfterACommandWith("25.0.3")).containsExactly("25.0.3");
    }

    /** The releases of Java in the names of the archives. */
    private List<String> archivesAfterACommandWith(String release) throws Exception {
        useJava(release);
        flags(Map.of("GROVE_CDS", "yes"), "get", "/a");
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jsa"))
                    .map(name -> name.split("-", 3)[1])
                    .toList();
        }
    }

    private List<String> collectors(Map<String, String> variables, String... arguments) throws Exception {
        return flags(variables, arguments).stream()
                .filter(flag -> flag.matches("-XX:\\+Use\\w+GC"))
                .toList();
    }

    private List<String> flags(Map<String, String> variables, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(home.resolve("bin/grove").toString()), Stream.of(arguments))
                        .toList());
        builder.environment().keySet().removeIf(name -> name.contains("JAVA") || name.startsWith("GROVE_"));
        builder.environment().put("JAVA_HOME", home.resolve("java").toString());
        builder.environment().put("GROVE_CDS", "no");
        builder.environment().putAll(variables);
        Path out = home.resolve("flags");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(out.toFile()).start();
        assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
        List<String> flags = Files.readAllLines(out);
        assertThat(flags).contains("io.grove.deploy.GroveMain");
        return flags;
    }
}
