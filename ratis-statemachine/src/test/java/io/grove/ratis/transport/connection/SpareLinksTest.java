package io.grove.ratis.transport.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

class SpareLinksTest {
    private static final RaftPeerId PEER = RaftPeerId.valueOf("m2");

    private final SpareLinks spares = new SpareLinks(1_000);

    /** Behind a long queue, the attempt of an earlier silence would otherwise end a connection that works. */
    @Test
    void aFreshAttemptDoesNotEndWithAnEarlierOne() {
        CompletableFuture<Void> timeout = new CompletableFuture<>();
        var _ = spares.prepareAfresh(PEER, () -> {
            timeout.join();
            throw new IOException("earlier");
        });

        CompletableFuture<Void> fresh = spares.prepareAfresh(PEER, () -> {
            throw new IOException("fresh");
        });
        timeout.complete(null);

        assertThatThrownBy(() -> fresh.get(1, TimeUnit.MINUTES)).hasRootCauseMessage("fresh");
    }
}
