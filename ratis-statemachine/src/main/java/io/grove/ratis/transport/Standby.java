package io.grove.ratis.transport;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;

/**
 * Prepares the voters for a planned leadership transfer, while writes continue. Each voter connects to all others, so
 * that the election and the first writes need no handshake, and reports to the leader how many it has reached.
 * Thread-safe.
 */
public final class Standby {
    /** The response of a member that is about to stop. */
    public static final int STOPPING = -1;

    /** Stands for the response of a member whose connection is refused or closed. */
    public static final int UNREACHABLE = -2;

    /**
     * The timeout for connecting to the other voters, so that a member that is down does not delay the leader's
     * shutdown for long.
     */
    private static final long CONNECT_MS = 500;

    private static final long RESPONSE_MS = 2 * CONNECT_MS;

    private final Supplier<Collection<RaftPeerId>> otherVoters;
    private final Function<RaftPeerId, CompletableFuture<Void>> connect;
    private final Function<RaftPeerId, CompletableFuture<Integer>> ask;
    private volatile boolean isStopping;
    private volatile BooleanSupplier isDiskSlow = () -> false;

    Standby(
            Supplier<Collection<RaftPeerId>> otherVoters,
            Function<RaftPeerId, CompletableFuture<Void>> connect,
            Function<RaftPeerId, CompletableFuture<Integer>> ask) {
        this.otherVoters = otherVoters;
        this.connect = connect;
        this.ask = ask;
    }

    /** The transport's instance. With a transport other than Grove's, no voter responds. */
    public static Standby of(RaftServerRpc transport) {
        return transport instanceof SocketTransport sockets
                ? sockets.standby()
                : new Standby(
                        List::of, peer -> new CompletableFuture<>(), peer -> CompletableFuture.completedFuture(0));
    }

    /** Connects to the other voters in the background, because an election may be near. */
    public static void connectToVoters(RaftServerRpc transport) {
        if (transport instanceof SocketTransport sockets) {
            sockets.connectToVoters();
        }
    }

    /** Makes this member respond with {@link #STOPPING} from now on. */
    public void decline() {
        isStopping = true;
    }

    /** Sets the check for a slow disk, with which a leader would delay every write. */
    public void checkDiskWith(BooleanSupplier isSlow) {
        isDiskSlow = isSlow;
    }

    boolean isStopping() {
        return isStopping;
    }

    /**
     * Asks a voter to prepare.
     *
     * @return within a second, the number of voters that it reaches. It is 0 for a voter that does not respond in time,
     *     or has a slow disk. A voter that cannot lead has a negative result: {@link #STOPPING} or {@link #UNREACHABLE}
     */
    public CompletableFuture<Integer> ask(RaftPeerId voter) {
        return ask.apply(voter)
                .exceptionally(failure -> UNREACHABLE)
                .completeOnTimeout(0, RESPONSE_MS, TimeUnit.MILLISECONDS);
    }

    /** Connects to the other voters, and returns how many were reached, or {@link #STOPPING}. */
    CompletableFuture<Integer> respond() {
        if (isStopping) {
            return CompletableFuture.completedFuture(STOPPING);
        }
        return otherVoters.get().stream()
                .map(voter -> connect.apply(voter)
                        .handle((connected, failure) -> failure == null ? 1 : 0)
                        .completeOnTimeout(0, CONNECT_MS, TimeUnit.MILLISECONDS))
                .reduce(CompletableFuture.completedFuture(0), (sum, one) -> sum.thenCombine(one, Integer::sum))
                .thenApply(reached -> isStopping ? STOPPING : isDiskSlow.getAsBoolean() ? 0 : reached);
    }
}
