package io.grove.server.sim;

import static io.grove.server.sim.ConfirmationsTest.frames;
import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Command;
import io.grove.command.Expected;
import io.grove.server.pipeline.MemberCore;
import io.grove.server.pipeline.stream.SessionStream;
import io.grove.server.request.Consistency;
import io.grove.server.request.OpenSessionParams;
import io.grove.server.request.Page;
import io.grove.server.request.Query;
import io.grove.server.request.ReadOptions;
import io.grove.server.request.Reply;
import io.grove.server.request.Request;
import io.grove.server.session.OutboundFrame;
import io.grove.server.session.ResponseEncoder;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A costly read is computed on another thread, but its response is still sent in order. */
class CostlyReadOrderTest {
    private static final ZnodePath ROOT = ZnodePath.ROOT;
    private static final ReadOptions SESSION = new ReadOptions(Consistency.SESSION, 0);

    private final ArrayDeque<Runnable> reads = new ArrayDeque<>();
    private final SimMember member = new SimMember(SimEnsemble.config(SimBounds.WIDE), reads::add);
    private final MemberCore core = member.core();

    @Test
    void laterResponsesWaitForACostlyReadButHeartbeatsDoNot() {
        SessionStream stream = opened();
        stream.submit(1, 0, list(7));
        stream.submit(2, 1, new Request.Write(new Command.SetData(ROOT, null, Expected.ANY), null));
        stream.submit(3, 0, new Request.Read(new Query.Exists(ROOT), SESSION));
        member.time().advance(500);
        stream.heartbeat();
        member.time().advance(2 * SimEnsemble.TICK_MS);

        assertThat(frames(stream)).singleElement().isInstanceOf(OutboundFrame.Progress.class);

        assertThat(reads).as("it delays no other answer").hasSize(1);
        reads.removeFirst().run();
        List<Long> responded = frames(stream).stream()
                .filter(OutboundFrame.ResponseFrame.class::isInstance)
                .map(frame -> ((OutboundFrame.ResponseFrame) frame).xid())
                .toList();
        assertThat(responded).containsExactly(1L, 2L, 3L);
        assertThat(core.counts().requestsInFlight()).isZero();
    }

    @Test
    void costlyReadIsNotComputedOnTheApplyThread() {
        var future = core.pipeline()
                .unary()
                .submitUnary(
                        new Request.Read(children(), new ReadOptions(Consistency.LINEARIZABLE, 0)),
                        Caller.ANONYMOUS,
                        100_000);
        member.time().advance(500);
        assertThat(future).isNotDone();

        reads.removeFirst().run();

        assertThat(future.join().reply()).isInstanceOf(Reply.Children.class);
    }

    @Test
    void aRequestThatWaitsTooLongIsRejected() {
        var future = core.pipeline()
                .unary()
                .submitUnary(
                        new Request.Read(children(), new ReadOptions(Consistency.STALE, 0)), Caller.ANONYMOUS, 1_000);
        member.time().advance(1_001);

        assertThat(future.join().reply())
                .isInstanceOfSatisfying(
                        Reply.Rejection.class,
                        rejection -> assertThat(rejection.metadata())
                                .containsEntry(Reply.Rejection.LIMITED_BY, "read_cost"));
        assertThat(core.counts().requestsInFlight()).isZero();
    }

    private static Query.ListChildren children() {
        return new Query.ListChildren(ROOT, Query.ChildSelection.ALL, Query.Detail.NAME, Page.FIRST);
    }

    private static Request list(long watchId) {
        return new Request.Read(children(), SESSION, watchId);
    }

    private SessionStream opened() {
        SessionStream stream =
                core.pipeline().streams().connect(Caller.ANONYMOUS, member.time(), () -> {}, ResponseEncoder.NONE);
        stream.open(new OpenSessionParams(SimEnsemble.SESSION_TIMEOUT_MS, "test", Map.of()));
        member.time().advance(500);
        assertThat(frames(stream)).first().isInstanceOf(OutboundFrame.Opened.class);
        return stream;
    }
}
