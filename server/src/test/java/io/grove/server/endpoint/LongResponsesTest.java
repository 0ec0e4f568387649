package io.grove.server.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.grove.api.v1.ListChildrenRequest;
import io.grove.api.v1.Request;
import io.grove.differential.WireConnection;
import io.grove.server.testing.StreamClient;
import io.grove.server.testing.TestEnsemble;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Large responses are computed and encoded on dedicated low-priority threads. The I/O threads, on which all clients'
 * responses and heartbeats depend, only copy bytes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LongResponsesTest {
    private static final int CHILDREN = 5_000;
    private static final int LISTS = 20;

    /**
     * The most that the I/O threads may allocate per listing: less than the child names occupy in any encoding. A
     * thread that only sends reuses its buffers.
     */
    private static final long BYTES_FOR_A_LIST_MAX = 20_000;

    private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private TestEnsemble ensemble;
    private WireConnection zookeeper;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(directory, 1);
        zookeeper = WireConnection.open(ensemble.zookeeperPort("m1"), 30_000);
        List<Record> creations = new ArrayList<>();
        for (int child = -1; child < CHILDREN; child++) {
            String path = child < 0 ? "/many" : "/many/a-name-of-some-length-" + child;
            creations.add(new MultiHeader(OpCode.create, false, -1));
            creations.add(new CreateRequest(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT.toFlag()));
        }
        creations.add(new MultiHeader(-1, true, -1));
        zookeeper.send(OpCode.multi, creations.toArray(Record[]::new));
        assertThat(zookeeper.receive().header().getErr()).isZero();
    }

    @AfterAll
    void stop() {
        zookeeper.close();
        ensemble.close();
    }

    @Test
    void zooKeeperIoThreadsDoNotEncodeLargeResponses() {
        assertThat(bytesForAList(list -> {
                    zookeeper.send(OpCode.getChildren, new GetChildrenRequest("/many", false));
                    assertThat(zookeeper.receive().header().getErr()).isZero();
                }))
                .isLessThan(BYTES_FOR_A_LIST_MAX);
    }

    @Test
    void sessionStreamIoThreadsDoNotEncodeLargeResponses() {
        StreamClient client = StreamClient.open(ensemble.channel("m1"), 30_000);
        client.opened();

        assertThat(bytesForAList(list -> {
                    client.send(Request.newBuilder()
                            .setXid(list)
                            .setListChildren(ListChildrenRequest.newBuilder().setPath("/many")));
                    assertThat(client.response(list).getListChildren().getNamesCount())
                            .isEqualTo(CHILDREN);
                }))
                .isLessThan(BYTES_FOR_A_LIST_MAX);
        client.close();
    }

    @Test
    void readThreadsRunAtMinimumPriority() {
        zookeeper.send(OpCode.getChildren, new GetChildrenRequest("/many", false));
        assertThat(zookeeper.receive().header().getErr()).isZero();

        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> thread.getName().startsWith("grove-reads"))
                .isNotEmpty()
                .allMatch(thread -> thread.getPriority() == Thread.MIN_PRIORITY);
    }

    private interface Reader {
        void list(long number);
    }

    /**
     * Returns the bytes that the I/O threads allocate per listing, except the first listing, which may need new
     * buffers.
     */
    private long bytesForAList(Reader reader) {
        reader.list(1);
        long before = allocatedByConnections();
        for (int i = 0; i < LISTS; i++) {
            reader.list(2 + i);
        }
        return (allocatedByConnections() - before) / LISTS;
    }

    private long allocatedByConnections() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("grove-io"))
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.threadId()))
                .sum();
    }
}
