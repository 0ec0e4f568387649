package io.grove.server.write;

import io.grove.access.Tenant;
import io.grove.command.Change;
import io.grove.command.CommandEnvelope;
import io.grove.machine.Applied;
import io.grove.machine.Footprint;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.session.Session;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The state size limit: the smallest {@code state.bytes.max} of any member. Beyond it, lasting znodes (all but
 * ephemerals and containers) do not grow at all. Remembered results, small ephemerals and containers, and sessions each
 * have a reserve, so that clients can still connect, lock and delete. Such a part may grow while it is itself within
 * its reserve, even if the state is far above the limit, or while the whole state is within the limit plus the reserves
 * up to and including that part's. So writes take the state no further than five reserves beyond the limit, apart from
 * a few small results for each session.
 *
 * <p>In an ensemble with tenants, remembered results must not take the space of other tenants' znodes. They cannot
 * count towards a tenant's byte limit, because that would change the results of logged commands, and would reject the
 * writes of a tenant whose sessions only read its data. So the results of each {@linkplain
 * io.grove.machine.OwnedResults owner} have a share of the free space. Beyond it, a write cannot add a large result,
 * and the owner's sessions keep only a few small ones. Idle streams keep the results of their last burst, so ordinary
 * clients can store much. The share is therefore as large as that of a tenant's znodes, and smaller only for a tenant
 * with a byte limit. Thread-safe.
 */
public final class StateLimit {
    /**
     * A write result of at most this size, which its session must remember, never causes a rejection by the state size
     * limit.
     */
    static final long SMALL_RESULT_BYTES = 1 << 10;

    /** An upper bound for the size of a lock with its containers. */
    private static final long LOCK_BYTES_MAX = 16 << 10;

    private static final int UNACKNOWLEDGED_MAX_WHEN_FULL = 8;
    private static final int RESERVES_IN_LIMIT = 20;
    private static final long RESERVE_BYTES_MIN = 256 << 10;

    /** A tenant may grow until it holds this multiple of the free space. */
    private static final int TENANT_TIMES_FREE_MAX = 8;

    /** The results of a tenant with a byte limit may grow until the free space is this multiple of them. */
    private static final int FREE_TIMES_SHARE = 3;

    private final long ownBytesMax;
    private volatile LongSupplier othersBytesMax = () -> Long.MAX_VALUE;

    public StateLimit(long ownBytesMax) {
        this.ownBytesMax = ownBytesMax;
    }

    /** Sets the source of the smallest limit of the other members. */
    public void follow(LongSupplier smallestOfOthers) {
        othersBytesMax = smallestOfOthers;
    }

    /** The limit, in bytes. */
    public long bytesMax() {
        return Math.min(ownBytesMax, othersBytesMax.getAsLong());
    }

    /** Whether the limit allows a command, given the result of its trial run. */
    boolean allows(Footprint before, Applied trial) {
        Footprint after = trial.next().footprint();
        long znodeGrowth = after.znodes() - before.znodes();
        // Results that the command acknowledges are not credited against its own result, which could otherwise grow
        // with each write.
        long resultGrowth = (keepsResult(trial) ? HeapBytes.ofRecorded(trial.result()) : 0) + Math.min(0, znodeGrowth);
        if (resultGrowth > SMALL_RESULT_BYTES && growsResultsBeyondShare(before, trial)) {
            return false;
        }
        if (after.bytes() <= bytesMax()) {
            return after.lasting() <= before.lasting() || isWithinShare(trial);
        }
        return after.lasting() <= before.lasting()
                && !createsLasting(trial)
                && (resultGrowth <= SMALL_RESULT_BYTES || mayResultsGrow(after))
                && (znodeGrowth <= 0 || (znodeGrowth <= LOCK_BYTES_MAX && mayGrow(after, after.passing(), 2)))
                && (after.sessions() <= before.sessions() || mayGrow(after, after.sessions(), 3));
    }

    private static boolean keepsResult(Applied trial) {
        Session session = trial.next().sessions().find(trial.envelope().sessionId());
        return session != null && session.window().find(trial.envelope().writeNumber()) != null;
    }

    /** Whether {@link #allows} could reject a write after which the state has at most this size. */
    boolean mayReject(MachineState state, long bytes) {
        return bytes > bytesMax() - (state.access().tenants().isEmpty() ? 0 : bytesMax() / (TENANT_TIMES_FREE_MAX + 1));
    }

