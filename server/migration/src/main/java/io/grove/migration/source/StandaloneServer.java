package io.grove.migration.source;

import io.grove.migration.config.ServerConfig;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.file.DataDirectory;
import io.grove.migration.file.LogFile;
import io.grove.migration.remote.Instruction;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.remote.ServerMonitor;
import io.grove.migration.remote.VoterSurvey;
import io.grove.migration.tree.ForeignTree;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A standalone ZooKeeper. It accepts no observers, so its files are read while it writes them. It acknowledges nothing
 * before logging it, and it is considered stopped when its client port, once seen open, is closed.
 */
public final class StandaloneServer implements Source {
    /** Only a Grove member has this in its response to {@code srvr}. */
    public static final String GROVE_VERSION = "-grove,";

    private static final int POLL_MS = 100;
    private static final byte[] REQUEST = "srvr".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern REPORT = Pattern.compile("Zxid: 0x(\\p{XDigit}{1,16})\\s+Mode: (\\S+)");

    private final ZooCfg config;
    private final VoterSurvey survey;
    private final boolean isDeclaredStopped;
    private final ServerDirectory directory;
    private final InetSocketAddress address;
    private final Consumer<String> progress;
    private final CountDownLatch closed = new CountDownLatch(1);
    private long zxid = -1;
    private boolean wasStopped;
    private boolean hasFailed;
    private boolean hasGrown;

    // Whether a ZooKeeper server was seen at the client port.
    private boolean wasSeenRunning;
    private boolean isStandalone;
    private long reportedZxid = -1;

    /** The server with this configuration, which has to be on this machine. */
    public StandaloneServer(ZooCfg config, VoterSurvey survey, boolean isDeclaredStopped, Consumer<String> progress)
            throws IOException {
        this.config = config;
        this.survey = survey;
        this.isDeclaredStopped = isDeclaredStopped;
        this.progress = progress;
        directory = new ServerDirectory(ServerConfig.of(config));
        if (!directory.exists()) {
            throw new IOException(config.file() + " is for a standalone server whose directory " + directory
                    + " is not on this machine: run this command on the server's machine");
        }
        address = clientAddress(config, survey.voters());
    }

    private static InetSocketAddress clientAddress(ZooCfg config, Voters voters) throws IOException {
        for (Voters.Server server : voters.servers().values()) {
            if (server.clientPort() != 0) {
                return address(server.clientHost(), server.clientPort());
            }
        }
        for (String key : List.of("clientPort", "secureClientPort")) {
            if (config.get(key).matches("[1-9]\\d{0,4}")) {
                return address(config.get(key + "Address"), Integer.parseInt(config.get(key)));
            }
        }
        throw new IOException(config.file()
                + " has no clientPort, which is needed to check whether the server is running: add it to a"
                + " copy of the file");
    }

    private static InetSocketAddress address(String host, int port) {
        return host.isEmpty()
                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                : new InetSocketAddress(host, port);
    }

