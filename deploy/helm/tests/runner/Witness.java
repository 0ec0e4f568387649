import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.ClientTls;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.IfExists;
import io.grove.client.SessionState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Clients with default settings and sessions of 10 s. Each creates ten znodes a second below /written, and prints each
 * acknowledgement, each failure and what happens to its session. After a lost session the client opens a new session.
 */
final class Witness {
    private static final long INTERVAL_MS = 100;
    private static final int SESSION_MS = 10_000;
    private static final Path AUTHORITY = Path.of("/authority/ca.crt");

    private final String name;
    private final String servers;
    private Session session;
    private boolean hasParent;
    private long attempts;
    private long lastAcknowledged = System.nanoTime();

    private Witness(String name, String servers) {
        this.name = name;
        this.servers = servers;
    }

    /** Each argument is NAME=SERVERS. A name that begins with "zookeeper" or "curator" gets that client. */
    public static void main(String[] args) {
        var timer = Executors.newScheduledThreadPool(args.length);
        for (String arg : args) {
            String[] parts = arg.split("=", 2);
            var _ = timer.scheduleWithFixedDelay(
                    new Witness(parts[0], parts[1])::write, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void write() {
        try {
            if (session != null && session.isLost()) {
                say("lost its session");
                session.close();
                session = null;
            }
            if (session == null) {
                session = open();
            }
            if (!hasParent) {
                session.create("/written");
                hasParent = true;
            }
            String znode = name + "-" + attempts++;
            session.create("/written/" + znode);
            long now = System.nanoTime();
            say("acknowledged " + znode + " after " + TimeUnit.NANOSECONDS.toMillis(now - lastAcknowledged) + " ms");
            lastAcknowledged = now;
        } catch (GroveException | KeeperException e) {
            say("failed: " + e);
        } catch (Throwable e) {
            // Prints the exception and halts, because the scheduled executor would swallow it.
            say("ends: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    private Session open() throws IOException, InterruptedException {
        if (name.startsWith("curator")) {
            return new OfCurator();
        }
        return name.startsWith("zookeeper") ? new OfZooKeeper() : new OfGrove();
    }

    private void say(String text) {
        System.out.println(LocalTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS) + " " + name + " " + text);
    }

    private interface Session {
        /** Creates a znode unless it exists. */
        void create(String path) throws Exception;

        boolean isLost();

        void close() throws InterruptedException;
    }

    private final class OfGrove implements Session {
        private final GroveClient client;

        OfGrove() throws InterruptedException {
            ClientConfig config = ClientConfig.of(servers).withClientName(name);
            client = Grove.connect(Files.exists(AUTHORITY) ? config.withTls(ClientTls.trusting(AUTHORITY)) : config);
            client.addSessionListener(event -> say("is " + event));
        }

        @Override
        public void create(String path) throws InterruptedException {
            client.blocking()
                    .create(path, new byte[100], CreateOptions.persistent().ifExists(IfExists.KEEP));
        }

        @Override
        public boolean isLost() {
            return client.state() == SessionState.EXPIRED;
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private final class OfCurator implements Session {
        private final CuratorFramework client;
        private volatile boolean isLost;

        OfCurator() {
            client = CuratorFrameworkFactory.newClient(servers, SESSION_MS, SESSION_MS, new RetryOneTime(100));
            client.getConnectionStateListenable().addListener((same, state) -> {
                say("is " + state);
                isLost |= state == ConnectionState.LOST;
            });
            client.start();
        }

        @Override
        public void create(String path) throws Exception {
            client.create().orSetData().forPath(path, new byte[100]);
        }

        @Override
        public boolean isLost() {
            return isLost;
        }

        @Override
        public void close() {
            client.close();
        }
    }

    private final class OfZooKeeper implements Session {
        private final ZooKeeper client;

        OfZooKeeper() throws IOException {
            client = new ZooKeeper(servers, SESSION_MS, event -> say("is " + event.getState()));
        }

        @Override
        public void create(String path) throws KeeperException, InterruptedException {
            try {
                client.create(path, new byte[100], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } catch (KeeperException.NodeExistsException e) {
                say("found " + path);
            }
        }

        @Override
        public boolean isLost() {
            return !client.getState().isAlive();
        }

        @Override
        public void close() throws InterruptedException {
            client.close();
        }
    }
}
