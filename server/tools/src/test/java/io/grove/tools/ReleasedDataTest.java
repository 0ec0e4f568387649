package io.grove.tools;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grove.api.internal.net.FreePorts;
import io.grove.server.GroveServer;
import io.grove.server.config.ConfigLoader;
import io.grove.tools.ReleasedData.Report;
import io.grove.tools.ReleasedData.Subject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data that each release has stored, repeats the commands that the release ran on it, and expects the same
 * output. The output may have gained fields. {@code deploy/release/record-data} writes the archives.
 */
@Timeout(120)
class ReleasedDataTest {
    private static final String SUPERUSER = "digest:admin:admin";
    private static final String SUPERUSER_DIGEST = "admin:x1nq8J5GOJVPY6zgzhtTtA9izLc=";

    @TempDir
    Path directory;

    private final String address = "127.0.0.1:" + FreePorts.next();

    static List<Named<Path>> archives() throws Exception {
        try (Stream<Path> files = Files.list(
                Path.of(ReleasedDataTest.class.getResource("/released").toURI()))) {
            return files.sorted()
                    .map(file -> Named.of(file.getFileName().toString(), file))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void aMemberStartsOnTheDataDirectory(Path archive) throws Exception {
        ReleasedData released = ReleasedData.unpack(archive, directory);
        try (GroveServer member = member("--data=" + released.dataDirectory())) {
            member.start();
            for (Subject subject : List.of(Subject.GROWING, Subject.MEMBER, Subject.STATE)) {
                repeat(released, subject);
            }

            // The member has written since its start, so compare the digest of its state at the backup's zxid.
            JsonObject backup = summaryOfBackup(released);
            String replayed = directory.resolve("replayed.grove").toString();
            atMember(List.of("backup", replayed, "--at", backup.get("zxid").getAsString()));
            assertThat(grove(List.of("snapshot", "inspect", replayed))
                            .getFirst()
                            .asMap())
                    .containsEntry("zxid", backup.get("zxid"))
                    .containsEntry("digest", backup.get("digest"));
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void aMemberRestoresTheBackup(Path archive) throws Exception {
        ReleasedData released = ReleasedData.unpack(archive, directory);
        try (GroveServer member = member(
                "--data=" + directory.resolve("restored"), "--bootstrap=true", "--restore.file=" + released.backup())) {
            member.start();
            repeat(released, Subject.STATE);
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void commandsReadTheFiles(Path archive) throws Exception {
        repeat(ReleasedData.unpack(archive, directory), Subject.FILES);
    }

    /** The setting {@code members} overrides the addresses that the data directory has stored. */
    private GroveServer member(String... more) throws Exception {
        List<String> flags = new ArrayList<>(List.of(
                "--cluster=released",
                "--member=m1",
                "--members=m1=" + address + ":" + FreePorts.next() + ":" + FreePorts.next(),
                "--listen.host=127.0.0.1",
                "--admin.port=0",
                "--super.digest=" + SUPERUSER_DIGEST,
                "--election.timeout.min=50ms",
                "--election.timeout.max=400ms"));
        flags.addAll(List.of(more));
        return new GroveServer(ConfigLoader.load(flags, Map.of()).config(), end -> {});
    }

    private static JsonObject summaryOfBackup(ReleasedData released) throws IOException {
        return released.reports(Subject.FILES).stream()
                .filter(report -> report.command().contains(released.backup().toString()))
                .findFirst()
                .orElseThrow()
                .output()
                .getFirst();
    }

    private void repeat(ReleasedData released, Subject subject) throws IOException {
        List<Report> reports = released.reports(subject);
        assertThat(reports).isNotEmpty();
        for (Report report : reports) {
            List<JsonObject> output = subject == Subject.FILES ? grove(report.command()) : atMember(report.command());
            List<JsonElement> comparable = output.stream()
                    .map(line -> comparable(line, report.output()))
                    .toList();
            var assertion = assertThat(comparable).as(String.join(" ", report.command()));
            if (subject == Subject.GROWING) {
                assertion.containsSubsequence(report.output()).containsOnlyOnceElementsOf(report.output());
            } else {
                assertion.containsExactlyElementsOf(report.output());
            }
        }
    }

    /** Drops the fields that the release printed in none of its lines. */
    private static JsonElement comparable(JsonObject line, List<JsonObject> released) {
        JsonObject known = line.deepCopy();
        known.keySet().removeIf(field -> released.stream().noneMatch(old -> old.has(field)));
        return known;
    }

    private List<JsonObject> atMember(List<String> command) {
        return grove(command, "--servers=" + address, "--auth=" + SUPERUSER, "--wait=60s", "--timeout=60s");
    }

    private static List<JsonObject> grove(List<String> command, String... options) {
        List<String> arguments = new ArrayList<>(command);
        arguments.addAll(List.of(options));
        arguments.add("--json");
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = GroveMain.commandLineFor(arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.toArray(String[]::new));
        assertThat(exitCode).as("%s: %s%s", command, out, err).isZero();
        return out.toString()
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }
}
