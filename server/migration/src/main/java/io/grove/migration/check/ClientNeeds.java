package io.grove.migration.check;

import io.grove.server.config.HeapShare;
import io.grove.server.endpoint.ConnectionLimit;
import io.grove.server.shares.FailoverReserve;
import io.grove.server.watch.WatchBytes;
import java.util.Locale;

/**
 * Computes the limits and the heap that each member needs for ZooKeeper's clients, including spare capacity for the
 * clients of a failed member.
 */
public final class ClientNeeds {
    /**
     * The minimum ratio of a limit to the load, because one client or address may use at most four fifths of a limit.
     */
    private static final double HEADROOM_MIN = 1.25;

    /**
     * The ratio of one member's limit to the load of all members, for the recommended heap. It lets the load grow a
     * little before a member warns about capacity.
     */
    private static final long HEADROOM = 2;

    private final SourceLoad load;
    private final int members;
    /** The total watch memory of the members that remain after a failure. */
    private final long failoverBytes;
    /** The watch memory of a member that has all clients. */
    private final long oneMemberBytes;

    private final long largestClientBytes;

    public ClientNeeds(SourceLoad load, TreeNeeds tree, int members) {
        this.load = load;
        this.members = members;
        // Each member stores every path that its own clients watch, so the paths are not divided among the members as
        // the watches are.
        int remaining = members / 2 + 1;
        failoverBytes = remaining * bytesOfEach(remaining, load, tree);
        oneMemberBytes = bytesOfEach(1, load, tree);
        long clientPaths = Math.min(load.serverWatchesMax(), load.paths(tree.znodes()));
        largestClientBytes = WatchBytes.estimate(clientPaths, clientPaths, tree.meanPathBytes(), 1);
    }

    /** The watch memory of each of this number of members, which together have all clients. */
    private static long bytesOfEach(int members, SourceLoad load, TreeNeeds tree) {
        long watches = (load.watches() + members - 1) / members;
        long paths = Math.min(watches, load.paths(tree.znodes()));
        return WatchBytes.estimate(watches, paths, tree.meanPathBytes(), (load.connections() + members - 1) / members);
    }

    private long limitFor(long totalUse) {
        return FailoverReserve.limitFor((long) Math.ceil(totalUse * HEADROOM_MIN), members);
    }

    /**
     * The watch memory limit that each member needs, in bytes. One client's watches cannot be spread over the members,
     * so the largest possible client must fit on one.
     */
    private long watchLimit() {
        return Math.max(limitFor(failoverBytes), (long) Math.ceil(largestClientBytes * HEADROOM_MIN));
    }

    /**
     * The recommended heap of a member whose state needs the given heap. A rolling restart may move all clients to that
     * member. No fraction of the heap is reserved for connections, so their memory is added.
     */
    long heapBytes(long forState) {
        return Math.max(forState, HeapShare.WATCHES.heapFor(HEADROOM * oneMemberBytes))
                + HEADROOM * load.connections() * ConnectionLimit.HEAP_BYTES_EACH;
    }

    /** A sentence with the load, and the smallest limits that it fits. */
    public String summary() {
        return String.format(
                Locale.ROOT,
                "ZooKeeper has %s; each member needs %,d KiB for watches and %,d connection slots",
                load.summary(),
                (watchLimit() + 1023) >> 10,
                limitFor(load.connections()));
    }

    boolean watchesFit(long limitBytes) {
        return limitBytes >= watchLimit();
    }

    boolean connectionsFit(long limit) {
        return limit >= limitFor(load.connections());
    }
}
