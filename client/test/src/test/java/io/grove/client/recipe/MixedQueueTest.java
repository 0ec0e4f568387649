package io.grove.client.recipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.client.Acl;
import io.grove.client.AclEntry;
import io.grove.client.AclOptions;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.DeleteOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.Identity;
import io.grove.client.NodeKind;
import io.grove.client.Permission;
import io.grove.test.GroveTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contenders of other libraries and of other recipes on one path. */
@GroveTest
@Timeout(120)
class MixedQueueTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private static String contend(GroveClient client, String prefix) throws InterruptedException {
        CreateOptions options = CreateOptions.ephemeralSequential().withParents(CreateParents.PERSISTENT);
        return client.blocking().create(prefix, new byte[] {7}, options).path();
    }

    @Test
    void onlyAPathThatIsSharedWithKazooIsPersistent(GroveClient client) throws Exception {
        for (Naming naming : Naming.values()) {
            String path = "/kind-" + naming;
            DistributedLock.Held held = new DistributedLock(client, path)
                    .withNaming(naming)
                    .withName("host:80")
                    .acquireAsync()
                    .join();

            assertThat(client.blocking().get(held.znode()).data()).asString().isEqualTo("host:80");
            assertThat(client.blocking().get(path).stat().kind())
                    .isEqualTo(naming == Naming.KAZOO ? NodeKind.PERSISTENT : NodeKind.CONTAINER);
        }
    }

    @Test
    void allRecipesWaitForAllNames(GroveClient client) throws Exception {
        for (String name : List.of("_c_a-lock-", "_c_a-latch-", "0f__lock__", "_c_a-__WRIT__", "zz__lock__")) {
            String path = "/" + name;
            String foreign = contend(client, path + "/" + name);
            List<DistributedLock> locks = List.of(
                    new DistributedLock(client, path),
                    new DistributedLock(client, path).withNaming(Naming.KAZOO),
                    new DistributedReadWriteLock(client, path).readLock(),
                    new DistributedSemaphore(client, path, 3).permit());
            for (DistributedLock lock : locks) {
                assertThat(lock.tryAcquireAsync().join()).as(name).isEmpty();
                await().pollInterval(Duration.ofMillis(5))
                        .until(() -> client.blocking().children(path).size() == 1);
            }
            LeaderElection election = new LeaderElection(client, path, new byte[0]);
            CompletableFuture<?> leading = election.campaign();
            assertThat(election.leader().join()).hasValue(new byte[] {7});
            assertThat(leading).isNotDone();

            client.blocking().delete(foreign, DeleteOptions.any());

            assertThat(leading).succeedsWithin(SOON);
        }
    }

    @Test
    void readersShareWithReadersOfOtherLibraries(GroveClient client) throws Exception {
        contend(client, "/lock/_c_a-__READ__");
        contend(client, "/lock/0f__rlock__");
        DistributedReadWriteLock lock = new DistributedReadWriteLock(client, "/lock");

        assertThat(List.of(Naming.values()))
                .map(naming ->
                        lock.withNaming(naming).readLock().acquireAsync().join().znode())
                .containsExactly("/lock/lock-0000000002", "/lock/__READ__0000000003", "/lock/grove__rlock__0000000004");
        assertThat(lock.writeLock().tryAcquireAsync().join()).isEmpty();
    }

    @Test
    void aContenderThatMayNotBeReadIsWaitedFor(GroveClient client) throws Exception {
        String foreign = contend(client, "/lock/_c_a-lock-");
        Acl hidden = new Acl(List.of(new AclEntry(Identity.ANYONE, Set.of(Permission.ADMIN))));
        client.blocking().setAcl(foreign, hidden, AclOptions.any());
        DistributedLock lock = new DistributedLock(client, "/lock");

        assertThat(lock.tryAcquireAsync().join()).isEmpty();
        CountedCalls reads = new CountedCalls("childrenPage");
        CompletableFuture<?> waiting = new DistributedLock(reads.of(client), "/lock").acquireAsync();
        await().atMost(SOON).until(() -> reads.count() > 2);
        client.blocking().delete(foreign, DeleteOptions.any());

        assertThat(waiting).succeedsWithin(SOON);
    }

    @Test
    void anotherKindIsRejectedAndLeavesNoZnode(GroveClient client) throws Exception {
        Map<String, Function<String, CompletableFuture<?>>> kinds = Map.of(
                "a lock", path -> new DistributedLock(client, path).acquireAsync(),
                "an election", path -> new LeaderElection(client, path, new byte[0]).campaign(),
                "a semaphore with 2 slots",
                        path -> new DistributedSemaphore(client, path, 2)
                                .permit()
                                .acquireAsync(),
                "a semaphore with 3 slots",
                        path -> new DistributedSemaphore(client, path, 3)
                                .permit()
                                .acquireAsync());
        for (String first : kinds.keySet()) {
            String path = "/" + first;
            assertThat(kinds.get(first).apply(path)).succeedsWithin(SOON);
            kinds.forEach((second, ask) -> {
                if (!second.equals(first)) {
                    assertRejected(ask.apply(path), path, first, second);
                }
            });
            assertThat(client.blocking().children(path)).hasSize(1);
        }
        assertRejected(
                new DistributedMultiLock(client, List.of("/free", "/an election")).acquireAsync(),
                "/an election",
                "an election",
                "a lock");
        assertThat(new DistributedLock(client, "/free").acquireAsync()).succeedsWithin(SOON);
    }

    private static void assertRejected(CompletableFuture<?> asked, String path, String first, String second) {
        assertThat(asked)
                .failsWithin(SOON)
                .withThrowableThat()
                .havingCause()
                .withMessageContaining(path + " is in use as " + first + ", and cannot also be " + second)
                .isInstanceOfSatisfying(
                        GroveException.class,
                        e -> assertThat(e.reason()).isEqualTo(GroveException.Reason.BAD_ARGUMENTS));
    }

    @Test
    void aQueueOfOneKindIsNotRead(GroveClient client) {
        CountedCalls lists = new CountedCalls("childrenPage");
        DistributedLock lock = new DistributedLock(lists.of(client), "/lock");
        CompletableFuture<?>[] acquisitions = new CompletableFuture<?>[50];
        for (int i = 0; i < acquisitions.length; i++) {
            acquisitions[i] = lock.acquireAsync().thenCompose(DistributedLock.Held::release);
        }

        assertThat(CompletableFuture.allOf(acquisitions)).succeedsWithin(SOON);
        assertThat(lists.count()).isZero();
    }
}
