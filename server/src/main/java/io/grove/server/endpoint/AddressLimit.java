package io.grove.server.endpoint;

import io.grove.server.shares.FailoverReserve;
import io.grove.server.shares.Reserves;
import io.grove.server.shares.Sketch;
import java.util.function.LongSupplier;

/**
 * A limit for one client address, or one of its connections. Many clients may share it behind a proxy. When a minority
 * of the members fails, the number of clients on each remaining member less than doubles, so clients that reconnect may
 * use twice the limit.
 *
 * @param max the limit for new demand; 0 means unlimited
 */
public record AddressLimit(int max) {
    /** Whether one more, in addition to this count, would exceed the limit. */
    public boolean isReached(int count, boolean mayBeReconnect) {
        return max > 0 && count >= (mayBeReconnect ? 2 * max : max);
    }

    /** Reports the use of the busiest address, so that operators are warned before its clients gather on one member. */
    public void report(Reserves reserves, String resource, LongSupplier busiest) {
        if (max > 0) {
            reserves.add(resource, new FailoverReserve(2L * max, max, busiest, () -> Sketch.EMPTY));
        }
    }
}
