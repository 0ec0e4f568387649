package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.tree.Caller;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client that connects before the only member becomes leader has no other member to try. */
class SingleMemberStartTest {
    private final SimMember member = new SimMember(SimEnsemble.config(SimBounds.WIDE));

    @Test
    void aClientWaitsUntilTheOnlyMemberLeads() {
        member.stepDown();
        member.time().advance(1);
        SessionStream stream = member.core()
                .pipeline()
                .streams()
                .connect(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);

        stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "early", Map.of()));
        assertThat(stream.outbox().poll()).isNull();

        member.lead();
        member.time().advance(1_000);
        assertThat(stream.outbox().poll()).isInstanceOf(OutboundFrame.Opened.class);
    }
}
