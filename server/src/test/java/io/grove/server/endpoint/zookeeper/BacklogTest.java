package io.grove.server.endpoint.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.api.v1.AccessEdit;
import io.grove.api.v1.AccessServiceGrpc;
import io.grove.api.v1.ChangeAccessRequest;
import io.grove.api.v1.ClosedPath;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.PathMode;
import io.grove.api.v1.Tenant;
import io.grove.api.v1.TenantLimits;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.differential.WireConnection;
import io.grove.server.testing.TestEnsemble;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The session of a ZooKeeper client whose requests queue behind its tenant's rate limit. */
@Tag("ensemble")
final class BacklogTest {
    private static final int TIMEOUT_MS = 4_000;

    private static TestEnsemble ensemble;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        ensemble = TestEnsemble.start(directory, 1, TestEnsemble.ANYONE_MAY_NAME);
    }

    @AfterAll
    static void stop() {
        ensemble.close();
    }

    /** Adds a tenant, and opens a session that holds the ephemeral {@code lock} there. */
    private static WireConnection holder(String name, long requestsPerSecond) {
        String root = "/" + name;
        TenantLimits.Builder limits = TenantLimits.newBuilder().setRequestsPerSecond(requestsPerSecond);
        AccessServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                .changeAccess(ChangeAccessRequest.newBuilder()
                        .addEdits(AccessEdit.newBuilder().setAddRole(name + ".owner"))
                        .addEdits(AccessEdit.newBuilder()
                                .setSetMode(
                                        ClosedPath.newBuilder().setPath(root).setMode(PathMode.PATH_MODE_REPORT)))
                        .addEdits(AccessEdit.newBuilder()
                                .setSetTenant(Tenant.newBuilder()
                                        .setName(name)
                                        .setRoot(root)
                                        .setLimits(limits)))
                        .build());
        WireConnection client = WireConnection.open(ensemble.zookeeperPort("m1"), TIMEOUT_MS);
        client.send(
                OpCode.create,
                new CreateRequest(root + "/lock", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL.toFlag()));
        assertThat(client.receive().header().getErr()).isZero();
        return client;
    }

    private static void send(WireConnection client, String path, int count, int bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            client.send(OpCode.setData, new SetDataRequest(path, new byte[bytes], -1));
        }
        client.flush();
    }

    /** At the tenant's rate limit, the queued requests would take 140 s. */
    @Test
    void queuedRequestsDoNotRenewTheSessionOfADeadClient() throws IOException {
        try (WireConnection dead = holder("dead", 10)) {
            send(dead, "/dead/lock", 1_400, 1);

            ExistsRequest lock =
                    ExistsRequest.newBuilder().setPath("/dead/lock").build();
            await().atMost(Duration.ofSeconds(30))
                    .ignoreException(StatusRuntimeException.class) // The rate limit applies to this read, too.
                    .until(() -> !TreeServiceGrpc.newBlockingStub(ensemble.channel("m1"))
                            .exists(lock)
                            .hasStat());
        }
    }

    /** The large writes fill the member's buffer, so it reads nothing while it responds to the small writes. */
    @Test
    void aClientWhosePingsCannotBeReadKeepsGettingResponses() throws IOException {
        try (WireConnection live = holder("live", 100)) {
            send(live, "/live/lock", 450, 1);
            send(live, "/live/lock", 23, 100_000);

            for (int i = 0; i < 450; i++) {
                assertThat(live.receive()).as("response %d", i).isNotNull();
            }
        }
    }
}
