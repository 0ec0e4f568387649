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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the launcher's JVM flags, as recorded by a stub for {@code java}. */
@Tag("ensemble")
class LauncherFlagsTest {
    @TempDir
    private Path home;

    @BeforeEach
    void layOutADistribution() throws IOException {
        for (String directory : List.of("bin", "lib", "java/bin")) {
            Files.createDirectories(home.resolve(directory));
        }
        // Redirects the launcher's /proc and /sys/fs paths into this directory, where the tests describe a machine.
        String launcher = Files.readString(Path.of("../../grove")).replaceAll("/proc/|/sys/fs/", home + "$0");
        assertThat(Files.writeString(home.resolve("bin/grove"), launcher)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        write("proc/meminfo", "MemTotal:       16777216 kB");
        write("proc/self/cgroup", "0::/");
        Files.writeString(home.resolve("lib/grove-x.jar"), "");
        useJava("25.0.3");
        Path java = Files.writeString(home.resolve("java/bin/java"), """
                #!/bin/sh
                case "$*" in *Rehearsal\\ *) env > "$0.env" ;; esac
                echo "GROVE_HEAP=$GROVE_HEAP"
                echo "JAVA_TOOL_OPTIONS=$JAVA_TOOL_OPTIONS"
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
    void collectorIsSetExplicitlyRegardlessOfMachineSize() throws Exception {
        assertThat(collectors(Map.of(), "server", "--member=m1")).containsExactly("-XX:+UseG1GC");
        assertThat(collectors(Map.of(), "status")).containsExactly("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GROVE_JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"})
    void userCollectorReplacesDefaultBecauseJvmRejectsTwo(String variable) throws Exception {
        Map<String, String> users = Map.of(variable, "-Xmx1g -XX:+UseZGC");

        for (String command : List.of("server", "status")) {
            assertThat(collectors(users, command)).doesNotContain("-XX:+UseG1GC", "-XX:+UseSerialGC");
        }
    }

    @Test
    void otherUserFlagsKeepDefaultCollector() throws Exception {
        assertThat(collectors(Map.of("GROVE_JAVA_OPTS", "-XX:+UseStringDeduplication -Xmx1g"), "server"))
                .containsExactly("-XX:+UseG1GC");
    }

    @Test
    void commandsThatLoadWholeStateGetMemberHeapSize() throws Exception {
        Map<String, String> users = Map.of("GROVE_HEAP", "3g");

        for (String command : List.of(
                "server",
                "snapshot verify x",
                "backup x --data=y",
                "backup --data y x",
                "backup x --at 1",
                "backup x --before=1",
                "backup x --above=1",
                "backup x --from y",
                "backup --follow y")) {
            assertThat(flags(users, command.split(" "))).contains("-Xmx3072m", "-XX:+UseG1GC");
        }
        assertThat(flags(users, "backup", "x", "--servers=data:1")).contains("-Xmx256m");
    }

    @ParameterizedTest
    @CsvSource({"max,512", "402653184,192", "671088640,384", "805306368,512", "1073741824,512", "4294967296,2048"})
    void theHeapFollowsTheLimitOfTheContainer(String limit, int heap) throws Exception {
        write("sys/fs/cgroup/memory.max", limit);

        assertThat(heap(Map.of(), "server")).containsExactly("-Xmx" + heap + "m");
        assertThat(heap(Map.of(), "export")).containsExactly("-Xmx" + heap + "m");
        assertThat(heap(Map.of(), "get")).containsExactly("-Xmx256m");
        assertThat(flags(Map.of(), "up")).contains("GROVE_HEAP=512m");
        assertThat(flags(Map.of("JAVA_TOOL_OPTIONS", "-Xms64m"), "up")).contains("GROVE_HEAP=512m");
        assertThat(flags(Map.of("JAVA_TOOL_OPTIONS", "-Xms1g"), "up")).contains("GROVE_HEAP=1024m");
    }

    @Test
    void smallestEnclosingLimitAppliesInCgroupV1AndV2() throws Exception {
        write("proc/self/cgroup", "0::/a/b");
        write("sys/fs/cgroup/a/b/memory.max", "max");
        write("sys/fs/cgroup/a/memory.max", "2147483648");
        write("sys/fs/cgroup/memory.max", "8589934592");
        assertThat(heap(Map.of(), "server")).containsExactly("-Xmx1024m");

        write("proc/self/cgroup", "5:cpu,cpuacct:/\n4:memory:/docker/not-visible");
        write("sys/fs/cgroup/memory/memory.limit_in_bytes", "3221225472");
        assertThat(heap(Map.of(), "server")).containsExactly("-Xmx1536m");
        for (String none : List.of("9223372036854771712", "68719476736")) {
            write("sys/fs/cgroup/memory/memory.limit_in_bytes", none);
            assertThat(heap(Map.of(), "server")).containsExactly("-Xmx512m");
        }
    }

    @ParameterizedTest
    @CsvSource({"1Gi,1024", "512Mi,512", "1G,1024", "1.5Gi,1536", "' 2 GB ',2048", "\"0768m\",768", "536870912,512"})
    void heapSizeAcceptsKubernetesAndInformalNotations(String size, int heap) throws Exception {
        assertThat(heap(Map.of("GROVE_HEAP", size), "server")).containsExactly("-Xmx" + heap + "m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2000", "lots", "-1g", "0", "1,5Gi", "1 2g", "75%", "99999999999999t", "x[$(id)]", "1\ng2"})
    void aHeapThatIsNoSizeIsRejectedInOneLine(String size) throws Exception {
        assertThat(printed(2, Map.of("GROVE_HEAP", size), "server"))
                .singleElement()
                .asString()
                .startsWith("grove: GROVE_HEAP is '");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GROVE_JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"})
    void flagsOfTheUserSizeTheHeap(String variable) throws Exception {
        for (String command : List.of("server", "get")) {
            assertThat(heap(Map.of(variable, "-XX:MaxRAMPercentage=75.0"), command))
                    .isEmpty();
            assertThat(heap(Map.of(variable, "-Xms512m -Xmx2g"), command)).isSubsetOf("-Xmx2g");
            assertThat(heap(Map.of(variable, "-Xms1g"), command)).containsExactly("-Xmx1024m");
        }
    }

    @Test
    void theVariablesOfGroveWinOverThoseOfJava() throws Exception {
        assertThat(heap(Map.of("GROVE_HEAP", "1g", "JAVA_TOOL_OPTIONS", "-Xmx2g"), "server"))
                .containsExactly("-Xmx1024m");
        assertThat(heap(Map.of("GROVE_HEAP", "1g", "GROVE_JAVA_OPTS", "-XX:MaxRAMPercentage=50"), "server"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "GROVE_HEAP,768m,false",
        "GROVE_HEAP,1Gi,true",
        "JAVA_TOOL_OPTIONS,-Xmx256m -Xmx2g,true",
        "GROVE_JAVA_OPTS,-XX:MaxRAMPercentage=75,false",
        "GROVE_JAVA_OPTS,-XX:MaxRAMPercentage=95,true"
    })
    void aHeapThatDoesNotFitTheContainerGetsAWarning(String variable, String value, boolean warns) throws Exception {
        write("sys/fs/cgroup/memory.max", "1073741824");

        assertThat(flags(Map.of(variable, value), "server"))
                .filteredOn(line -> line.matches("grove: warning: .* the container has 1024 MiB.*"))
                .hasSize(warns ? 1 : 0);
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        Files.writeString(home.resolve(name), content + "\n");
    }

    /** The -Xmx flags, and the launcher's messages. */
    private List<String> heap(Map<String, String> variables, String command) throws Exception {
        return flags(variables, command).stream()
                .filter(line -> line.startsWith("-Xmx") || line.startsWith("grove:"))
                .toList();
    }

    @Test
    void singleWritesLeaveOutTheLibrariesOfTheServer() throws Exception {
        Files.writeString(home.resolve("lib/ratis-server.jar"), "");

        assertThat(flags(Map.of(), "set", "/a", "1")).noneMatch(flag -> flag.contains("ratis-server.jar"));
        assertThat(flags(Map.of(), "history", "log")).anyMatch(flag -> flag.contains("ratis-server.jar"));
    }

    @Test
    void serverOptionsApplyOnlyToMembersAndWinOverTheSharedOptions() throws Exception {
        Map<String, String> users =
                Map.of("GROVE_JAVA_OPTS", "-Da=shared", "GROVE_SERVER_JAVA_OPTS", "-Da=member -Xmx2g -XX:+UseZGC");

        assertThat(flags(users, "server"))
                .containsSubsequence("-Da=shared", "-Da=member", "-Xmx2g", "-XX:+UseZGC")
                .doesNotContain("-Xmx512m", "-XX:+UseG1GC");
        assertThat(flags(users, "status"))
                .contains("-Da=shared", "-Xmx256m", "-XX:+UseSerialGC")
                .doesNotContain("-Da=member", "-Xmx2g");
    }

    @Test
    void anOlderJavaIsRejected() throws Exception {
        useJava("21.0.8");

        assertThat(printed(2, Map.of(), "status"))
                .singleElement()
                .asString()
                .startsWith("grove: Java 25 or newer is needed")
                .endsWith("is version 21.0.8");
    }

    /** Until a JDK is installed, macOS has a {@code java} that only prints an error. */
    @Test
    void aJavaThatFailsIsReportedInOneLine() throws Exception {
        Files.delete(home.resolve("java/release"));
        write("java/bin/java", "#!/bin/sh\necho 'Unable to locate a Java Runtime.' >&2; echo 'More.' >&2; exit 1");

        assertThat(printed(2, Map.of(), "status"))
                .singleElement()
                .asString()
                .startsWith("grove: Java 25 or newer is needed")
                .endsWith("Unable to locate a Java Runtime.");
    }

    @Test
    void gitBashRunsTheWindowsLauncherWithoutRewritingPaths() throws Exception {
        write("tools/cmd.exe", "#!/bin/sh\necho \"$MSYS_NO_PATHCONV $*\"");
        write("tools/cygpath", "#!/bin/sh\necho \"C:${2##*/}\"");
        for (String tool : List.of("tools/cmd.exe", "tools/cygpath")) {
            assertThat(home.resolve(tool).toFile().setExecutable(true)).isTrue();
        }
        Map<String, String> gitBash =
                Map.of("OSTYPE", "msys", "PATH", home.resolve("tools") + ":" + System.getenv("PATH"));

        assertThat(printed(0, gitBash, "get", "/a")).containsExactly("1 /d /c call C:grove.cmd get /a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a&b", "a>b", "%PATH%", "{\"a\":1}", "two\nlines"})
    void gitBashRejectsArgumentsThatCmdWouldInterpret(String data) throws Exception {
        assertThat(printed(2, Map.of("OSTYPE", "msys"), "set", "/a", data))
                .singleElement()
                .asString()
                .endsWith("pass such data with --file");
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:StartFlightRecording,-XX:StartFlightRecording=dumponexit=false",
        "-Da -XX:StartFlightRecording -Db,-Da -XX:StartFlightRecording=dumponexit=false -Db",
        "-XX:StartFlightRecording=name=a,-XX:StartFlightRecording=name=a"
    })
    void aBareFlightRecorderFlagGetsAValueBecauseItWouldCrashTheJvm(String given, String passed) throws Exception {
        assertThat(flags(Map.of("JAVA_TOOL_OPTIONS", given), "server")).contains("JAVA_TOOL_OPTIONS=" + passed);
    }

    /**
     * The DNS cache policy must be set by JVM flags, because JMX and agents resolve names before main runs, after which
     * it cannot change.
     */
    @Test
    void aMemberGetsItsDnsCachePolicyAsFlags() throws Exception {
        assertThat(flags(Map.of(), "server")).contains("-Dsun.net.inetaddr.ttl=2", "-Dsun.net.inetaddr.negative.ttl=2");
    }

    @ParameterizedTest
    @CsvSource({"512m,true", "4g,true", "128m,false"})
    void youngGenerationIsLimitedUnlessTheHeapIsSmall(String heap, boolean isLimited) throws Exception {
        assertThat(flags(Map.of("GROVE_HEAP", heap), "server").contains("-XX:MaxNewSize=128m"))
                .isEqualTo(isLimited);
    }

    /** The JVM reads this variable first, so the launcher's flag would override it. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xmn200m", "-XX:NewSize=200m", "-XX:MaxNewSize=200m", "-XX:NewRatio=2", "@jvm.options"})
    void userMaySizeTheYoungGeneration(String usersFlag) throws Exception {
        assertThat(flags(Map.of("JDK_JAVA_OPTIONS", usersFlag), "server")).doesNotContain("-XX:MaxNewSize=128m");
    }

    /** Without {@code -XX:ThreadPriorityPolicy} the JVM ignores thread priorities. */
    @Test
    void membersHandThePrioritiesOfTheirThreadsToTheKernelOnlyOnLinux() throws Exception {
        assertThat(flags(Map.of("OSTYPE", "linux-gnu"), "server", "--member=m1"))
                .contains("-XX:ThreadPriorityPolicy=1", "-XX:JavaPriority1_To_OSPriority=10");
        assertThat(flags(Map.of("OSTYPE", "darwin24"), "server")).noneMatch(flag -> flag.contains("Priority"));
    }

    @Test
    void rehearsalsDoNotConnectAsTheUser() throws Exception {
        flags(Map.of("GROVE_CDS", "yes", "GROVE_CONTEXT", "production"), "get", "/a");

        assertThat(home.resolve("java/bin/java.env"))
                .content()
                .contains("PATH=")
                .doesNotContain("GROVE_CONTEXT");
    }

    /** Class data sharing (CDS) archives are kept, because creating one takes seconds. */
    @Test
    void oneArchiveStaysForEachMajorVersionOfJavaUntilTheJarsChange() throws Exception {
        assertThat(archivesAfterACommandWith("26.0.1")).containsExactly("26.0.1");
        assertThat(archivesAfterACommandWith("25")).containsExactlyInAnyOrder("26.0.1", "25");
        assertThat(archivesAfterACommandWith("25.0.3")).containsExactlyInAnyOrder("26.0.1", "25.0.3");

        Files.writeString(home.resolve("lib/grove-x.jar"), "changed");

        assertThat(archivesAfterACommandWith("25.0.3")).containsExactly("25.0.3");
    }

    /** Runs a command with this Java release, and returns the releases in the archive names. */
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
        List<String> flags = printed(0, variables, arguments);
        assertThat(flags).contains("io.grove.tools.GroveMain");
        return flags;
    }

    private List<String> printed(int exitCode, Map<String, String> variables, String... arguments) throws Exception {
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
        assertThat(process.exitValue()).as(Files.readString(out)).isEqualTo(exitCode);
        return Files.readAllLines(out);
    }
}
