package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.BaseCommand;
import io.grove.cli.GroveCli;
import io.grove.differential.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A ZooKeeper that has never had a client has no logs, and neither has a directory whose logs are missing. */
final class UnusedZooKeeperTest {
    @TempDir
    private Path directory;

    private StringWriter output = new StringWriter();

    @Test
    void aRunningServerConfirmsThatItIsUnused() throws IOException {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("data"))) {
            String config = config(server, "data");

            assertThat(check(config)).as(output::toString).isZero();
            assertThat(output.toString()).contains("members=");
            assertThat(runImport(config)).as(output::toString).isZero();

            Files.delete(directory.resolve("data/version-2/snapshot.0")); // ZooKeeper 3.4 starts without one.
            assertThat(check(config)).as(output::toString).isZero();
        }
    }

    @Test
    void theLogsOfAUsedServerAreRequired() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("data"))) {
            ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.port(), 30_000, event -> {});
            try {
                client.setData("/", new byte[1], -1); // Leaves the number of znodes unchanged.
            } finally {
                client.close();
            }
            Files.createDirectories(directory.resolve("elsewhere/version-2"));

            assertRejected(config(server, "elsewhere"));
        }
    }

    @Test
    void theFilesOfAStoppedServerProveNothing() throws IOException {
        String config;
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(directory.resolve("data"))) {
            config = config(server, "data");
        }

        assertRejected(config);
        assertThat(output.toString()).contains("has never had a client");
    }

    /** Each command suggests only its own options. */
    private void assertRejected(String config) {
        assertThat(check(config)).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("no logs in", "--settings-only").doesNotContain("--snapshot-only");
        assertThat(runImport(config)).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString()).contains("no logs in", "--snapshot-only").doesNotContain("--settings-only");
    }

    private String config(EmbeddedZooKeeper server, String logs) throws IOException {
        String text = "dataDir=data\ndataLogDir=" + logs + "\nclientPortAddress=127.0.0.1\nclientPort=" + server.port();
        return Files.writeString(directory.resolve("zoo.cfg"), text).toString();
    }

    private int check(String config) {
        return run(new MoveCheckCommand(), "move-check", config);
    }

    private int runImport(String config) {
        return run(
                new ImportCommand(),
                "import",
                config,
                directory.resolve("backup").toString());
    }

    private int run(BaseCommand command, String... arguments) {
        output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        return GroveCli.commandLine(command).setOut(writer).setErr(writer).execute(arguments);
    }
}
