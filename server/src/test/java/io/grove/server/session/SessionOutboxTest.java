package io.grove.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.server.request.RejectionReason;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.sim.SimTime;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.tree.ZnodePath;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionOutboxTest {
    private final SimTime time = new SimTime();
    private int drains;
    private final OutboxBudget budget = new OutboxBudget(20_000, time, time);
    private final SessionOutbox outbox = new SessionOutbox(new OutboxLimits(3, 10_000), budget, time, () -> drains++);

    @Test
    void rejectsAResponseOlderThanAnEvent() {
        assertThat(outbox.offer(event(5, false))).isTrue();

        assertThat(outbox.offer(response(4))).isFalse();
        assertThat(outbox.offer(response(5))).isTrue();

        assertThat(outbox.poll()).isEqualTo(event(5, false));
        assertThat(outbox.poll()).isEqualTo(response(5));
        assertThat(outbox.poll()).isNull();
    }

    @Test
    void zxidOrderAlsoCoversFramesAlreadySent() {
        outbox.offer(event(5, false));
        outbox.poll();

        assertThat(outbox.offer(response(4))).isFalse();
    }

    @Test
    void replayedEventsMayBeOld() {
        outbox.offer(response(5));

        assertThat(outbox.offer(event(2, true))).isTrue();
        assertThat(outbox.offer(response(4))).isFalse();
    }

    @Test
    void overflowDropsQueuedFramesAndClosesTheStream() {
        outbox.offer(response(1));
        outbox.offer(response(2));
        outbox.offer(response(3));
        outbox.offer(response(4));

        assertThat(outbox.poll())
                .isInstanceOfSatisfying(
                        OutboundFrame.Ended.class,
                        ended -> assertThat(ended.rejection().reason()).isEqualTo(RejectionReason.OVERLOADED));
        assertThat(outbox.poll()).isNull();
        assertThat(outbox.isEnded()).isTrue();
        assertThat(outbox.offer(response(5))).as("swallowed").isTrue();
        assertThat(outbox.poll()).isNull();
    }

    @Test
    void bytesAreBoundedExceptForTheLargestResponse() {
        outbox.offer(large(6_000));
        outbox.offer(large(11_000));
        assertThat(outbox.isEnded()).isFalse();

        outbox.offer(large(6_000));

        assertThat(outbox.poll()).isInstanceOf(OutboundFrame.Ended.class);
        assertThat(outbox.bytes()).isZero();
    }

    @Test
    void sentOrDroppedFramesFreeTheBudget() {
        SessionOutbox other = another();
        outbox.offer(response(1));
        outbox.offer(large(5_000));
        other.offer(large(5_000));
        assertThat(budget.bytes()).isEqualTo(outbox.bytes() + other.bytes()).isGreaterThan(10_000);

        while (outbox.poll() != null) {
            // Drain.
        }
        other.discard();

        assertThat(budget.bytes()).isZero();
    }

    @Test
    void drainIsScheduledOnlyWhenTheOutboxBecomesNonEmpty() {
        outbox.offer(response(1));
        outbox.offer(response(2));
        time.advance(1);
        assertThat(drains).isEqualTo(1);

        while (outbox.poll() != null) {
            // Drain.
        }
        outbox.offer(response(3));
        time.advance(1);
        assertThat(drains).isEqualTo(2);
    }

    @Test
    void endFrameWakesAnEndpointThatWaitsForItsTransport() {
        outbox.offer(response(1));
        time.advance(1);
        assertThat(drains).isEqualTo(1);

        outbox.offer(new OutboundFrame.Ended(Reply.Rejection.of(RejectionReason.SESSION_MOVED, "moved")));
        time.advance(1);
        assertThat(drains).isEqualTo(2);
    }

    @Test
    void slowResponseKeepsItsReservedPosition() {
        SessionOutbox.Slot slot = outbox.reserve(5);
        outbox.offer(event(6, false));
        time.advance(1);
        assertThat(outbox.poll()).isNull();
        int drainsBefore = drains;

        outbox.fill(slot, response(5));
        time.advance(1);

        assertThat(drains).isEqualTo(drainsBefore + 1);
        assertThat(outbox.poll()).isEqualTo(response(5));
        assertThat(outbox.poll()).isEqualTo(event(6, false));
        assertThat(outbox.poll()).isNull();
        assertThat(outbox.bytes()).isZero();
    }

    @Test
    void heartbeatResponsesOvertakeAReservedSlot() {
        outbox.offer(response(4));
        SessionOutbox.Slot slot = outbox.reserve(5);
        outbox.offerMark(7);

        assertThat(outbox.poll()).isEqualTo(response(4));
        assertThat(outbox.poll()).as("no promise of what waits").isEqualTo(new OutboundFrame.Progress(4));
        assertThat(outbox.poll()).isNull();
        outbox.fill(slot, response(5));
        assertThat(outbox.poll()).isEqualTo(response(5));
    }

    @Test
    void responseForADiscardedStreamIsDropped() {
        SessionOutbox.Slot slot = outbox.reserve(5);
        assertThat(outbox.isWanted(slot)).isTrue();

        outbox.discard();

        assertThat(outbox.isWanted(slot)).isFalse();
        outbox.fill(slot, response(5));
        assertThat(outbox.poll()).isNull();
        assertThat(budget.bytes()).isZero();
    }

    @Test
    void aLaterPositionLeavesSpaceForTheEarlierOnes() {
        SessionOutbox.Slot first = outbox.reserve(1);
        SessionOutbox.Slot second = outbox.reserve(1);
        SessionOutbox.Slot third = outbox.reserve(1);

        assertThat(outbox.fillIfItFits(second, large(8_000))).isTrue();
        assertThat(outbox.fillIfItFits(third, large(8_000))).isFalse();
        assertThat(outbox.fillIfItFits(first, large(8_000))).isTrue();
        assertThat(outbox.isEnded()).isFalse();
    }

    private SessionOutbox another() {
        return new SessionOutbox(new OutboxLimits(3, 10_000), budget, time, () -> drains++);
    }

    private static OutboundFrame large(int bytes) {
        return new OutboundFrame.ResponseFrame(
                1, ServerResponse.at(1, new Reply.Node(new byte[bytes], StatSamples.any())));
    }

    private static OutboundFrame response(long zxid) {
        return new OutboundFrame.ResponseFrame(zxid, ServerResponse.at(zxid, new Reply.Synced()));
    }

    private static OutboundFrame event(long zxid, boolean replayed) {
        return new OutboundFrame.Events(
                zxid,
                replayed,
                List.of(new WatchEvent(zxid, WatchEventType.NODE_CREATED, ZnodePath.ROOT, List.of(1L), null)));
    }
}
