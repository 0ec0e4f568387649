package io.grove.comparison.badday;

import io.grove.ensemble.Deadline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.StaticHostProvider;

/** A Curator client that knows all members, starts at a chosen member, and records its connection states. */
final class CuratorSession implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final CuratorFramework client;
    private final Set<ConnectionState> states = ConcurrentHashMap.newKeySet();

    /** Starts to connect to the address with the index {@code first}. */
    CuratorSession(List<String> addresses, int first, Random random) {
        String connectString = String.join(",", addresses);
        List<InetSocketAddress> servers = new ConnectStringParser(connectString).getServerAddresses();
        long seed = seedThatStartsAt(servers, first, random);
        client = CuratorFrameworkFactory.builder()
                .connectString(connectString)
                .sessionTimeoutMs(Math.toIntExact(TIMEOUT.toMillis()))
                .retryPolicy(new ExponentialBackoffRetry(1_000, 3))
                // The tracker would replace the server list, and so move the client to another member.
                .ensembleTracker(false)
                .zookeeperFactory((string, timeoutMs, watcher, canBeReadOnly) ->
                        new ZooKeeper(string, timeoutMs, watcher, canBeReadOnly, new StaticHostProvider(servers, seed)))
                .build();
        client.getConnectionStateListenable().addListener((source, state) -> states.add(state));
        client.start();
    }

    /** Choosing the seed of ZooKeeper's own shuffle places the client without changing how it reconnects. */
    private static long seedThatStartsAt(List<InetSocketAddress> servers, int first, Random random) {
        InetSocketAddress wanted = servers.get(first);
        while (true) {
            long seed = random.nextLong();
            InetSocketAddress chosen = new StaticHostProvider(servers, seed).next(0);
            if (chosen.getHostString().equals(wanted.getHostString()) && chosen.getPort() == wanted.getPort()) {
                return seed;
            }
        }
    }

    CuratorFramework client() {
        return client;
    }

    boolean hasBeen(ConnectionState state) {
        return states.contains(state);
    }

    /**
     * Sends one write, and returns whether it was acknowledged. It bypasses Curator's retries, whose backoff would
     * lengthen the measured outage, and it has no timeout, so that a slow write still counts.
     */
    CompletableFuture<Boolean> set(String path, byte[] value) throws Exception {
        CompletableFuture<Boolean> reply = new CompletableFuture<>();
        client.getZookeeperClient()
                .getZooKeeper()
                .setData(
                        path,
                        value,
                        -1,
                        (code, name, context, stat) -> reply.complete(code == KeeperException.Code.OK.intValue()),
                        null);
        return reply;
    }

    /** Repeats a write until it is acknowledged; returns false if the deadline passes first. */
    boolean setUntil(String path, byte[] value, Deadline deadline) throws InterruptedException {
        while (!deadline.isOver()) {
            try {
                if (set(path, value).get(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS)) {
                    return true;
                }
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                // The deadline has passed, or Curator is replacing an expired session.
            }
            deadline.pause(Duration.ofMillis(20));
        }
        return false;
    }

    @Override
    public void close() {
        client.close();
    }
}
