package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.api.internal.platform.Platform;
import io.grove.deploy.system.Distribution.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a developer does on macOS or Windows, through the platform's launcher and in a directory with a space. The
 * system property {@code grove.launcher} selects another launcher.
 */
@Tag("long")
class WorkstationIT {
    private static final Pattern SERVERS = Pattern.compile("\"servers\":\"([^\"]+)\"");
    private static final Pattern PID = Pattern.compile("\"pid\":(\\d+)");

    private final Map<String, String> variables = new HashMap<>();
    private final List<ProcessHandle> processes = new ArrayList<>();

    @TempDir
    private Path temporary;

    private Path directory = Path.of("");

    @BeforeEach
    void createDirectory() throws IOException {
        directory = Files.createDirectory(temporary.resolve("my work (x86)"));
        variables.put("XDG_CONFIG_HOME", directory.toString());
    }

    @AfterEach
    void killProcesses() {
        List<ProcessHandle> all = processes.stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(process -> process.onExit().join());
        processes.clear();
    }

    @Test
    void theDemoPasses() throws Exception {
        assertThat(succeeds("demo", "--json", "--data", "demo")).contains("\"ok\":true");
    }

    @Test
    void dataSurvivesKillingTheMember() throws Exception {
        up();
        succeeds("create", "/app", "a value & more");
        killProcesses();

        up();

        assertThat(succeeds("get", "/app").strip()).isEqualTo("a value & more");
        assertThat(grove("get", "/missing").exitCode()).isOne();
        assertThat(directory.resolve("data/m1/m1.log")).content().contains("development=true");
    }

    @Test
    void commandsReadAndWriteFiles() throws Exception {
        up();
        Files.createDirectories(directory.resolve("config/db"));
        Files.writeString(directory.resolve("config/db/url"), "one\r\ntwo \u20ac");

        succeeds("cp", "-r", "file:config", "/config");
        succeeds("cp", "-r", "/config", "file:copy");
        succeeds("backup", "state.grove");
        succeeds("context", "add", "local", "--servers", variables.get("GROVE_SERVERS"));

        assertThat(directory.resolve("copy/db/url")).hasSameBinaryContentAs(directory.resolve("config/db/url"));
        assertThat(succeeds("snapshot", "inspect", "state.grove", "--path", "/config"))
                .contains("/config/db/url");
        assertThat(succeeds("history", "list", "/config/db/url")).contains("/config/db/url");
        assertThat(succeeds("context", "ls")).contains("local");
    }

    @Test
    void redirectedInputIsNeverIgnoredSilently() throws Exception {
        up();
        Path data = Files.writeString(directory.resolve("value"), "data");

        Outcome outcome = Distribution.run(command("create", "/a").redirectInput(data.toFile()));

        assertThat(outcome.errorLines()).anyMatch(line -> line.contains("does not read standard input"));
    }

    @Test
    void aSecureEnsembleAcceptsTheVariablesThatItWrites() throws Exception {
        up("--secure");

        List<String> shell = Platform.isWindows()
                ? List.of("cmd", "/c", "call data\\client.cmd >NUL && set GROVE_")
                : List.of("sh", "-c", ". data/client.env && env | grep ^GROVE_");
        Distribution.run(new ProcessBuilder(shell).directory(directory.toFile()))
                .out()
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(entry -> variables.put(entry[0], entry[1]));

        assertThat(succeeds("whoami")).contains("super");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX system")
    void lockPassesTheEnvironmentAndTheExitCode() throws Exception {
        up();
        variables.put("GREETING", "two\nlines");
        variables.put("PERL5OPT", "-MMissing");

        Outcome outcome = grove("lock", "/lock", "--", "sh", "-c", "printf %s \"$GREETING$PERL5OPT\"; exit 7");

        assertThat(outcome).isEqualTo(new Outcome(7, "two\nlines-MMissing", ""));
    }

    @Test
    @EnabledOnOs(value = OS.WINDOWS, disabledReason = "these are the limits of Windows")
    void whatCannotWorkOnWindowsIsRejectedInOneLine() throws Exception {
        up();
        succeeds("create", "--parents", "/tree/..\\..\\outside", "data");

        assertRejected("cannot run a program on Windows", "lock", "/a", "--", "cmd");
        assertRejected("cannot run a program on Windows", "elect", "/a", "--", "cmd");
        assertRejected("cannot run a program on Windows", "watch", "/a", "--exec", "cmd");
        assertRejected("cannot run a program on Windows", "edit", "/a");
        assertRejected("outside the Windows code page", "create", "/a", "\u0915\u05d0");
        assertRejected("with file names", "set", "/tree", "*");
        assertRejected("no file can be named", "cp", "-r", "/tree", "file:copy");
        assertThat(directory.resolve("outside")).doesNotExist();
    }

    private void assertRejected(String message, String... arguments) throws Exception {
        Outcome outcome = grove(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isNotZero();
        assertThat(outcome.errorLines()).singleElement().asString().contains(message);
    }

    /** Starts one member, and points the following commands at it. */
    private void up(String... options) throws Exception {
        Path out = directory.resolve("up.out");
        Path err = directory.resolve("up.err");
        ProcessBuilder builder = command("up", "--json", "--members", "1", "--base-port", "0", "--data", "data");
        builder.command().addAll(List.of(options));
        Process up =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        processes.add(up.toHandle());
        Distribution.longDeadline().await("grove up", () -> out.toFile().length() > 0 || !up.isAlive());

        String description = Files.readString(out);
        Matcher servers = SERVERS.matcher(description);
        Matcher member = PID.matcher(description);
        assertThat(servers.find() && member.find()).as(Files.readString(err)).isTrue();
        variables.put("GROVE_SERVERS", servers.group(1));
        processes.add(ProcessHandle.of(Long.parseLong(member.group(1))).orElseThrow());
    }

    private String succeeds(String... arguments) throws Exception {
        Outcome outcome = grove(arguments);
        assertThat(outcome.exitCode()).as("%s", outcome).isZero();
        return outcome.out();
    }

    private Outcome grove(String... arguments) throws Exception {
        return Distribution.run(command(arguments));
    }

    private ProcessBuilder command(String... arguments) {
        Path launcher = Distribution.home().resolve(Platform.isWindows() ? "bin/grove.cmd" : "bin/grove");
        List<String> line = new ArrayList<>(List.of(System.getProperty("grove.launcher", launcher.toString())));
        line.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
        builder.environment().putAll(variables);
        return builder;
    }
}
