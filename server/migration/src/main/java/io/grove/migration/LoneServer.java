package io.grove.migration;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A ZooKeeper that stands alone. It takes no observers, so its files are read while it writes them. It acknowledges
 * nothing before that is in its log, and it has stopped when its client port is closed.
 */
final class LoneServer implements Source {
    private static final int LOOK_EVERY_MS = 100;
    private static final int ANSWER_MS = 2_000;
    private static final byte[] QUESTION = "srvr".getBytes(StandardCharsets.US_ASCII);

    private final InetSocketAddress address;
    private final ServerFolder folder;
    private final Consumer<String> progress;
    private final CountDownLatch closed = new CountDownLatch(1);
    private long zxid = -1;
    private boolean wasStopped;
    private boolean hasFailed;

    private LoneServer(InetSocketAddress address, ServerFolder folder, Consumer<String> progress) {
        this.address = address;
        this.folder = folder;
        this.progress = progress;
    }

    /** The server with this configuration, which has to be on this machine. */
    static LoneServer of(ZooCfg config, Voters voters, Consumer<String> progress) throws IOException {
        ServerFolder folder = new ServerFolder(ServerConfig.of(config));
        if (!folder.exists()) {
            throw new IOException(config.file() + " is of a server that stands alone, whose folder " + folder
                    + " is not here: run this command on its machine");
        }
        for (Voters.Server server : voters.servers().values()) {
            if (server.clientPort() != 0) {
                return new LoneServer(address(server.clientHost(), server.clientPort()), folder, progress);
            }
        }
        for (String key : List.of("clientPort", "secureClientPort")) {
            if (config.get(key).matches("[1-9]\\d{0,4}")) {
                return new LoneServer(
                        address(config.get(key + "Address"), Integer.parseInt(config.get(key))), folder, progress);
            }
        }
        throw new IOException(config.file() + " names no clientPort, which would show whether the server runs");
    }

    private static InetSocketAddress address(String host, int port) {
        return host.isEmpty()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                : new InetSocketAddress(host, port);
    }

    @Override
    public List<Item> next() throws IOException, InterruptedException {
        if (zxid < 0) {
            ForeignTree tree = folder.tree(progress);
            zxid = tree.zxid();
            return List.of(new Tree(tree));
        }
        if (closed.await(LOOK_EVERY_MS, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException();
        }
        boolean isStopped = isStopped();
        List<Item> items = new ArrayList<>();
        try {
            for (byte[] entry : folder.after(zxid)) {
                items.add(new Transaction(entry));
                zxid = LogFile.zxid(entry);
            }
            hasFailed = false;
        } catch (IOException e) {
            // The server may just have been writing that transaction, or deleting that file.
            if (hasFailed) {
                throw e;
            }
            hasFailed = true;
            return List.of();
        }
        // A server that ends in order closes its port first, and its connections a moment later.
        if (isStopped && wasStopped && items.isEmpty()) {
            items.add(end());
        }
        wasStopped = isStopped;
        return items;
    }

    private End end() throws IOException {
        return new End("the server has stopped, and its logs were read to their end", folder.epoch());
    }

    /** The zxid at which a move would end now. */
    long lastZxid() throws IOException {
        return end().seenZxid(folder.lastZxid());
    }

    private boolean isStopped() throws IOException {
        try (Socket socket = QuorumAccess.PLAIN.connect(address, ANSWER_MS)) {
            // It would log a connection that asks nothing as a fault.
            socket.getOutputStream().write(QUESTION);
            socket.getInputStream().readNBytes(1 << 12);
            return false;
        } catch (ConnectException closedPort) {
            return true;
        } catch (UnknownHostException e) {
            throw new IOException("there is no host " + address.getHostString(), e);
        } catch (IOException busy) {
            return false;
        }
    }

    @Override
    public String instruction() {
        return wasStopped ? "" : "stop ZooKeeper";
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
