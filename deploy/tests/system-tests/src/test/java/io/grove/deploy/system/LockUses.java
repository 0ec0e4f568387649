package io.grove.deploy.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records when locks were held, in zxid order, and verifies mutual exclusion. Thread-safe. */
final class LockUses {
    /** A holder wrote at both zxids. At most {@code permits} holders were allowed in between. */
    record Use(String path, int permits, long token, long firstZxid, long lastZxid) {}

    private final Queue<Use> uses = new ConcurrentLinkedQueue<>();

    void add(Use use) {
        uses.add(use);
    }

    /** The uses of one lock, ordered by first zxid. */
    List<Use> of(String path) {
        return uses.stream()
                .filter(use -> use.path().equals(path))
                .sorted(Comparator.comparingLong(Use::firstZxid))
                .toList();
    }

    /**
     * Asserts that the lock never had more holders than any of them allows, and that fencing tokens increase except
     * among shared holders.
     */
    void verify(String path) {
        List<Use> holders = new ArrayList<>();
        long highestToken = 0;
        long exclusiveToken = 0;
        for (Use use : of(path)) {
            holders.removeIf(holder -> holder.lastZxid() < use.firstZxid());
            holders.add(use);
            assertThat(holders).as("holders at one time").allMatch(holder -> holders.size() <= holder.permits());

            boolean isExclusive = use.permits() == 1;
            assertThat(use.token()).as("token of %s", use).isGreaterThan(isExclusive ? highestToken : exclusiveToken);
            highestToken = Math.max(highestToken, use.token());
            if (isExclusive) {
                exclusiveToken = use.token();
            }
        }
    }
}
