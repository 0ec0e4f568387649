package io.grove.server.watch;

import io.grove.access.AccessTable;
import io.grove.server.collection.Timeline;
import java.util.List;
import java.util.stream.IntStream;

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

    /** The replaced policies that have applied since the write with this zxid; empty unless all of them are kept. */
    List<AccessTable> since(long zxid) {
        List<AccessTable> since = IntStream.range(policies.positionFrom(zxid + 1), policies.size())
                .mapToObj(policies::value)
                .toList();
        return !since.isEmpty() && since.getFirst().version() <= zxid ? since : List.of();
    }

    void clear() {
        policies.clear();
        entries = 0;
    }
}
