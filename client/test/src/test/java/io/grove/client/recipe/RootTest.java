package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.grove.Grove;
import io.grove.client.BlockingGrove;
import io.grove.client.BlockingReader;
import io.grove.client.BlockingScan;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.GroveReader;
import io.grove.client.Quota;
import io.grove.client.QuotasOptions;
import io.grove.client.ReadOptions;
import io.grove.client.ScanOptions;
import io.grove.client.WatchMode;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares a client with a root (chroot) to a client without one, against a real member. */
@GroveTest
class RootTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private GroveClient client;
    private BlockingGrove rooted;
    private BlockingGrove whole;

    @BeforeEach
    void connect(GroveClient other, TestMember member) throws Exception {
        whole = other.blocking();
        whole.create("/t", null);
        whole.create("/t/b", null);
        whole.create("/t/b2", null);
        client = member.connect(config -> config.withRoot("/t/b"));
        rooted = client.blocking();
    }

    private static GroveException rejection(ThrowingCallable call) {
        return catchThrowableOfType(GroveException.class, call);
    }

    @Test
    void noPathLeavesTheRoot() throws Exception {
        assertThat(rooted.create("/", null, CreateOptions.persistentSequential())
                        .path())
                .isEqualTo("/0000000000");
        for (String path : List.of("", "2", "/..", "/../b2", "//")) {
            assertThat(rejection(() -> rooted.set(path, null)).reason()).isEqualTo(Reason.BAD_ARGUMENTS);
        }
        assertThat(rejection(() -> rooted.delete("/")).reason()).isEqualTo(Reason.BAD_ARGUMENTS);
        assertThat(whole.children("/t")).containsExactly("b", "b2");
        assertThat(whole.children("/t/b")).containsExactly("0000000000");
    }

    @Test
    void errorsDistinguishPathsAboveTheRootFromRelativePaths() throws Exception {
        OptionalLong none = OptionalLong.empty();
        whole.setQuota("/t", new Quota(none, none, OptionalLong.of(3), none));

        GroveException full = rejection(() -> rooted.create("/t", null));

        assertThat(full.metadata()).containsEntry("path", "/t").containsEntry("quota_path", "(above the root) /t");
        assertThat(full)
                .hasMessageContaining("the quota of (above the root) /t allows")
                .hasMessageNotContaining("/t/b");
        assertThat(rooted.quotas(new QuotasOptions("", 0, "", ReadOptions.session()))
                        .items())
                .isEmpty();
        whole.setQuota("/t", new Quota(none, none, none, none));
    }

    @Test
    void aReaderWithoutASessionHasTheSameView(TestMember member) throws Exception {
        rooted.create("/a", null);
        try (GroveReader reader = Grove.reader(ClientConfig.of(member.address() + "/t/b"))) {
            reader.sync().join();
            for (BlockingReader view : List.of(rooted, reader.blocking())) {
                assertThat(scan(view, "/")).containsExactly("/", "/a");
                assertThat(view.children("/")).containsExactly("a");
                for (GroveException missing :
                        List.of(rejection(() -> view.get("/x y")), rejection(() -> scan(view, "/x y")))) {
                    assertThat(missing.path()).hasValue("/x y");
                    assertThat(missing).hasMessageEndingWith(" /x y (under the root /t/b)");
                }
            }
        }
    }

    private static List<String> scan(BlockingReader reader, String path) {
        List<String> paths = new ArrayList<>();
        try (BlockingScan scan = reader.scan(path, ScanOptions.all(), ReadOptions.session())) {
            scan.forEachRemaining(znode -> paths.add(znode.path()));
        }
        return paths;
    }

    @Test
    void aWatchKeepsTheRootOnTheNextStream(TestMember member) throws Exception {
        List<String> paths = new CopyOnWriteArrayList<>();
        client.addWatch("/", WatchMode.PERSISTENT_RECURSIVE, event -> paths.add(event.path()))
                .join();
        member.disconnect(client);
        whole.set("/t/b2", null);
        whole.create("/t/b/a", null);
        whole.set("/t/b", null);
        member.reconnect(client);

        await().atMost(SOON).untilAsserted(() -> assertThat(paths).containsExactly("/a", "/"));
    }

    @Test
    void aLockIsTheSameWithAndWithoutARoot(GroveClient other) throws Exception {
        var first = new DistributedLock(other, "/t/b/lock").acquire(SOON);
        var second = new DistributedLock(client, "/lock").acquireAsync();
        await().atMost(SOON).until(() -> whole.children("/t/b/lock").size() == 2);
        assertThat(second).isNotDone();

        first.close();

        assertThat(second).succeedsWithin(SOON);
        assertThat(second.join().fencingToken()).isGreaterThan(first.fencingToken());
    }

    @Test
    void aRecipeCreatesAMissingRootAsAParent(TestMember member) throws Exception {
        WorkQueue queue = new WorkQueue(member.connect(config -> config.withRoot("/new/root")), "/jobs");
        queue.add(new byte[] {1}).join();

        CompletableFuture<WorkQueue.Task> task = queue.take();

        assertThat(task).succeedsWithin(SOON);
        assertThat(whole.exists("/new/root" + task.join().znode())).isTrue();
        assertThat(task.join().finish()).succeedsWithin(SOON);
    }
}
