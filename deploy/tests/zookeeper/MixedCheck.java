import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedReadWriteLock;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.Naming;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.retry.RetryOneTime;
import org.slf4j.LoggerFactory;

/**
 * Checks that Grove's locks and elections interoperate with Curator's and kazoo's on the same path. Run as a single
 * source file. The arguments are the addresses for Grove clients, the addresses for ZooKeeper clients, and the path of
 * {@code kazoo_contender.py}.
 */
public final class MixedCheck {
    private static final long WAIT_MS = 300;

    private static GroveClient grove;
    private static CuratorFramework curator;
    private static Process kazoo;
    private static int pairs;

    private MixedCheck() {}

    /** A recipe of Grove. */
    private interface Own extends Function<String, CompletableFuture<? extends AutoCloseable>> {}

    /** A recipe of another library. */
    private interface Foreign {
        /**
         * Returns a handle to the acquired lock, or null if the caller would have to wait. After null, no entry remains
         * in the queue.
         */
        AutoCloseable tryTake(String path) throws Exception;
    }

    /** Exits with code 0 if each pair of recipes is mutually exclusive and readers share the lock. */
    public static void main(String[] arguments) throws Exception {
        ((Logger) LoggerFactory.getLogger("ROOT")).setLevel(Level.ERROR);
        grove = Grove.connect(ClientConfig.of(arguments[0]));
        curator = CuratorFrameworkFactory.newClient(arguments[1], new RetryOneTime(100));
        curator.start();
        kazoo = new ProcessBuilder("/usr/bin/python3", arguments[2], arguments[1])
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            exclude("mutex", lock(Naming.GROVE), curator(path -> new InterProcessMutex(curator, path)));
            exclude("named-mutex", lock(Naming.CURATOR), curator(path -> new InterProcessMutex(curator, path)));
            exclude("latch", election(Naming.CURATOR), MixedCheck::latch);
            readAndWrite(
                    Naming.CURATOR,
                    curator(path -> new InterProcessReadWriteLock(curator, path).readLock()),
                    curator(path -> new InterProcessReadWriteLock(curator, path).writeLock()));
            exclude("lock", lock(Naming.KAZOO), kazoo("Lock"));
            exclude("election", election(Naming.KAZOO), kazoo("Election"));
            readAndWrite(Naming.KAZOO, kazoo("ReadLock"), kazoo("WriteLock"));
        } finally {
            kazoo.destroy();
            curator.close();
            grove.close();
        }
        System.out.println("mixed: " + pairs + " pairs with Curator and kazoo exclude each other, and readers share");
    }

    private static void readAndWrite(Naming naming, Foreign reader, Foreign writer) throws Exception {
        Function<String, DistributedReadWriteLock> lock =
                path -> new DistributedReadWriteLock(grove, path).withNaming(naming);
        Own ownReader = path -> lock.apply(path).readLock().acquireAsync();
        Own ownWriter = path -> lock.apply(path).writeLock().acquireAsync();
        exclude(naming + "-read-write", ownReader, writer);
        exclude(naming + "-write-read", ownWriter, reader);
        exclude(naming + "-write-write", ownWriter, writer);
        String path = "/mixed/" + naming + "-read-read";
        soon(ownReader.apply(path));
        AutoCloseable foreign = reader.tryTake(path);
        expect(foreign != null, path + ": the other reader waits");
        soon(ownReader.apply(path));
        foreign.close();
    }

    private static void exclude(String name, Own own, Foreign foreign) throws Exception {
        String path = "/mixed/" + name;
        AutoCloseable first = foreign.tryTake(path);
        expect(first != null, path + ": the other library does not get a free lock");
        CompletableFuture<? extends AutoCloseable> second = own.apply(path);
        try {
            second.get(WAIT_MS, TimeUnit.MILLISECONDS);
            expect(false, path + ": Grove ignores the other library");
        } catch (TimeoutException waits) {
            first.close();
        }
        AutoCloseable held = soon(second);
        expect(foreign.tryTake(path) == null, path + ": the other library ignores Grove");
        held.close();
        pairs++;
    }

    private static Own lock(Naming naming) {
        return path -> new DistributedLock(grove, path).withNaming(naming).acquireAsync();
    }

    private static Own election(Naming naming) {
        return path ->
                new LeaderElection(grove, path, new byte[0]).withNaming(naming).campaign();
    }

    private static Foreign curator(Function<String, InterProcessLock> lockAt) {
        return path -> {
            InterProcessLock lock = lockAt.apply(path);
            return lock.acquire(WAIT_MS, TimeUnit.MILLISECONDS) ? lock::release : null;
        };
    }

    private static AutoCloseable latch(String path) throws Exception {
        LeaderLatch latch = new LeaderLatch(curator, path, "curator");
        latch.start();
        while (latch.getOurPath() == null) {
            latch.await(10, TimeUnit.MILLISECONDS);
        }
        if (latch.await(latch.getLeader().getId().equals("curator") ? 30_000 : WAIT_MS, TimeUnit.MILLISECONDS)) {
            return latch;
        }
        latch.close();
        return null;
    }

    private static Foreign kazoo(String kind) {
        return path -> askKazoo(kind + " " + path) ? () -> askKazoo("release") : null;
    }

    private static boolean askKazoo(String line) throws Exception {
        new PrintWriter(kazoo.outputWriter(StandardCharsets.UTF_8), true).println(line);
        BufferedReader answers = kazoo.inputReader(StandardCharsets.UTF_8);
        String answer = answers.readLine();
        expect(answer != null, "kazoo has ended");
        return answer.equals("True");
    }

    private static <T> T soon(CompletableFuture<T> future) throws Exception {
        return future.get(30, TimeUnit.SECONDS);
    }

    private static void expect(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
