package io.grove.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.cli.GroveCli;
import io.grove.differential.EmbeddedZooKeeper;
import io.grove.machine.MachineState;
import io.grove.migration.file.SnapshotFile;
import io.grove.migration.tree.ImportedState;
import io.grove.migration.tree.Remarks;
import io.grove.snapshot.SnapshotReader;
import io.grove.tree.Acl;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ACLs that ZooKeeper has lost, that are empty, or that lock Grove's commands out. */
final class LostAclTest {
    static {
        EmbeddedZooKeeper.setProperties();
    }

    private static final List<ACL> DENY_ALL = List.of(new ACL(0, Ids.ANYONE_ID_UNSAFE));

    @TempDir
    private Path directory;

    private Path data;
    private Path backup;
    private final DataTree tree = new DataTree();
    private final StringWriter output = new StringWriter();

    @BeforeEach
    void fill() throws Exception {
        data = directory.resolve("data");
        backup = directory.resolve("backup");
        tree.createNode("/kept", new byte[1], Ids.READ_ACL_UNSAFE, 0, -1, 1, 1);
        tree.createNode("/empty", new byte[1], List.of(), 0, -1, 2, 1);
    }

    private void writeSnapshot() throws IOException {
        Path inner = Files.createDirectories(data.resolve("version-2"));
        new FileSnap(inner.toFile())
                .serialize(tree, Map.of(), inner.resolve("snapshot.3").toFile(), false);
    }

    private int run(Object... arguments) {
        output.getBuffer().setLength(0);
        PrintWriter writer = new PrintWriter(output, true);
        return GroveCli.commandLine(new ImportCommand(), new ExportCommand(), new MoveCheckCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    }

    private Acl imported(String path) throws IOException {
        try (InputStream in = Files.newInputStream(backup)) {
            MachineState state = SnapshotReader.read(in);
            return state.tree().find(new ZnodePath(path)).acl();
        }
    }

    @Test
    void aLostAclDeniesAllAccessAndIsReported() throws Exception {
        List<ACL> secret = List.of(new ACL(Perms.ALL, new Id("digest", "app:hash")));
        tree.createNode("/lost", new byte[1], secret, 0, -1, 3, 1);
        // Imitates ZooKeeper's bugs that decrement an ACL's reference count once too often, which removes it from the
        // ACL table.
        long number = tree.getReferenceCountedAclCache().convertAcls(secret);
        tree.getReferenceCountedAclCache().removeUsage(number);
        tree.getReferenceCountedAclCache().removeUsage(number);
        writeSnapshot();

        assertThat(run("import", data, backup, "--snapshot-only")).isZero();

        assertThat(output.toString())
                .contains("/lost has a lost or empty ACL", "/empty has a lost or empty ACL")
                .doesNotContain("/kept", "super.digest");
        assertThat(imported("/lost")).isEqualTo(ImportedState.acl(DENY_ALL));
        assertThat(imported("/kept")).isEqualTo(Acl.WORLD_READ);
        assertThat(imported("/")).isEqualTo(Acl.OPEN);
        assertThat(Remarks.aboutMove(SnapshotFile.read(data.resolve("version-2/snapshot.3"))))
                .anyMatch(line -> line.startsWith("/lost "));
    }

    /** ZooKeeper lets everyone use a znode with an empty ACL. */
    @Test
    void anEmptyAclIsExportedToZooKeeperAsDenyAll() throws Exception {
        writeSnapshot();
        assertThat(run("import", data, backup, "--snapshot-only")).isZero();
        assertThat(run("export", backup)).isZero();
        String export = output.toString().replaceAll("\"acl\":\\[[^]]*]", "\"acl\":[]");
        Files.delete(backup);
        assertThat(run("import", Files.writeString(directory.resolve("export"), export), backup))
                .isZero();

        assertThat(run("export", backup, "--zookeeper", directory.resolve("back"), "--allow-incomplete"))
                .isZero();

        assertThat(SnapshotFile.read(directory.resolve("back/version-2/snapshot.2"))
                        .find("/kept")
                        .acl)
                .isEqualTo(DENY_ALL);
    }

    @Test
    void moveCheckReportsAclsAndExplainsHowCommandsKeepAdminAccess() throws Exception {
        tree.setACL("/zookeeper", List.of(new ACL(Perms.ALL, new Id("sasl", "zookeeper"))), 1);
        writeSnapshot();
        try (EmbeddedZooKeeper server = EmbeddedZooKeeper.start(data)) {
            ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.port(), 30_000, event -> {});
            try {
                client.create("/logged", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } finally {
                client.close();
            }
        }
        Path config = Files.writeString(directory.resolve("zoo.cfg"), "dataDir=" + data + "\n");

        assertThat(run("move-check", config)).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString())
                .contains("# DECIDE: /empty has a lost or empty ACL")
                .containsPattern("# TO DO: the ACL of /zookeeper .*super\\.digest=.*GROVE_AUTH=");

        Files.writeString(config, "dataDir=" + data + "\nenforce.auth.enabled=true\nenforce.auth.schemes=sasl\n");
        assertThat(run("move-check", config, "--settings-only")).isEqualTo(GroveCli.REFUSED);
        assertThat(output.toString())
                .containsPattern("# DECIDE: .*peer.tls.mode is missing")
                .containsPattern("# TO DO: authentication.required .*super\\.digest=");
    }
}
