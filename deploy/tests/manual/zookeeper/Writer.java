import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Creates sequential znodes with ZooKeeper's own client, and prints the acknowledged ones for check.py. */
public final class Writer {
    private static final int SESSION_TIMEOUT_MS = 40_000;
    private static final int PAUSE_MS = 20;

    private static ZooKeeper client;

    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> write(arguments[0]), 0, PAUSE_MS, TimeUnit.MILLISECONDS)
                .get();
    }

    private static void write(String servers) {
        try {
            if (client == null || !client.getState().isAlive()) {
                client = new ZooKeeper(servers, SESSION_TIMEOUT_MS, event -> {});
            }
            Stat stat = new Stat();
            String path = client.create("/java-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL, stat);
            System.out.println(client.getSessionId() + " " + path + " " + stat.getCzxid());
        } catch (IOException | KeeperException | InterruptedException e) {
            System.err.println("not acknowledged: " + e);
        }
    }
}