    @Override
    public List<Item> next() throws IOException, InterruptedException {
        if (zxid < 0) {
            wasStopped = isStopped();
            if (!wasSeenRunning && !isDeclaredStopped) {
                throw new IOException("ZooKeeper does not answer at " + address
                        + ", but may still be running, for example in a container. Run this command where it"
                        + " can reach that port, or add --stopped if you know that the server is stopped");
            }
            ForeignTree tree = tree();
            zxid = tree.zxid();
            requireSameServer();
            return List.of(new Tree(tree));
        }
        if (closed.await(POLL_MS, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException();
        }
        boolean isStopped = isStopped();
        List<Item> items = new ArrayList<>();
        try {
            for (byte[] entry : directory.after(zxid)) {
                items.add(new Transaction(entry));
                zxid = LogFile.zxid(entry);
                hasGrown = true;
            }
            hasFailed = false;
        } catch (IOException e) {
            // One failed read is retried: the server may just have been writing a transaction, or deleting a log.
            if (hasFailed) {
                throw e;
            }
            hasFailed = true;
            return List.of();
        }
        requireSameServer();
        // Requires two polls in a row to find the port closed: a server that shuts down cleanly closes its port first,
        // and its connections a moment later.
        if (isStopped && wasStopped && items.isEmpty()) {
            if (lacksEvidence()) {
                throw new IOException("the server reported no zxid, and the logs in " + directory
                        + " did not grow. If that is the server's live directory, repeat the command with --stopped");
            }
            items.add(end());
        }
        wasStopped = isStopped;
        return Collections.unmodifiableList(items);
    }

    /**
     * The directory must contain everything that the server has reported, and may grow only if the server was seen
     * running.
     */
    private void requireSameServer() throws IOException {
        if (hasGrown && !wasSeenRunning) {
            throw new IOException("the logs in " + directory
                    + " are growing, so the server is not stopped. Run this command where it can reach the"
                    + " server's client port");
        }
        // No log has the zxid with which an epoch begins, but a voter stores the epoch.
        boolean hasEpoch = isStandalone || (reportedZxid >>> Integer.SIZE) <= directory.epoch();
        if (reportedZxid > zxid && !(DataDirectory.isEpochStart(reportedZxid) && hasEpoch)) {
            throw new IOException(directory + " lacks writes of the server at " + address
                    + ": pass the configuration that names the server's live directory");
        }
    }

    /** Whether the server was seen running, but nothing proves that the directory is not just an old copy. */
    private boolean lacksEvidence() {
        return wasSeenRunning && reportedZxid < 0 && !hasGrown;
    }

    /** Reads the directory, unless it may belong to one server of an ensemble. */
    private ForeignTree tree() throws IOException {
        ForeignTree tree = directory.tree(progress);
        Voters stored = Voters.in(tree);
        Set<Long> self = Set.of(directory.number().orElse(-1));
        boolean isOnlyVoter = survey.voters().servers().keySet().equals(self)
                && (survey.isConfirmed() || stored.servers().keySet().equals(self));
        // Only ensemble servers have an epoch. A server that is standalone now may have been in an ensemble before.
        if (!isStandalone && !isOnlyVoter && (directory.epoch() > 0 || !stored.isSingle())) {
            throw partOfEnsemble(
                    directory + " is from an ensemble, and no running server confirms that it is standalone");
        }
        return tree;
    }

    private IOException partOfEnsemble(String sign) {
        return new IOException(config.file() + " names no other voters, but " + sign
                + ". Pass the configuration of a running voter. If the server is standalone, start it with a"
                + " clientPort so that it can report its mode");
    }

    private End end() throws IOException {
        directory.requireLogs();
        return new End("the server has stopped, and its logs were read to their end", directory.epoch());
    }

    /** Returns the stopped server's whole tree and an end item, for the comparison with a move that has finished. */
    public List<Item> whole() throws IOException {
        if (!isStopped()) {
            throw new FinishedMove.Mismatch(address + " is open");
        }
        return List.of(new Tree(tree()), end());
    }

    private boolean isStopped() throws IOException {
        String response;
        try (Socket socket = QuorumAccess.PLAIN.connect(address, ServerMonitor.RESPONSE_MS)) {
            // A TLS port does not respond to the plaintext srvr command, so an open port is enough.
            wasSeenRunning |= config.get("secureClientPort").equals(String.valueOf(address.getPort()));
            response = ask(socket);
        } catch (ConnectException closedPort) {
            return true;
        } catch (UnknownHostException e) {
            throw new IOException("there is no host " + address.getHostString(), e);
        } catch (IOException busy) {
            return false;
        }
        if (response.contains(GROVE_VERSION)) {
            return true; // A Grove member has taken over the port.
        }
        wasSeenRunning |= response.matches("(?is).*(zookeeper|srvr is not executed).*");
        Matcher report = REPORT.matcher(response);
        if (report.find()) {
            reportedZxid = Long.parseUnsignedLong(report.group(1), 16);
            isStandalone = report.group(2).equals("standalone");
            if (!isStandalone && !(survey.isConfirmed() && report.group(2).equals("leader"))) {
                throw partOfEnsemble("the server at " + address + " is in " + report.group(2) + " mode");
            }
        }
        return false;
    }

    /** Sends {@code srvr}. ZooKeeper would log an error for a connection that sends nothing. */
    private static String ask(Socket socket) throws IOException {
        socket.getOutputStream().write(REQUEST);
        return new String(socket.getInputStream().readNBytes(1 << 12), StandardCharsets.US_ASCII);
    }

    @Override
    public Instruction instruction() {
        if (wasStopped) {
            return Instruction.WAIT;
        }
        if (lacksEvidence()) {
            return Instruction.toLeaveRunning(
                    Instruction.Kind.OBSTACLE,
                    "do not stop ZooKeeper yet: it reports no zxid, so " + directory
                            + " may be an old copy. Write once, or add a clientPort that answers srvr, or stop it and"
                            + " repeat the command with --stopped");
        }
        return new Instruction(
                Instruction.Kind.STOP, "stop ZooKeeper", survey.voters().orStandalone(), List.of());
    }

    @Override
    public boolean hasStopped(Voters.Server server) {
        return wasStopped;
    }

    @Override
    public boolean runs(Voters.Server server) {
        try (Socket socket = QuorumAccess.PLAIN.connect(address, ServerMonitor.RESPONSE_MS)) {
            String response = ask(socket);
            return REPORT.matcher(response).find() && !response.contains(GROVE_VERSION);
        } catch (IOException silent) {
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
