package io.grove.client.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.client.WatchEvent;
import io.grove.client.WatchMode;
import io.grove.client.WatchOptions;
import io.grove.client.internal.request.PendingRequest.Lifetime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which events are redelivered to a watch. The client simulation verifies that a watch misses no events. */
class WatchRegistryTest {
    private final WatchRegistry registry = new WatchRegistry();
    private final List<Long> delivered = new ArrayList<>();
    private final WatchRegistry.Entry watch = registry.register(
            "/a", WatchMode.PERSISTENT, WatchOptions.all(), event -> delivered.add(event.zxid()), Lifetime.SESSION);

    @Test
    void afterAResyncNoEarlierEventIsDelivered() {
        take(WatchEvent.Type.DATA_CHANGED, 3);
        take(WatchEvent.Type.RESYNC, 10);

        take(WatchEvent.Type.DATA_CHANGED, 7);
        take(WatchEvent.Type.DATA_CHANGED, 10);
        take(WatchEvent.Type.DATA_CHANGED, 11);

        assertThat(delivered).containsExactly(3L, 10L, 11L);
    }

    private void take(WatchEvent.Type type, long zxid) {
        registry.take(new WatchEvent(type, "/a", zxid, Optional.empty()), List.of(watch.id))
                .forEach(Runnable::run);
    }
}
