package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code grove up --secure} requires credentials, and stays secure when restarted without the flag. */
class SecureUpIT {
    private static final Pattern SERVERS = Pattern.compile("\"servers\":\"([^\"]+)\"");

    @TempDir
    private Path directory;

    private Process up;

    @AfterEach
    void stop() throws InterruptedException {
        up.destroy();
        if (!up.waitFor(30, TimeUnit.SECONDS)) {
            up.destroyForcibly();
        }
    }

    /** Starts the ensemble, and returns the addresses of its members. */
    private String up(String name, String... flags) throws Exception {
        Path out = directory.resolve(name + ".out");
        Path err = directory.resolve(name + ".err");
        List<String> arguments = new ArrayList<>(List.of("up", "--json", "--base-port=0", "--data=" + data()));
        arguments.addAll(List.of(flags));
        up = Distribution.start(out, err, arguments.toArray(String[]::new));
        Distribution.longDeadline().await("up is up", () -> size(out) > 0 || !up.isAlive());
        Matcher servers = SERVERS.matcher(Files.readString(out));
        assertThat(servers.find()).as(Files.readString(err)).isTrue();
        return servers.group(1);
    }

    private Path data() {
        return directory.resolve("my data");
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command in a shell that first sources client.env and then runs {@code line}. */
    private Distribution.Outcome connected(String line, String command) throws Exception {
        String grove = "'" + Distribution.home().resolve("bin").resolve("grove") + "' ";
        String script = ". '" + data().resolve("client.env") + "'; " + line + "; exec " + grove + command;
        return Distribution.run(new ProcessBuilder("bash", "-c", script));
    }

    private static void assertRejected(Distribution.Outcome outcome, int exitCode, String reason) {
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(exitCode);
        assertThat(outcome.errorLines()).singleElement().asString().startsWith("grove: " + reason);
    }

    @Test
    void accessRequiresCertificateAndAdministrationRequiresPassword() throws Exception {
        String servers = up("first", "--secure");

        assertThat(Files.getPosixFilePermissions(data())).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(connected(":", "create /app v1").exitCode()).isZero();
        assertThat(connected(":", "sessions list").exitCode()).isZero();
        assertRejected(Distribution.run("get", "/app", "--servers=" + servers), 3, "TLS_FAILED");
        assertRejected(connected("unset GROVE_TLS_CERT GROVE_TLS_KEY", "get /app"), 3, "TLS_FAILED");
        assertRejected(connected("unset GROVE_AUTH", "sessions list"), 1, "NO_AUTH");

        stop();
        String again = up("second");

        assertRejected(Distribution.run("get", "/app", "--servers=" + again), 3, "TLS_FAILED");
        Distribution.Outcome read = connected("unset GROVE_AUTH", "get /app");
        assertThat(read.out().strip()).as("%s", read).isEqualTo("v1");
    }
}
