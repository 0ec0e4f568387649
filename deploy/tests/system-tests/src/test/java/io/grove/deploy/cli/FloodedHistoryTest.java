package io.grove.deploy.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.Credential;
import io.grove.client.GroveClient;
import io.grove.deploy.cli.Commands.Outcome;
import io.grove.server.TestSnapshots;
import io.grove.server.testing.TestEnsemble;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A tenant's owner undoes deletions after another tenant has written several times the history's size limit. */
@Tag("ensemble")
@Timeout(180)
class FloodedHistoryTest {
    @TempDir
    Path directory;

    @Test
    void ownerUndoesLatestDeletionExactlyAndEarlierDeletionFromCheckpoint() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(
                directory,
                1,
                "--super.digest=super:xQJmxLMiHGwaqBvst5y6rkB6HQs=",
                "--history.disk.bytes.max=54MiB",
                "--snapshot.log.bytes=1024MiB",
                "--log.bytes.kept=4MiB")) {
            String address = "127.0.0.1:" + ensemble.clientPort("m1");
            Commands admin = Commands.at(address).with("--auth=digest:super:admin");
            Commands owner = Commands.at(address).with("--auth=digest:shipping:secret");
            addTenants(admin);
            owner.ok("create", "/shipping/rates", "old");
            TestSnapshots.take(ensemble.server("m1"));

            // Writes more log before the next snapshot than the history's size limit allows, so this part cannot be
            // retained.
            flood(address, 32);
            owner.ok("rm", "/shipping/rates");
            String inGap = Instant.now().toString();
            flood(address, 24);
            TestSnapshots.take(ensemble.server("m1"));

            owner.ok("create", "/shipping/routes", "precious");
            owner.ok("rm", "/shipping/routes");
            TestSnapshots.take(ensemble.server("m1"));
            for (int round = 0; round < 10; round++) {
                flood(address, 8);
                TestSnapshots.take(ensemble.server("m1"));
            }

            String early = "--before=" + deletion(owner, "/shipping/rates");
            await().atMost(Duration.ofSeconds(30))
                    .until(() ->
                            admin.run("history", "show", "/shipping", early).exitCode() != 0);
            for (Commands reader : List.of(owner, admin)) {
                assertThat(reader.run("history", "show", "/shipping", "--at=" + inGap)
                                .err())
                        .contains("NO_HISTORY");
            }
            Outcome gap = owner.run("history", "restore", "/shipping/rates", early);
            assertThat(gap.err()).contains("NO_HISTORY", "selects the last state before the gap");
            String checkpoint = gap.err().replaceFirst("(?s).*--at (\\d+) selects.*", "--at=$1");
            assertThat(admin.ok("history", "show", "/shipping/rates", checkpoint))
                    .contains("old");

            owner.ok(
                    "history",
                    "restore",
                    "/shipping/routes",
                    "--before=" + deletion(owner, "/shipping/routes"),
                    "--yes");
            Outcome restored = owner.run("history", "restore", "/shipping/rates", checkpoint, "--yes");

            assertThat(restored.err()).containsOnlyOnce("are unknown, and may repeat");
            assertThat(owner.ok("get", "/shipping/routes")).contains("precious");
            assertThat(owner.ok("get", "/shipping/rates")).contains("old");
        }
    }

    private static void addTenants(Commands admin) throws Exception {
        admin.ok("acl", "set", "/zookeeper", "auth::a");
        for (String name : List.of("billing", "shipping")) {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest((name + ":secret").getBytes(ISO_8859_1));
            String identity = "digest:" + name + ":" + Base64.getEncoder().encodeToString(hash);
            admin.ok("tenant", "add", name, "--owner", identity);
        }
    }

    private static String deletion(Commands owner, String path) {
        return owner.ok("audit", path, "--operation=delete", "-o", "json")
                .replaceFirst("(?s).*\"zxid\": ?\"?(\\d+).*", "$1");
    }

    private static void flood(String address, int mib) throws InterruptedException {
        ClientConfig config = ClientConfig.of(address).withCredentials(List.of(Credential.digest("billing", "secret")));
        try (GroveClient client = Grove.connect(config)) {
            for (int i = 0; i < 4 * mib; i++) {
                client.blocking().set("/billing", new byte[256 << 10]);
            }
        }
    }
}