    /**
     * Whether {@link #allows} could reject this write because of a share, if the state grows by at most this size up to
     * and including the write.
     */
    boolean mayExceedShare(MachineState state, long growthMax, CommandEnvelope write) {
        Footprint now = state.footprint();
        return !state.access().tenants().isEmpty()
                && now.results() + growthMax > smallestShareBytes(now.bytes() + growthMax)
                && HeapBytes.recordedMax(write.command()) > SMALL_RESULT_BYTES;
    }

    private boolean growsResultsBeyondShare(Footprint before, Applied trial) {
        Footprint after = trial.next().footprint();
        Session session = trial.next().sessions().find(trial.envelope().sessionId());
        return session != null
                && after.results() > before.results()
                && after.owned().bytesOfOwner(session) > shareBytes(trial.next(), session);
    }

    /** The share of a session's owner. It does not shrink to nothing in a full state. */
    private long shareBytes(MachineState state, Session session) {
        if (state.access().tenants().isEmpty()) {
            return Long.MAX_VALUE;
        }
        long bytes = state.footprint().bytes();
        long free = Math.min(bytesMax() - bytes, Long.MAX_VALUE / TENANT_TIMES_FREE_MAX);
        long largest = Math.max(free * TENANT_TIMES_FREE_MAX, reserveBytes());
        Tenant tenant = state.access().tenants().get(session.tenant());
        long limit = tenant == null ? 0 : tenant.limits().bytes();
        return limit == 0 ? largest : Math.min(largest, Math.max(limit, smallestShareBytes(bytes)));
    }

    private long smallestShareBytes(long stateBytes) {
        return Math.max(bytesMax() - stateBytes, reserveBytes()) / FREE_TIMES_SHARE;
    }

    /**
     * Whether each tenant that a write has changed is within its share of the state, which leaves free space for
     * smaller tenants.
     */
    private boolean isWithinShare(Applied trial) {
        MachineState next = trial.next();
        long free = bytesMax() - next.footprint().bytes();
        return Stream.concat(
                        Stream.of(trial.envelope().command().target()),
                        trial.changes().stream().map(change -> change.path().value()))
                .map(next.access()::tenantAt)
                .filter(Objects::nonNull)
                .allMatch(tenant -> HeapBytes.ofTenantMin(tenant, next.tree()) / TENANT_TIMES_FREE_MAX <= free);
    }

    /**
     * Whether the write creates a lasting znode (neither ephemeral nor a container). Above the limit, that is rejected
     * even if the write frees data, because each such znode can keep a table of children alive, which does not itself
     * count as lasting.
     */
    private static boolean createsLasting(Applied trial) {
        return trial.changes().stream()
                .filter(Change.NodeCreated.class::isInstance)
                .map(created -> trial.next().tree().find(created.path()))
                .anyMatch(znode -> znode != null && Footprint.isLasting(znode.kind()));
    }

    /**
     * The number of writes that a session may have without an acknowledgement. Even a rejected write leaves a result,
     * so very many sessions with a few each would fill the heap.
     */
    long unacknowledgedMax(MachineState state, Session session) {
        Footprint footprint = state.footprint();
        long owned = footprint.owned().bytesOfOwner(session);
        long share = shareBytes(state, session);
        boolean isFull = !mayResultsGrow(footprint);
        if (!isFull && owned <= share) {
            return Long.MAX_VALUE;
        }
        boolean isFarBeyond = (isFull && footprint.results() > bytesMax() / 2) || owned / 2 > share;
        return isFarBeyond ? 1 : UNACKNOWLEDGED_MAX_WHEN_FULL;
    }

    /**
     * Whether there is space for more of the write results that sessions remember until their clients acknowledge them.
     */
    private boolean mayResultsGrow(Footprint footprint) {
        return mayGrow(footprint, footprint.results(), 1);
    }

    private boolean mayGrow(Footprint whole, long partBytes, int reserves) {
        long reserve = reserveBytes();
        return partBytes <= reserve || whole.bytes() <= bytesMax() + reserves * reserve;
    }

    private long reserveBytes() {
        return Math.max(RESERVE_BYTES_MIN, bytesMax() / RESERVES_IN_LIMIT);
    }
}
