package io.grove.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.server.endpoint.BufferBudget;
import io.grove.server.request.Overload;
import io.grove.server.request.Reply;
import io.grove.server.request.ServerResponse;
import io.grove.server.sim.SimTime;
import io.grove.server.watch.EventBatch;
import io.grove.server.watch.WatchEvent;
import io.grove.server.watch.WatchEventType;
import io.grove.server.watch.WatchSink;
import io.grove.tree.Caller;
import io.grove.tree.ZnodePath;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutboxBudgetTest {
    private static final int LIMIT = 1_000_000;
    private static final long FOREVER_MS = TimeUnit.HOURS.toMillis(1);

    private final SimTime time = new SimTime();
    private final OutboxBudget budget = new OutboxBudget(LIMIT, time, time);

    @Test
    void aStalledOutboxEndsBeforeALargerOneWhoseClientReads() {
        SessionOutbox stalled = blockedWith(300_000);
        time.advance(SessionOutbox.STALL_MS);
        SessionOutbox slow = blockedWith(450_000);

        SessionOutbox healthy = outboxWith(300_000);

        assertThat(stalled.isEnded()).isTrue();
        assertThat(slow.isEnded()).isFalse();
        assertThat(healthy.isEnded()).isFalse();
    }

    @Test
    void theLargestBlockedOutboxEndsFirst() {
        SessionOutbox smaller = blockedWith(300_000);
        SessionOutbox larger = blockedWith(400_000);

        SessionOutbox healthy = outboxWith(450_000);

        assertThat(larger.isEnded()).isTrue();
        assertThat(smaller.isEnded()).isFalse();
        assertThat(healthy.isEnded()).isFalse();
    }

    @Test
    void framesThatCannotWaitEndOnlyAnOutboxThatAlreadyHoldsMuch() {
        SessionOutbox flooding = outboxWith(400_000);
        outboxWith(400_000);
        outboxWith(400_000);
        SessionOutbox writer = outboxWith(100);

        flooding.offer(response(100));

        assertThat(flooding.isEnded()).isTrue();
        assertThat(writer.isEnded()).isFalse();
    }

    @Test
    void theNextLargeReadWaitsUntilTheTransportHasSentThePreviousResponse() {
        outboxWith(200_000);
        SessionOutbox outbox = outboxWith(100_000);

        outbox.poll();
        assertThat(outbox.backpressure().shouldWait(100_000)).isTrue();

        outbox.poll();
        assertThat(outbox.backpressure().shouldWait(100_000)).isFalse();
    }

    @Test
    void aLargeEventWaitsForRoomInTheSendBuffers() {
        BufferBudget network = new BufferBudget(Overload.OUTBOX, LIMIT, FOREVER_MS, time);
        BufferBudget.Holder other = network.open(rejection -> {});
        other.force(LIMIT * 3 / 4);
        budget.follow(network);
        AtomicInteger drains = new AtomicInteger();
        SessionOutbox outbox = new SessionOutbox(new OutboxLimits(100, LIMIT), budget, time, drains::incrementAndGet);
        EventBatch.deliver(1, Map.of(new Sink(outbox), event(new ZnodePath("/" + "x".repeat(50_000)), 1)));
        time.advance(1);
        assertThat(outbox.poll()).isNull();

        other.close();
        time.advance(100);

        assertThat(drains).hasValue(2);
        assertThat(outbox.poll()).isInstanceOf(OutboundFrame.Events.class);
    }

    @Test
    void sharedPathsStayChargedUntilTheLastBatchIsReleased() {
        SessionOutbox first = outbox();
        SessionOutbox second = outbox();
        ZnodePath path = new ZnodePath("/" + "x".repeat(10_000));

        EventBatch.deliver(1, Map.of(new Sink(first), event(path, 1), new Sink(second), event(path, 2)));

        assertThat(budget.bytes()).isBetween(10_000L, 11_000L);
        first.discard();
        assertThat(budget.bytes()).isBetween(10_000L, 11_000L);
        second.poll();
        second.poll();
        assertThat(budget.bytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theApplyThreadWaitsUntilABacklogIsSentOrItsClientBlocks(boolean isBlocking) throws Exception {
        SessionOutbox outbox = outboxWith(200_000);
        EventBatch.deliver(1, Map.of(new Sink(outbox), event(ZnodePath.ROOT, 1)));
        FutureTask<Void> waiting = new FutureTask<>(() -> {
            budget.backlogs().awaitDrained(FOREVER_MS);
            return null;
        });
        Thread apply = new Thread(waiting);
        apply.start();
        await().until(() -> apply.getState() == Thread.State.TIMED_WAITING);

        if (isBlocking) {
            outbox.transportFull();
            EventBatch.deliver(2, Map.of(new Sink(outbox), List.of()));
        } else {
            while (outbox.poll() != null) {
                // Drain.
            }
        }

        waiting.get(1, TimeUnit.MINUTES);
        assertThat(outbox.isEnded()).isFalse();
    }

    private record Sink(SessionOutbox outbox) implements WatchSink {
        @Override
        public Caller caller() {
            return Caller.ANONYMOUS;
        }

        @Override
        public long eventBytesMax() {
            return outbox.eventBytesMax();
        }

        @Override
        public void deliver(EventBatch batch) {
            outbox.offer(batch);
        }
    }

    private static List<WatchEvent> event(ZnodePath path, long watchId) {
        return List.of(new WatchEvent(1, WatchEventType.NODE_CREATED, path, List.of(watchId), null));
    }

    private SessionOutbox outbox() {
        return new SessionOutbox(new OutboxLimits(100, LIMIT / 2), budget, time, () -> {});
    }

    private SessionOutbox outboxWith(int bytes) {
        SessionOutbox outbox = outbox();
        outbox.offer(response(bytes));
        return outbox;
    }

    private SessionOutbox blockedWith(int bytes) {
        SessionOutbox outbox = outboxWith(bytes);
        outbox.transportFull();
        return outbox;
    }

    private static OutboundFrame response(int bytes) {
        return new OutboundFrame.ResponseFrame(
                1, ServerResponse.at(1, new Reply.Node(new byte[bytes], StatSamples.any())));
    }
}
