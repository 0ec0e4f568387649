package io.grove.migration.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.machine.MachineState;
import io.grove.migration.file.SnapshotFile;
import io.grove.session.SessionTable;
import io.grove.tree.Quota;
import io.grove.tree.QuotaTable;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.OptionalLong;
import org.apache.zookeeper.StatsTrack;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads exports with ZooKeeper's own classes. */
final class ExportedQuotasTest {
    private static final String QUOTA = "/zookeeper/quota";

    @TempDir
    private Path directory;

    /** A state with these quota znodes, each with a limit of 3, and with a real limit of 1,000 at these paths. */
    private static MachineState state(List<String> znodes, String... limited) throws IOException {
        ForeignTree tree = ForeignTree.initial();
        for (String path : znodes) {
            tree.load(
                    QUOTA + path,
                    new ForeignZnode("countHardLimit=3".getBytes(UTF_8), ForeignTree.OPEN, new StatPersisted()));
        }
        OptionalLong none = OptionalLong.empty();
        QuotaTable quotas = QuotaTable.EMPTY;
        for (String path : limited) {
            quotas = quotas.with(new ZnodePath(path), new Quota(none, none, OptionalLong.of(1_000), none));
        }
        return MachineState.restored(ImportedState.of(tree, 0).tree(), SessionTable.empty(), quotas, 1, 0);
    }

    private DataTree load(MachineState state) throws IOException {
        try (OutputStream out = Files.newOutputStream(directory.resolve("snapshot.1"))) {
            SnapshotFile.write(ExportedTree.of(state), out);
        }
        DataTree tree = new DataTree();
        assertThat(new FileSnap(directory.toFile()).deserialize(tree, new HashMap<>()))
                .isOne();
        return tree;
    }

    private static long hardCount(DataTree tree, String path) {
        assertThat(tree.getMaxPrefixWithQuota(path + "/child")).isEqualTo(path);
        return new StatsTrack(tree.getNode(QUOTA + path + "/zookeeper_limits").getData()).getCountHardLimit();
    }

    @Test
    void zooKeeperGetsTheCurrentQuotasAndNoOthers() throws IOException {
        List<String> znodes = List.of(
                "/raised",
                "/raised/zookeeper_limits",
                "/raised/zookeeper_limits/child",
                "/old",
                "/old/removed",
                "/old/removed/zookeeper_limits",
                "/old/removed/zookeeper_stats",
                "/zookeeper_limits",
                "/unrelated");
        MachineState state = state(znodes, "/raised", "/new/deep");

        DataTree tree = load(state);

        assertThat(hardCount(tree, "/raised")).isEqualTo(1_000);
        assertThat(hardCount(tree, "/new/deep")).isEqualTo(1_000);
        assertThat(tree.getNode(QUOTA).getChildren()).containsExactlyInAnyOrder("raised", "new", "unrelated");
        assertThat(Remarks.about(state).lines()).singleElement().asString().contains("enforceQuota");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/", "/zookeeper_limits", "/zookeeper_limits2", "/a/zookeeper_limits", "/a/zookeeper_stats"})
    void aQuotaThatZooKeeperCannotStoreIsLeftOutAndNamed(String path) throws IOException {
        MachineState state = state(List.of(), path, "/a");

        assertThat(hardCount(load(state), "/a")).isEqualTo(1_000);
        assertThat(Remarks.about(state).lines()).anyMatch(line -> line.endsWith("left out: " + path));
    }

    @Test
    void anEnclosingQuotaIsNamed() throws IOException {
        assertThat(Remarks.about(state(List.of(), "/a", "/a/b/c", "/ab")).lines())
                .anyMatch(line -> line.contains("innermost") && line.endsWith(": /a"));
    }
}
