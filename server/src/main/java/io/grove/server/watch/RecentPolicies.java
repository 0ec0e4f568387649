package io.grove.server.watch;

import io.grove.access.AccessTable;
import io.grove.server.collection.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * The policies that were replaced last, so that a resuming watch gets RESYNC only if it has missed a change to its own
 * permissions. Guarded by the state lock.
 */
final class RecentPolicies {
    /** The limit for the total {@linkplain AccessTable#entries size} of the policies, which take a few MiB then. */
    static final long ENTRIES_MAX = 20_000;

    /** The size of a policy's own objects, in entries. */
    private static final long OVERHEAD_ENTRIES = 10;

    /** Each policy, by the zxid of the write that replaced it. */
    private final Timeline<AccessTable> policies = new Timeline<>();

    private long entries;

    /** Records that one policy has replaced another. Only a restored state can have an older policy. */
    void replaced(AccessTable policy, AccessTable next) {
        if (next.version() < policy.version()) {
            clear();
            return;
        }
        policies.add(next.version(), policy);
        entries += entries(policy);
        while (entries > ENTRIES_MAX) {
            entries -= entries(policies.value(0));
            policies.removeFirst();
        }
    }

    private static long entries(AccessTable policy) {
        return OVERHEAD_ENTRIES + policy.entries();
    }

    /** The policy that applied after the write with this zxid; null if it is no longer kept, or was not replaced. */
    @Nullable AccessTable at(long zxid) {
        int position = policies.positionFrom(zxid + 1);
        AccessTable policy = position == policies.size() ? null : policies.value(position);
        return policy != null && policy.version() <= zxid ? policy : null;
    }

    void clear() {
        policies.clear();
        entries = 0;
    }
}
