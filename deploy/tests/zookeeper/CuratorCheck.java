import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.zookeeper.CreateMode;

/** Checks Apache Curator's recipes against the servers at the given addresses. Run as a single source file. */
public final class CuratorCheck {
    private CuratorCheck() {}

    private static void expect(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }

    /** Exits with code 0 if all recipes work. */
    public static void main(String[] arguments) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(arguments[0])
                .sessionTimeoutMs(8_000)
                .retryPolicy(new ExponentialBackoffRetry(100, 12))
                .namespace("curator")
                .build();
        client.start();
        client.blockUntilConnected();
        BlockingQueue<String> events = watch(client);
        checkWrites(client, events);
        checkCounters(client);
        InterProcessMutex mutex = new InterProcessMutex(client, "/mutex");
        expect(mutex.acquire(10, TimeUnit.SECONDS), "a mutex");
        LeaderLatch latch = new LeaderLatch(client, "/latch", "me");
        latch.start();
        expect(latch.await(10, TimeUnit.SECONDS), "a leader latch");
        PersistentNode node = new PersistentNode(client, CreateMode.EPHEMERAL, false, "/node", new byte[1]);
        node.start();
        expect(node.waitForInitialCreate(10, TimeUnit.SECONDS), "a persistent node");

        System.out.println("READY");
        int writes = writeThroughTheKill(client);
        expect(mutex.isAcquiredInThisProcess() && latch.hasLeadership(), "what was held is held");
        expect(client.checkExists().forPath("/node") != null, "ephemerals live on");
        client.create().forPath("/cache/b");
        awaitEvent(events, "NODE_CREATED /cache/b");
        node.close(); // Otherwise it keeps recreating its znode on the closed client until the stack overflows.
        client.close();
        System.out.println("curator: " + writes + " writes through the kill, locks and leadership kept");
        System.exit(0);
    }

    /** Returns a queue of all events under /cache. */
    private static BlockingQueue<String> watch(CuratorFramework client) throws Exception {
        client.create().creatingParentContainersIfNeeded().forPath("/cache/a", new byte[1]);
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        CuratorCache cache = CuratorCache.build(client, "/cache");
        cache.listenable()
                .addListener((type, before, now) -> events.add(type + " " + (now == null ? before : now).getPath()));
        cache.start();
        awaitEvent(events, "NODE_CREATED /cache/a");
        return events;
    }

    private static void checkWrites(CuratorFramework client, BlockingQueue<String> events) throws Exception {
        client.setData().forPath("/cache/a", new byte[2]);
        awaitEvent(events, "NODE_CHANGED /cache/a");
        CuratorOp create = client.transactionOp().create().forPath("/t");
        CuratorOp set = client.transactionOp().setData().withVersion(0).forPath("/t", new byte[1]);
        expect(client.transaction().forOperations(List.of(create, set)).size() == 2, "a transaction");
        InterProcessReadWriteLock lock = new InterProcessReadWriteLock(client, "/lock");
        expect(lock.writeLock().acquire(10, TimeUnit.SECONDS), "a write lock");
        lock.writeLock().release();
        InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(client, "/semaphore", 2);
        semaphore.returnLease(semaphore.acquire());
    }

    private static void checkCounters(CuratorFramework client) throws Exception {
        SharedCount count = new SharedCount(client, "/count", 3);
        count.start();
        count.setCount(4);
        expect(count.getCount() == 4, "a shared count");
        DistributedAtomicLong number = new DistributedAtomicLong(client, "/number", new RetryNTimes(9, 10));
        expect(number.add(5L).postValue() == 5, "an atomic number");
        ServiceDiscovery<Void> services = ServiceDiscoveryBuilder.builder(Void.class)
                .client(client)
                .basePath("/services")
                .build();
        services.start();
        services.registerService(ServiceInstance.<Void>builder()
                .name("s")
                .address("here")
                .port(1)
                .build());
        expect(services.queryForInstances("s").size() == 1, "a service");
    }

    private static int writeThroughTheKill(CuratorFramework client) throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<Void>().completeOnTimeout(null, 10, TimeUnit.SECONDS);
        int writes = 0;
        while (!end.isDone()) {
            client.setData().forPath("/t", new byte[100]);
            writes++;
        }
        return writes;
    }

    private static void awaitEvent(BlockingQueue<String> events, String expected) throws InterruptedException {
        String event = "";
        while (event != null && !event.equals(expected)) {
            event = events.poll(10, TimeUnit.SECONDS);
        }
        expect(event != null, "the event " + expected);
    }
}
