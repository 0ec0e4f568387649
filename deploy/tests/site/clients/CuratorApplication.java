import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Stat;

/** The first billing application, which logs in with SASL and knows nothing of Grove. Its argument is SERVERS. */
public final class CuratorApplication {
    private static final int SESSION_MS = 10_000;
    private static final int PAUSE_MS = 200;
    private static final int ROUNDS_PER_TRESPASS = 30;
    private static final String COUNT = "/billing/count";
    private static final String LEDGER = "/billing/ledger";

    private final CuratorFramework client;
    private final AtomicLong stateChanges = new AtomicLong();

    private CuratorApplication(String servers) {
        client = CuratorFrameworkFactory.newClient(servers, SESSION_MS, SESSION_MS, new RetryForever(PAUSE_MS));
        client.getConnectionStateListenable().addListener((source, state) -> stateChanges.incrementAndGet());
        client.start();
    }

    /** Exposes the lock holder's znode. */
    private final class Mutex extends InterProcessMutex {
        Mutex() {
            super(client, "/billing/lock");
        }

        String znode() {
            return getLockPath();
        }
    }

    public static void main(String[] arguments) throws Exception {
        CuratorApplication application = new CuratorApplication(arguments[0]);
        application.client.create().orSetData().creatingParentsIfNeeded().forPath(COUNT, new byte[] {'0'});
        application.client.create().orSetData().withACL(Ids.CREATOR_ALL_ACL).forPath(LEDGER);
        Report.repeat(PAUSE_MS, number -> {
            application.work();
            if (number % ROUNDS_PER_TRESPASS == 0) {
                application.trespass();
            }
        });
    }

    private void trespass() throws Exception {
        try {
            client.getData().forPath("/shipping/count");
            Report.say("trespassed");
        } catch (KeeperException.NoAuthException | KeeperException.NoNodeException expected) {
            // Access must be denied. NoNode is also possible, because the znode is created some time after its tenant.
        }
    }

    private void work() throws Exception {
        long changesBefore = stateChanges.get();
        Mutex lock = new Mutex();
        lock.acquire();
        try {
            long got = System.nanoTime();
            Stat own = new Stat();
            client.getData().storingStatIn(own).forPath(lock.znode());
            Stat count = new Stat();
            long value = Long.parseLong(
                            new String(client.getData().storingStatIn(count).forPath(COUNT), UTF_8))
                    + 1;
            byte[] data = Long.toString(value).getBytes(UTF_8);
            Report.say("adding");
            client.transaction()
                    .forOperations(
                            client.transactionOp().check().forPath(lock.znode()),
                            client.transactionOp()
                                    .setData()
                                    .withVersion(count.getVersion())
                                    .forPath(COUNT, data),
                            client.transactionOp().setData().forPath(LEDGER, data));
            long added = System.nanoTime();
            Report.say("added", got, added, value);
            if (stateChanges.get() == changesBefore) {
                Report.say("held", got, added, own.getCzxid());
            }
        } finally {
            lock.release();
        }
    }
}
