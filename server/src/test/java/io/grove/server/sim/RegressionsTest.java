package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.tree.Caller;
import io.grove.tree.SessionId;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Bugs that the simulation found, each reduced to the shortest history that reproduces it. */
class RegressionsTest {
    private final SimEnsemble ensemble = new SimEnsemble(1, 100);

    /** Found as NO_EARLY_EXPIRY: the heartbeats since the last report were lost with the stream. */
    @Test
    void aHeartbeatRightBeforeTheStreamBreaksCounts() {
        ensemble.time.advance(2_000);
        SessionStream stream = ensemble.cores
                .get(0)
                .pipeline()
                .streams()
                .connect(Caller.ANONYMOUS, ensemble.time, () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of()));
        ensemble.time.advance(5_000);
        SessionId session = ((OutboundFrame.Opened) stream.outbox().poll()).sessionId();

        stream.heartbeat();
        stream.disconnected();

        ensemble.time.advance(SimEnsemble.SESSION_TIMEOUT_MS - 100);
        assertThat(ensemble.oracle.closeReason(session)).isNull();
        ensemble.time.advance(1_000);
        assertThat(ensemble.oracle.closeReason(session)).isNotNull();
    }
}
