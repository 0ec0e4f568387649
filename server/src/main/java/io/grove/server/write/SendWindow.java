package io.grove.server.write;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the writes that an {@link InternalSession} has in flight: in total by their number, and for each tenant by the
 * size of the writes and their results. The session's writes are applied in order, and their results share one part of
 * the {@link StateLimit}. Without a limit for each tenant, one tenant's large commits would delay the commits of the
 * others, and leave no space for their results. Guarded by the state lock.
 */
final class SendWindow {
    /** A tenant may send another write while it has less than this part of the state size limit in flight. */
    private static final int STATE_PART = 64;

    private static final long TENANT_BYTES_MIN = 64 << 10;

    private final int writesMax;
    private final StateLimit stateLimit;
    private final Map<String, Long> bytesByTenant = new HashMap<>();
    private int writes;

    SendWindow(int writesMax, StateLimit stateLimit) {
        this.writesMax = writesMax;
        this.stateLimit = stateLimit;
    }

    /** Whether no tenant may send another write. */
    boolean isFull() {
        return writes >= writesMax;
    }

    /** Whether a tenant may send another write, of any size, unless the window is full. */
    boolean isOpenFor(String tenant) {
        return bytesByTenant.getOrDefault(tenant, 0L) < Math.max(TENANT_BYTES_MIN, stateLimit.bytesMax() / STATE_PART);
    }

    void sent(String tenant, long bytes) {
        writes++;
        bytesByTenant.merge(tenant, bytes, Long::sum);
    }

    void completed(String tenant, long bytes) {
        writes--;
        bytesByTenant.computeIfPresent(tenant, (name, held) -> held == bytes ? null : held - bytes);
    }

    /** No write is in flight any more. */
    void clear() {
        writes = 0;
        bytesByTenant.clear();
    }
}
