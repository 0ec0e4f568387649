package io.grove.migration;

import io.grove.api.internal.net.FreePorts;
import io.grove.differential.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** An ensemble of one ZooKeeper in this process, which leads and takes observers, unlike one that stands alone. */
final class LeadingZooKeeper extends QuorumPeerMain implements AutoCloseable {
    private final int clientPort = FreePorts.next();
    private final int quorumPort = FreePorts.next();
    private final Thread runner;

    static {
        System.setProperty("zookeeper.admin.enableServer", "false");
        EmbeddedZooKeeper.setProperties();
    }

    private LeadingZooKeeper(Path folder, String others) throws IOException, QuorumPeerConfig.ConfigException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("myid"), "1");
        Path members = Files.writeString(
                folder.resolve("members"),
                "server.1=127.0.0.1:%d:%d:participant;127.0.0.1:%d%n%s"
                        .formatted(quorumPort, FreePorts.next(), clientPort, others));
        Path file = Files.writeString(folder.resolve("zoo.cfg"), """
                dataDir=%s
                dynamicConfigFile=%s
                standaloneEnabled=false
                tickTime=2000
                initLimit=10
                syncLimit=5
                """.formatted(folder, members));
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parse(file.toString());
        runner = new Thread(() -> run(config), "zookeeper-leader");
        runner.start();
    }

    /** Starts one; clients wait until it leads. */
    static LeadingZooKeeper start(Path folder) throws IOException, QuorumPeerConfig.ConfigException {
        return start(folder, "");
    }

    /** The same with more lines {@code server.N}. It does not lead while it lacks a quorum among them. */
    static LeadingZooKeeper start(Path folder, String others) throws IOException, QuorumPeerConfig.ConfigException {
        return new LeadingZooKeeper(folder, others);
    }

    private void run(QuorumPeerConfig config) {
        try {
            runFromConfig(config);
        } catch (IOException | org.apache.zookeeper.server.admin.AdminServer.AdminServerException e) {
            throw new IllegalStateException(e);
        }
    }

    int clientPort() {
        return clientPort;
    }

    /** Where it listens for others of its ensemble. */
    int quorumPort() {
        return quorumPort;
    }

    @Override
    public void close() {
        super.close();
        try {
            runner.join(Duration.ofSeconds(30).toMillis());
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while ZooKeeper ends", e);
        }
    }
}
