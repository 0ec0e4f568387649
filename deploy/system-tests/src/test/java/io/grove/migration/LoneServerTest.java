package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.grove.differential.EmbeddedZooKeeper;
import io.grove.testing.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the port and the directory of a standalone server prove that it has stopped. */
final class LoneServerTest {
    @TempDir
    private Path folder;

    private static Source source(Path data, int port, boolean isDeclaredStopped) throws IOException {
        ZooCfg config = ZooCfg.parse(Path.of("zoo.cfg"), "dataDir=%s\nclientPort=%d".formatted(data, port));
        return new LoneServer(config, VoterSurvey.take(config), isDeclaredStopped, line -> {});
    }

    private static void write(EmbeddedZooKeeper server) throws Exception {
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.port(), 30_000, event -> {});
        try {
            byte[] data = "data".getBytes(StandardCharsets.UTF_8);
            client.create("/n-", data, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        } finally {
            client.close();
        }
    }

    @Test
    void aPortThatWasNeverOpenProvesNothing() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(folder);
                Source unaware = source(folder, FreePorts.next(), false);
                Source misled = source(folder, FreePorts.next(), true)) {
            write(server);
            assertThatIOException().isThrownBy(unaware::next).withMessageContaining("--stopped");

            assertThat(misled.next()).singleElement().isInstanceOf(Source.Tree.class);
            assertThat(misled.instruction()).isEmpty();
            write(server);
            assertThatIOException().isThrownBy(misled::next).withMessageContaining("is not stopped");
        }
    }

    @Test
    void aDirectoryThatLacksWritesOfTheServerIsRejected() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(folder.resolve("old"))) {
            write(server);
        }
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(folder.resolve("live"));
                Source source = source(folder.resolve("old"), server.port(), false)) {
            write(server);
            write(server);

            assertThatIOException().isThrownBy(source::next).withMessageContaining("lacks writes");
        }
    }

    @Test
    void onlyTheServerCanSayThatItHasLeftItsEnsemble() throws Exception {
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(folder);
                Source source = source(folder, server.port(), false)) {
            write(server);
            Files.writeString(folder.resolve("version-2/currentEpoch"), "3");

            assertThat(source.next()).singleElement().isInstanceOf(Source.Tree.class);
            assertThat(source.instruction()).isEqualTo("stop ZooKeeper");
        }
        try (Source source = source(folder, FreePorts.next(), true)) {
            assertThatIOException().isThrownBy(source::next).withMessageContaining("is from an ensemble");
        }
    }
}
