package io.grove.client.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.test.GroveTest;
import io.grove.test.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Recipes reject paths and names that would otherwise lead to another znode than the caller meant. */
@GroveTest
@Timeout(60)
class RecipeArgumentsTest {
    private static final byte[] NO_DATA = new byte[0];

    @Test
    void anInvalidPathIsRejected(GroveClient client) {
        LastingClient lasting = new LastingClient(() -> client);
        List<Function<String, Object>> recipes = List.of(
                path -> new DistributedLock(client, path),
                path -> new DistributedMultiLock(client, List.of("/a", path)),
                path -> new DistributedReadWriteLock(client, path),
                path -> new DistributedSemaphore(client, path, 2),
                path -> new DistributedBarrier(client, path, 2),
                path -> new DistributedLatch(client, path, 2),
                path -> new LeaderElection(client, path, NO_DATA),
                path -> new GroupMembership(client, path),
                path -> new WorkQueue(client, path),
                path -> new ServiceDirectory(lasting, path),
                new TreeCache<>(lasting, "/", data -> data)::get);

        for (String path : List.of("", "locks/report", "/locks/")) {
            assertThat(recipes)
                    .allSatisfy(recipe -> assertThatThrownBy(() -> recipe.apply(path))
                            .hasMessageContaining("path '" + path + "'")
                            .isInstanceOfSatisfying(
                                    GroveException.class,
                                    e -> assertThat(e.reason()).isEqualTo(Reason.BAD_ARGUMENTS)));
        }
    }

    @Test
    void aCacheKnowsNothingOutsideItsSubtree(GroveClient client) {
        TreeCache<byte[]> cache = new TreeCache<>(new LastingClient(() -> client), "/app", data -> data);

        assertThatThrownBy(() -> cache.get("/apple")).hasMessageContaining("outside the cached subtree /app");
        assertThat(cache.get("/app")).isEmpty();
        assertThat(cache.get("/app/a")).isEmpty();
    }

    @Test
    void aNameWithASlashIsRejected(GroveClient client) throws Exception {
        List<CompletableFuture<Void>> calls = List.of(
                new GroupMembership(client, "/group").join("host/1", NO_DATA),
                new GroupMembership(client, "/group").leave("host/1"),
                new DistributedLatch(client, "/latch", 1).report("host/1"),
                new DistributedBarrier(client, "/barrier", 1).arrive("host/1"));

        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call::join).hasMessageContaining("name 'host/1'"));
        assertThat(client.blocking().children("/")).containsExactly("zookeeper");
    }

    @Test
    void removingWatchesRejectsARelativePath(GroveClient client) {
        assertThatThrownBy(client.removeWatches("a")::join).hasMessageContaining("path 'a'");
    }

    @Test
    void aNegativeLingerLeavesTheClientOpen(GroveClient client) throws Exception {
        assertThatThrownBy(client.leave(Duration.ofSeconds(-1))::join).hasMessageContaining("negative");

        assertThat(client.blocking().exists("/")).isTrue();
    }

    @Test
    void aGroupAndALockWorkAtTheRoot(TestMember member) throws Exception {
        GroveClient team = member.connect(config -> config.withRoot("/team"));
        GroveClient job = member.connect(config -> config.withRoot("/job"));

        new GroupMembership(team, "/").join("a", NO_DATA).join();

        assertThat(new GroupMembership(team, "/").members().join()).containsExactly("a");
        assertThat(new DistributedLock(job, "/").tryAcquire(Duration.ZERO)).isPresent();
        assertThat(new DistributedLock(job, "/").tryAcquire(Duration.ofMillis(50)))
                .isEmpty();
    }

    @Test
    void aConfigurationAndADirectoryWorkAtTheRoot(GroveClient other, TestMember member) throws Exception {
        other.blocking().create("/app", null);
        other.blocking().create("/app/limit", "7".getBytes(UTF_8));
        other.blocking().create("/app/orders", null);
        other.blocking().create("/app/orders/host:1", null);

        try (LastingClient client = new LastingClient(() -> member.connect(config -> config.withRoot("/app")))) {
            assertThat(new SharedConfiguration<>(client, "/", settings -> settings)
                            .loaded()
                            .join())
                    .isEqualTo(Map.of("limit", "7"));
            assertThat(new ServiceDirectory(client, "/").instances("orders")).hasSize(1);
        }
    }
}
