package io.grove.deploy.migration;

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

/** What becomes of ZooKeeper's tree. */
final class ImportedStateTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    private final ForeignTree tree = new ForeignTree();

    /** Else the time of the new ensemble would begin there, and all znodes with a time to live be over at once. */
    @Test
    void timesInTheFutureBecomeThatOfTheImport() throws IOException {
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
    void znodesThatCannotBeWrittenAgainAreNamed() throws IOException {
        List<ACL> hosts = IntStream.rangeClosed(1, 120)
                .mapToObj(i -> new ACL(1, new Id("ip", "127.0.0." + i)))
                .toList();
        load("/fits", 1_000_000, hosts.subList(0, 100));
        load("/hosts", 0, hosts);
        load("/nine", 9_000_000, ForeignTree.OPEN);
        load("/plugin", 0, List.of(new ACL(1, new Id("key", "a")), new ACL(1, new Id("key", "b"))));
        load("/three", 3_000_000, ForeignTree.OPEN);

        assertThat(Remarks.about(tree, NOW_MS).lines())
                .containsExactly(
                        "/hosts has a list of 120 entries; a client can set at most 100",
                        "/nine has 9000000 bytes of data, more than any setting lets a client write",
                        "/plugin has a list with an entry of the scheme key that no client can set",
                        "/three has 3000000 bytes of data, too many for the default settings",
                        "give the members data.bytes.max=3MiB request.bytes.max=6MiB zookeeper.request.bytes.max=4MiB");
    }

    private void load(String path, int bytes, List<ACL> acl) throws IOException {
        tree.load(path, new ForeignZnode(new byte[bytes], acl, new StatPersisted(1, 1, 0, 0, 0, 0, 0, 0, 1)));
    }

    private void load(String path, long ctimeMs, long mtimeMs) throws IOException {
        int version = ctimeMs == mtimeMs ? 0 : 1;
        StatPersisted stat = new StatPersisted(1, 1 + version, ctimeMs, mtimeMs, version, 0, 0, 0, 1);
        tree.load(path, new ForeignZnode(null, ForeignTree.OPEN, stat));
    }
}
