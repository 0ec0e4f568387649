package io.grove.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.testing.TestEnsemble;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code grove history} against three members, each of which keeps a separate history. */
@Tag("ensemble")
@Timeout(180)
class HistoryOfMembersTest {
    @TempDir
    Path directory;

    @Test
    void otherMembersFillHistoryGapAndPurgeRequiresAllMembers() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(directory, 3, "--snapshot.entries=100")) {
            String away = ensemble.awaitFollower();
            Commands grove = Commands.at("127.0.0.1:" + ensemble.clientPort(away));
            Commands others = Commands.at("127.0.0.1:" + ensemble.clientPort(ensemble.awaitLeader()));
            grove.ok("create", "/key", "leaked-secret");
            ensemble.stopMember(away);
            Outcome incomplete = others.run("history", "purge", "--yes");
            assertThat(incomplete.exitCode()).isOne();
            assertThat(incomplete.err()).contains(away, "nothing was purged");
            List<String> zxids = writeMoreThanALogFile(ensemble);
            ensemble.startMember(away);
            ensemble.awaitReady();

            assertThat(grove.ok("history", "list", "/key", "-o", "value")
                            .lines()
                            .skip(1))
                    .isEqualTo(zxids);
            assertThat(grove.ok("history", "show", "/key", "--at=" + zxids.get(3)))
                    .startsWith("/key  3 ");

            assertThat(grove.ok("history", "purge", "--yes")).contains("All members");
            for (String id : ensemble.running()) {
                assertThat(logsWithSecret(ensemble.directory(id))).isEmpty();
            }
            ensemble.awaitReady();
            grove.ok("set", "/key", "new");
            Outcome rest = grove.run("history", "list", "/key", "--since=1h");
            assertThat(rest.exitCode()).as("%s", rest).isOne();
            assertThat(rest.err()).contains("the first changes are missing");
            assertThat(rest.out().lines()).singleElement().asString().contains("new");

            String down = ensemble.awaitFollower();
            ensemble.stopMember(down);
            Outcome atOnce = Commands.at("127.0.0.1:" + ensemble.clientPort(ensemble.awaitLeader()))
                    .run("history", "show", "/key", "--at=1");
            assertThat(atOnce.err()).contains("NO_HISTORY", ensemble.clientPort(down) + ", the member does not answer");
        }
    }

    private static List<String> writeMoreThanALogFile(TestEnsemble ensemble) throws InterruptedException {
        List<String> zxids = new ArrayList<>();
        try (GroveClient client =
                Grove.connect(ClientConfig.of("127.0.0.1:" + ensemble.clientPort(ensemble.awaitLeader())))) {
            for (int i = 0; i < 400; i++) {
                byte[] data = (i + " " + "x".repeat(i < 20 ? 500_000 : 1)).getBytes(StandardCharsets.UTF_8);
                zxids.add(
                        Long.toString(client.blocking().set("/key", data).stat().mzxid()));
            }
        }
        return zxids;
    }

    private static List<Path> logsWithSecret(Path data) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path log : files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .toList()) {
                if (Files.readString(log, StandardCharsets.ISO_8859_1).contains("leaked-secret")) {
                    found.add(log);
                }
            }
        }
        return found;
    }
}
