package io.grove.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.machine.MachineState;
import io.grove.replication.Leadership;
import io.grove.replication.ProposalException;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.ReplicationStatus;
import io.grove.replication.TermAck;
import io.grove.server.sim.SimTime;
import io.grove.server.time.FollowUp;
import io.grove.server.time.LogClock;
import io.grove.testing.States;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProposalBatcherTest {
    private static final int COMMANDS_MAX = 5;
    private static final int QUEUE_MAX = 100;
    private static final int BYTES_MAX = 350_000;

    private final SimTime time = new SimTime();
    /** The clock that measures commit latency. Unless a test advances it, latency is zero, as on one fast machine. */
    private final SimTime latency = new SimTime();

    private final HeldLog log = new HeldLog();
    private MachineState state = MachineState.EMPTY;
    private final ProposalBatcher batcher = new ProposalBatcher(
            new LogClock(time),
            latency,
            new LogEntrance(() -> state, new StateLimit(Long.MAX_VALUE), new BootstrapPolicy("")),
            time,
            time,
            new ProposalBatcher.Limits(COMMANDS_MAX, QUEUE_MAX, BYTES_MAX));
    private int losses;

    @Test
    void singleCommandDoesNotWait() {
        batcher.lead(log);
        submit(1);
        assertThat(log.numbers()).containsExactly(List.of(1L));
    }

    @Test
    void theLogExpectsACommandThatNeverReachesIt() {
        batcher.lead(log);
        log.bug = new IllegalStateException("a bug");

        submit(1);

        assertThat(log.batches).isEmpty();
        assertThat(log.expectedWrites).isOne();
    }

    @Test
    void commandsDoNotWaitForEachOtherWhenMembersAreApart() {
        batcher.lead(log);
        submit(1);
        latency.advance(20);
        log.complete(0);

        for (int number = 2; number <= 10; number++) {
            submit(number);
            assertThat(batcher.queueSize()).isZero();
        }
        assertThat(batcher.inFlight()).isEqualTo(9);
    }

    /** Handles a message and its follow-ups without running the executor, which runs only when the time advances. */
    private void handle(Runnable message) {
        FollowUp.expect();
        try {
            message.run();
        } finally {
            FollowUp.run();
        }
    }

    private void add(long number, int dataBytes) {
        Command set = new Command.SetData(new ZnodePath("/a"), new byte[dataBytes], Expected.ANY);
        batcher.submit(List.of(new CommandEnvelope(new SessionId(7), 1, number, 0, Caller.ANONYMOUS, set)), () -> {});
    }

    @Test
    void singleCommandIsProposedByTheReceivingThreadAfterTheMessage() {
        batcher.lead(log);
        for (int n = 1; n <= 200; n++) {
            long number = n;
            handle(() -> {
                add(number, 100);
                assertThat(batcher.queueSize()).isEqualTo(1);
            });

            assertThat(log.numbers()).last().isEqualTo(List.of(number));
            log.complete(n - 1);
        }
    }

    @Test
    void aLargeCommandIsLeftToTheExecutor() {
        batcher.lead(log);

        handle(() -> add(1, 20_000));

        assertThat(log.batches).isEmpty();
        time.advance(0);
        assertThat(log.numbers()).containsExactly(List.of(1L));
    }

    @Test
    void anEntryThatHasGrownIsLeftToTheExecutor() {
        batcher.lead(log);

        handle(() -> LongStream.rangeClosed(1, 2 * COMMANDS_MAX).forEach(number -> add(number, 1)));

        assertThat(log.batches).isEmpty();
        time.advance(0);
        assertThat(log.numbers()).containsExactly(List.of(1L, 2L, 3L, 4L, 5L), List.of(6L, 7L, 8L, 9L, 10L));
    }

    @Test
    void aSingleWriterNeverWaits() {
        batcher.lead(log);
        for (int n = 1; n <= 50; n++) {
            submit(n);
            assertThat(log.batches).hasSize(n);
            log.complete(n - 1);
        }
    }

    /** In steady traffic, each command arrives while the previous one is in flight. That predicts nothing. */
    @Test
    void commandInAnIdleLogNeverWaitsWhateverCameBefore() {
        batcher.lead(log);
        int completed = 0;
        for (long n = 1; n <= 100; n += 2) {
            submit(n);
            assertThat(log.numbers()).last().isEqualTo(List.of(n));
            submit(n + 1);
            while (completed < log.batches.size()) {
                log.complete(completed++);
            }
        }
    }

    @Test
    void requeueSharesTheEntryOfTheNextCommand() {
        releaseAndRequeue();

        submit(3);

        assertThat(log.numbers()).containsExactly(List.of(1L), List.of(2L, 3L));
    }

    @Test
    void requeueIsProposedAloneIfNoCommandFollows() {
        releaseAndRequeue();

        time.advance(Requeues.WAIT_MS);

        assertThat(log.numbers()).containsExactly(List.of(1L), List.of(2L));
    }

    @Test
    void requeueNeverDelaysACommandThatIsQueued() {
        CommandEnvelope requeue = releaseLock();

        batcher.submit(List.of(write(3, 0)), () -> losses++);
        batcher.submit(List.of(requeue), () -> losses++);
        time.advance(0);

        assertThat(log.batches).hasSize(2);
    }

    @Test
    void requeueNeverDelaysACommandThatArrivesWithIt() {
        batcher.submit(List.of(releaseLock(), write(3, 0)), () -> losses++);
        time.advance(0);

        assertThat(log.batches).hasSize(2);
    }

    @Test
    void requeueNeverDelaysASessionWhosePauseEnds() {
        CommandEnvelope requeue = releaseLock();
        batcher.pause(new WritePause(new SessionId(7), 2));
        add(3, 0);
        batcher.submit(List.of(requeue), () -> losses++);
        time.advance(1);
        assertThat(log.batches).hasSize(1);

        time.advance(1);

        assertThat(log.numbers()).last().isEqualTo(List.of(2L, 3L));
    }

    private void releaseAndRequeue() {
        batcher.submit(List.of(releaseLock()), () -> losses++);
        time.advance(1);
        assertThat(batcher.queueSize()).isEqualTo(1);
    }

    /** Write 1 releases a lock with two contenders. Returns write 2, which queues for the lock again. */
    private CommandEnvelope releaseLock() {
        SessionId session = new SessionId(1);
        Command join = new Command.Create("/q/lock-", null, CreateMode.EPHEMERAL_SEQUENTIAL, session);
        Command release = new Command.Delete(new ZnodePath("/q/lock-0000000000"), Expected.ANY);
        state = States.after(
                state, new Command.OpenSession(10_000, new byte[0], "", false), States.create("/q", new byte[0]));
        state = States.write(States.write(state, session, join).next(), session, join)
                .next();
        batcher.lead(log);
        batcher.submit(List.of(new CommandEnvelope(session, 1, 1, 0, Caller.ANONYMOUS, release)), () -> losses++);
        time.advance(0);
        log.complete(0);
        return new CommandEnvelope(session, 1, 2, 0, Caller.ANONYMOUS, join);
    }

    @Test
    void batchSizeGrowsWithTheCommandsInFlight() {
        batcher.lead(log);
        for (long n = 1; n <= 20; n++) {
            submit(n);
        }
        assertThat(log.numbers())
                .containsExactly(
                        List.of(1L),
                        List.of(2L),
                        List.of(3L, 4L),
                        List.of(5L, 6L, 7L, 8L),
                        List.of(9L, 10L, 11L, 12L, 13L));
        assertThat(batcher.inFlight()).isEqualTo(5);
        assertThat(batcher.queueSize()).isEqualTo(7);

        for (int i = 0; i < 6; i++) {
            log.complete(i);
        }

        assertThat(log.numbers().subList(5, 7)).containsExactly(List.of(14L, 15L, 16L, 17L, 18L), List.of(19L, 20L));
    }

    @Test
    void theOrderIsKeptWhateverTheBatches() {
        batcher.lead(log);
        for (long n = 1; n <= 50; n++) {
            submit(n);
        }
        for (int i = 0; i < log.batches.size(); i++) {
            log.complete(i);
        }
        assertThat(log.numbers().stream().flatMap(List::stream).toList())
                .isEqualTo(LongStream.rangeClosed(1, 50).boxed().toList());
    }

    @Test
    void commandsBeyondTwoFullBatchesWaitInTheFairQueue() {
        batcher.lead(log);
        List<CommandEnvelope> many =
                LongStream.rangeClosed(1, 50).mapToObj(n -> write(n, 0)).toList();
        batcher.submit(many, () -> losses++);
        time.advance(1);
        assertThat(log.batches).hasSize(2);

        log.complete(0);

        assertThat(log.batches).hasSize(3);
        assertThat(batcher.queueSize()).isEqualTo(50 - 3 * COMMANDS_MAX);
    }

    @Test
    void sessionsAreServedRoundRobin() {
        batcher.lead(log);
        submit(1);
        submit(2);
        submit(3);
        submit(4);
        submit(5);
        submit(6);
        Command set = new Command.SetData(new ZnodePath("/a"), new byte[0], Expected.ANY);
        batcher.submit(List.of(new CommandEnvelope(new SessionId(2), 1, 1, 0, Caller.ANONYMOUS, set)), () -> losses++);

        log.complete(0);

        assertThat(log.numbers().get(3)).containsExactly(5L, 1L, 6L);
    }

    @Test
    void aBatchStaysWithinTheLimitOfTheLog() {
        batcher.lead(log);
        List<CommandEnvelope> large = new ArrayList<>();
        for (long n = 1; n <= 4; n++) {
            large.add(write(n, HeldLog.BYTES_MAX / 2));
        }
        batcher.submit(large, () -> losses++);
        time.advance(1);
        log.complete(0);
        log.complete(1);
        assertThat(log.numbers()).containsExactly(List.of(1L), List.of(2L), List.of(3L), List.of(4L));
    }

    @Test
    void theSenderOfALostBatchIsNotified() {
        batcher.lead(log);
        submit(1);
        submit(2);

        log.futures.get(0).completeExceptionally(new ProposalException(ProposalException.Reason.CLOSED, "test"));
        time.advance(1);

        assertThat(losses).isEqualTo(1);
        assertThat(batcher.inFlight()).isEqualTo(1);
    }

    @Test
    void batchThatTheLogRejectsDoesNotBlockLaterBatches() {
        batcher.lead(log);
        log.bug = new IllegalArgumentException("too large");
        submit(1);
        assertThat(losses).isEqualTo(1);
        assertThat(batcher.inFlight()).isZero();

        log.bug = null;
        submit(2);
        assertThat(log.numbers()).containsExactly(List.of(2L));
    }

    @Test
    void nonLeaderAcceptsNoCommands() {
        assertThat(batcher.submit(List.of(write(1, 0)), () -> losses++)).isFalse();
        assertThat(losses).isZero();
    }

    @Test
    void steppingDownDropsQueuedCommands() {
        batcher.lead(log);
        for (long n = 1; n <= 12; n++) {
            submit(n);
        }

        batcher.stepDown();

        assertThat(losses).isEqualTo(4);
        assertThat(batcher.queueSize()).isZero();
    }

    @Test
    void theQueueIsBounded() {
        batcher.lead(log);
        List<CommandEnvelope> many =
                LongStream.rangeClosed(1, QUEUE_MAX).mapToObj(n -> write(n, 0)).toList();
        assertThat(batcher.submit(many, () -> losses++)).isTrue();
        assertThat(batcher.submit(many, () -> losses++)).isFalse();
    }

    @Test
    void largeCommandsAreLimitedBySizeWhileSmallCommandsPass() {
        batcher.lead(log);
        for (int number = 1; number <= 5; number++) {
            assertThat(batcher.submit(List.of(write(number, 300_000)), () -> {}))
                    .isTrue();
            time.advance(10);
        }
        assertThat(batcher.inFlight()).isEqualTo(1);

        batcher.submitEach(
                List.of(write(6, 300_000), CommandEnvelope.ofEnsemble(new Command.Barrier())), () -> losses++);

        assertThat(batcher.queueSize()).isEqualTo(5);
        assertThat(losses).isEqualTo(1);
    }

    @Test
    void resentLargeWritesReplaceTheirQueuedCopies() {
        batcher.lead(log);
        batcher.submit(List.of(write(1, 300_000), write(2, 300_000), write(3, 300_000)), () -> {});
        time.advance(10);

        batcher.submit(List.of(write(2, 300_000), write(3, 300_000)), () -> {});

        assertThat(batcher.queueSize()).isEqualTo(2);
        log.complete(0);
        log.complete(1);
        assertThat(log.numbers()).containsExactly(List.of(1L), List.of(2L), List.of(3L));
    }

    private void submit(long number) {
        assertThat(batcher.submit(List.of(write(number, 0)), () -> losses++)).isTrue();
        time.advance(1);
    }

    private static CommandEnvelope write(long number, int dataBytes) {
        Command set = new Command.SetData(new ZnodePath("/a"), new byte[dataBytes], Expected.ANY);
        return new CommandEnvelope(new SessionId(1), 1, number, 0, Caller.ANONYMOUS, set);
    }

    /** A log that holds proposals back until the test releases them. */
    private final class HeldLog implements ReplicatedLog {
        static final int BYTES_MAX = 1_000;

        final List<Batch> batches = new ArrayList<>();
        final List<CompletableFuture<Void>> futures = new ArrayList<>();
        RuntimeException bug;
        int expectedWrites;

        List<List<Long>> numbers() {
            return batches.stream()
                    .map(batch -> batch.envelopes().stream()
                            .map(CommandEnvelope::writeNumber)
                            .toList())
                    .toList();
        }

        void complete(int batch) {
            futures.get(batch).complete(null);
            time.advance(1);
        }

        @Override
        public void expectWrite() {
            expectedWrites++;
        }

        @Override
        public CompletableFuture<Void> propose(Batch batch) {
            if (bug != null) {
                throw bug;
            }
            batches.add(batch);
            CompletableFuture<Void> future = new CompletableFuture<>();
            futures.add(future);
            return future;
        }

        @Override
        public Leadership leadership() {
            return Leadership.UNKNOWN;
        }

        @Override
        public void confirmLeadership(long term, @Nullable TermAck witness, long spacingMs, Runnable confirmed) {}

        @Override
        public void findReadPoint(long term, @Nullable TermAck witness, LongConsumer found) {}

        @Override
        public ReplicationStatus status() {
            return new ReplicationStatus(ReplicationStatus.Role.LEADER, 1, 0, 0, 0, 0);
        }

        @Override
        public int batchBytesMax() {
            return BYTES_MAX;
        }

        @Override
        public void close() {}
    }
}
