package io.grove.migration.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.machine.MachineState;
import io.grove.tree.ZnodePath;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.StatPersisted;
import org.junit.jupiter.api.Test;

/** Tests the conversion of ZooKeeper's tree to Grove's state. */
final class ImportedStateTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    private final ForeignTree tree = new ForeignTree();

    /** Otherwise the new ensemble's clock would start in the future, and all TTL znodes would expire immediately. */
    @Test
    void futureTimestampsAreClampedToTheImportTime() throws IOException {
        load("/old", NOW_MS - 5_000, NOW_MS - 1_000);
        load("/written", NOW_MS - 5_000, NOW_MS + 1_000_000);
        load("/created", NOW_MS + 1_000_000, NOW_MS + 1_000_000);

        Remarks remarks = Remarks.about(tree, NOW_MS);
        MachineState state = ImportedState.of(tree, NOW_MS);

        assertThat(state.timeMs()).isEqualTo(NOW_MS);
        assertThat(state.tree().find(new ZnodePath("/old")).mtimeMs()).isEqualTo(NOW_MS - 1_000);
        assertThat(state.tree().find(new ZnodePath("/written")).ctimeMs()).isEqualTo(NOW_MS - 5_000);
        assertThat(state.tree().find(new ZnodePath("/created")).ctimeMs()).isEqualTo(NOW_MS);
        assertThat(remarks.lines()).singleElement().asString().contains("in the future", ": 2");
    }

    @Test
    void znodesThatClientsCannotRewriteAreReported() throws IOException {
        List<ACL> hosts = IntStream.rangeClosed(1, 1_001)
                .mapToObj(i -> new ACL(1, new Id("ip", "127.0." + i / 256 + "." + i % 256)))
                .toList();
        load("/fits", 1_000_000, hosts.subList(0, 1_000));
        load("/hosts", 0, hosts);
        load("/huge", 17_000_000, ForeignTree.OPEN);
        load("/plugin", 0, List.of(new ACL(1, new Id("key", "a")), new ACL(1, new Id("key", "b"))));
        load("/ten", 10_000_000, ForeignTree.OPEN);

        assertThat(Remarks.about(tree, NOW_MS).lines())
                .containsExactly(
                        "/hosts has an ACL of 1001 entries; a client can set at most 1000",
                        "/huge has 17000000 bytes of data, more than a client can write with any setting",
                        "/plugin has an ACL entry of the scheme key that no client can set",
                        "/ten has 10000000 bytes of data, too many for the default settings",
                        "configure the members with data.bytes.max=10MiB request.bytes.max=11MiB"
                                + " zookeeper.request.bytes.max=11MiB, and GROVE_HEAP=528m or more");
    }

    @Test
    void anExportNamesTheBufferSizeOnlyIfZooKeepersDefaultIsTooSmall() throws IOException {
        load("/fits", 1_000_000, ForeignTree.OPEN);
        assertThat(Remarks.about(ImportedState.of(tree, NOW_MS)).lines()).isEmpty();

        load("/large", 3_000_000, ForeignTree.OPEN);
        assertThat(Remarks.about(ImportedState.of(tree, NOW_MS)).lines())
                .singleElement()
                .asString()
                .endsWith("-Djute.maxbuffer=3065536");
    }

    private void load(String path, int bytes, List<ACL> acl) throws IOException {
        tree.load(path, new ForeignZnode(new byte[bytes], acl, new StatPersisted(1, 1, 0, 0, 0, 0, 0, 0, 1)));
    }

    private void load(String path, long ctimeMs, long mtimeMs) throws IOException {
        int version = ctimeMs == mtimeMs ? 0 : 1;
        StatPersisted stat = new StatPersisted(1, 1 + version, ctimeMs, mtimeMs, version, 0, 0, 0, 1);
        tree.load(path, new ForeignZnode(null, ForeignTree.OPEN, stat));
    }

    @Test
    void pathsThatClientsCannotWriteAreReported() {
        BeyondLimits limits = new BeyondLimits();
        ForeignZnode znode = new ForeignZnode(null, ForeignTree.OPEN, new StatPersisted());
        limits.check("/n".repeat(2_048), znode);
        limits.check("/" + "n".repeat(5_000), znode);
        assertThat(limits.lines()).isEmpty();

        limits.check("/n".repeat(2_049), znode);
        limits.check("/" + "n".repeat(500_000) + "/n".repeat(40), znode);
        limits.check("/a\u0001", znode);

        assertThat(limits.decisions())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .contains("2049 segments", "this length is 2048")
                                .hasSizeLessThan(400),
                        line -> assertThat(line).contains("41 segments", "this length is 33"),
                        line -> assertThat(line).contains("U+0001"));
    }
}
