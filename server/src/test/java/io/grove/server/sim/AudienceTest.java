package io.grove.server.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.pipeline.OpenSessionParams;
import io.grove.server.pipeline.RequestPipeline;
import io.grove.server.pipeline.SessionStream;
import io.grove.server.session.AnswerEncoder;
import io.grove.server.watch.Watch;
import io.grove.server.watch.WatchMode;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member asks for each commit at once while it has a client of any kind. */
class AudienceTest {
    private static final OpenSessionParams SESSION = new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test");

    private final SimMember member = new SimMember(SimEnsemble.config(SimBounds.WIDE));
    private final RequestPipeline pipeline = member.core().pipeline();

    @BeforeEach
    void itsOwnSessionsDoNotCount() {
        assertThat(isAwaitedAfter(1_000)).isFalse();
    }

    @Test
    void aStreamCountsFromBeforeItsSessionIsOpenUntilItEnds() {
        SessionStream stream = pipeline.connect(Caller.ANONYMOUS, member.time(), () -> {}, AnswerEncoder.NONE);
        assertThat(isAwaitedAfter(0)).isTrue();
        stream.open(SESSION);
        assertThat(isAwaitedAfter(1_000)).isTrue();

        stream.disconnected();

        assertThat(isAwaitedAfter(0)).isFalse();
    }

    @Test
    void aWatchWithoutASessionCounts() {
        Watch watch = new Watch(1, new ZnodePath("/a"), WatchMode.PERSISTENT);

        pipeline.watch(watch, OptionalLong.empty(), Caller.ANONYMOUS, member.time(), () -> {});

        assertThat(isAwaitedAfter(5_000)).isTrue();
    }

    @Test
    void aCallCountsForASecond() {
        CompletableFuture<?> unused = pipeline.openSession(SESSION, Caller.ANONYMOUS, 1_000);

        assertThat(isAwaitedAfter(999)).isTrue();
        assertThat(isAwaitedAfter(1)).isFalse();
    }

    private boolean isAwaitedAfter(long ms) {
        member.time().advance(ms);
        return member.core().appliedListener().isAwaited();
    }
}
