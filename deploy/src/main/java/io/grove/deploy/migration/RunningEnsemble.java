package io.grove.deploy.migration;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.OutputArchive;
import org.apache.zookeeper.server.quorum.QuorumPacket;

/**
 * Reads the tree of a running ZooKeeper ensemble. It connects to the leader as a new observer would: the leader sends
 * its tree, and then the transactions that were committed meanwhile. Together this is the whole tree at one zxid, with
 * containers, times to live and access control lists, which no client could read. It disconnects before the leader
 * counts it as an observer.
 *
 * <p>Follows ZooKeeper's {@code Learner} and {@code LearnerHandler}.
 */
final class RunningEnsemble {
    private static final int TIMEOUT_MS = 30_000;

    private static final int PROPOSAL = 2;
    private static final int COMMIT = 4;
    private static final int PING = 5;
    private static final int INFORM = 8;
    private static final int COMMIT_AND_ACTIVATE = 9;
    private static final int NEW_LEADER = 10;
    private static final int DIFF = 13;
    private static final int SNAP = 15;
    private static final int OBSERVER_INFO = 16;
    private static final int LEADER_INFO = 17;
    private static final int ACK_EPOCH = 18;
    private static final int INFORM_AND_ACTIVATE = 19;

    private static final int PROTOCOL = 0x10000;

    /** A server number that no server has, and the version of its configuration: none. */
    private static final long STRANGER = 0x67_726f_7665L;

    private final InputArchive in;
    private final OutputArchive out;
    private final OutputStream buffer;
    private final Consumer<String> progress;

    private RunningEnsemble(Socket socket, Consumer<String> progress) throws IOException {
        this.progress = progress;
        buffer = new BufferedOutputStream(socket.getOutputStream());
        out = BinaryOutputArchive.getArchive(buffer);
        in = new BinaryInputArchive(
                new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16)),
                SnapshotFile.LENGTH_MAX,
                0);
    }

    /**
     * Reads the tree of the leader.
     *
     * @param servers addresses for other servers; only the leader listens there
     * @param progress receives a line for each step
     * @throws IOException if no server leads, or the connection breaks
     */
    static ForeignTree read(List<InetSocketAddress> servers, QuorumAccess access, Consumer<String> progress)
            throws IOException {
        IOException problem = new IOException("no server leads there. Name the first port of each server.N, 2888 by"
                + " convention; a server that stands alone has none: import a copy of its dataDir");
        for (InetSocketAddress server : servers) {
            try (Socket socket = access.connect(server, TIMEOUT_MS)) {
                access.authenticate(socket, server.getHostString());
                return new RunningEnsemble(socket, progress).read(server);
            } catch (AccessRefused refused) {
                problem = refused;
            } catch (IOException failed) {
                problem.addSuppressed(failed);
                progress.accept(server + " is not the leader: " + reason(failed));
            }
        }
        throw problem;
    }

    private static String reason(IOException failure) {
        if (failure instanceof ConnectException) {
            return "its port is closed, as that of a follower is";
        }
        if (failure instanceof UnknownHostException) {
            return "there is no such host";
        }
        return failure instanceof EOFException ? "it has hung up" : String.valueOf(failure.getMessage());
    }

    private ForeignTree read(InetSocketAddress server) throws IOException {
        introduce();
        QuorumPacket first = next();
        ForeignTree tree = switch (first.getType()) {
            case SNAP -> SnapshotFile.readContent(in);
            case DIFF -> ForeignTree.initial();
            default -> throw new IOException("it sent a packet of the type " + first.getType());
        };
        if (first.getType() == SNAP) {
            in.readString(""); // Its signature.
            tree.seen(first.getZxid());
        }
        progress.accept("read " + tree.count() + " znodes of " + server);
        Transactions transactions = new Transactions(tree, tree.zxid());
        catchUp(transactions);
        progress.accept("read " + transactions.count() + " transactions that came meanwhile");
        return tree;
    }

    private void introduce() throws IOException {
        ByteBuffer who = ByteBuffer.allocate(20).putLong(STRANGER).putInt(PROTOCOL);
        send(OBSERVER_INFO, who.array());
        QuorumPacket leader = next();
        if (leader.getType() != LEADER_INFO) {
            throw new IOException("it speaks the protocol of ZooKeeper 3.3, or another");
        }
        // A server that sends -1 does not take part in the choice of an epoch.
        send(ACK_EPOCH, ByteBuffer.allocate(4).putInt(-1).array());
    }

    /** Reads the transactions that arrived while the tree was sent. Only committed ones count. */
    private void catchUp(Transactions transactions) throws IOException {
        Deque<byte[]> proposed = new ArrayDeque<>();
        for (QuorumPacket packet = next(); packet.getType() != NEW_LEADER; packet = next()) {
            byte[] data = packet.getData();
            switch (packet.getType()) {
                case PROPOSAL -> proposed.add(data);
                case COMMIT, COMMIT_AND_ACTIVATE -> LogFile.take(Objects.requireNonNull(proposed.poll()), transactions);
                case INFORM -> LogFile.take(data, transactions);
                case INFORM_AND_ACTIVATE -> LogFile.take(Arrays.copyOfRange(data, 8, data.length), transactions);
                case PING -> {
                    // The leader only checks the connection.
                }
                default -> throw new IOException("it sent a packet of the type " + packet.getType());
            }
        }
    }

    private void send(int type, byte[] data) throws IOException {
        out.writeRecord(new QuorumPacket(type, 0, data, null), "");
        buffer.flush();
    }

    private QuorumPacket next() throws IOException {
        QuorumPacket packet = new QuorumPacket();
        in.readRecord(packet, "");
        return packet;
    }
}
