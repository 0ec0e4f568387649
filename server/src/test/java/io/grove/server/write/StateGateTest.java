package io.grove.server.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.Result;
import io.grove.machine.Applied;
import io.grove.machine.CoordinationMachine;
import io.grove.machine.Footprint;
import io.grove.machine.HeapBytes;
import io.grove.machine.MachineState;
import io.grove.machine.OwnedResults;
import io.grove.replication.ProposalException;
import io.grove.server.request.RejectionReason;
import io.grove.session.Session;
import io.grove.testing.States;
import io.grove.tree.Acl;
import io.grove.tree.Caller;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StateGateTest {
    private static final long LIMIT = 1 << 20;
    private static final long RESERVE = 256 << 10;
    private static final SessionId SESSION = new SessionId(1);
    private static final Command OPEN = new Command.OpenSession(1_000, new byte[32], "client", false);
    private static final String DONE = "done";
    private static final String FULL = "QUOTA_EXCEEDED";

    private MachineState state = MachineState.EMPTY;
    private final StateLimit limit = new StateLimit(LIMIT);
    private final LogEntrance gate = new LogEntrance(() -> state, limit, new BootstrapPolicy(""));
    private final ArrayDeque<Proposed> log = new ArrayDeque<>();
    private long lastNumber;

    private record Proposed(Batch batch, CompletableFuture<Void> applied) {}

    @BeforeEach
    void openSession() {
        pass(List.of(CommandEnvelope.ofEnsemble(OPEN)));
        applyAll();
    }

    @Test
    void treesWithTooManyPathBytesAreNotDeletedInOneCommand() {
        String first = tree("a".repeat(4_000), 700);
        String second = tree("b".repeat(4_000), 700);

        assertThat(write(new Command.Multi(List.of(deleteTree(first), deleteTree(second)))))
                .containsExactly("NOT_EMPTY");
        assertThat(write(deleteTree(first), deleteTree(second))).containsExactly(DONE, DONE);
        assertThat(write(deleteTree(tree("c".repeat(4_000), 1_400)))).containsExactly("NOT_EMPTY");
        assertThat(write(deleteTree(tree("d", 1_400)))).containsExactly(DONE);
    }

    /** Uses a name of 100,000 characters, which only the ZooKeeper port accepts. */
    @Test
    void aSmallLimitDoesNotLetVeryLongPathsPass() {
        String below = "/top/" + "n".repeat(100_000);
        state = States.after(state, create("/top", 0), create(below, 0));
        for (int child = 0; child < 100; child++) {
            state = States.after(state, create(below + "/" + child, 0));
        }
        Command delete = new Command.DeleteTree(new ZnodePath("/top"), Expected.ANY, 200);

        assertThat(write(delete)).containsExactly("NOT_EMPTY");
        propose(new Command.Delete(new ZnodePath(below + "/0"), Expected.ANY));
        assertThat(write(delete)).containsExactly(DONE, "NOT_EMPTY");
    }

    @Test
    void writesThatImplyManyPathsShareNoEntry() {
        ProposalQueue queue = new ProposalQueue(100, LIMIT, session -> "");
        String deep = "/" + "n".repeat(3_000) + "/n".repeat(300);
        Stream.of(deleteTree("/a"), deleteTree("/b"), lock(deep, 0), lock(deep, 0), lock("/c/d", 0), lock("/c/e", 0))
                .forEach(command -> queue.add(envelope(command), () -> {}));

        assertThat(Stream.generate(() -> queue.take(100, 3 * LIMIT).size()).limit(4))
                .containsExactly(1, 1, 1, 3);
    }

    private String tree(String name, int children) {
        write(create("/" + name, 0));
        assertThat(write(IntStream.range(0, children)
                        .mapToObj(child -> create("/" + name + "/" + child, 0))
                        .toArray(Command[]::new)))
                .containsOnly(DONE);
        return "/" + name;
    }

    private static Command.Operation deleteTree(String path) {
        return new Command.DeleteTree(new ZnodePath(path), Expected.ANY, 10_000);
    }

    @Test
    void unacknowledgedResultLimitShrinksAsStoredResultsGrow() {
        Session session = state.sessions().find(SESSION);
        assertThat(LongStream.of(RESERVE, RESERVE + 1, LIMIT / 2, LIMIT / 2 + 1)
                        .mapToObj(results -> new Footprint(LIMIT, 0, 0, 0, OwnedResults.NONE.plus(session, results)))
                        .map(footprint -> limit.unacknowledgedMax(withFootprint(footprint), session)))
                .containsExactly(Long.MAX_VALUE, 8L, 8L, 1L);
    }

    private MachineState withFootprint(Footprint footprint) {
        return new MachineState(
                state.tree(), state.sessions(), state.quotas(), state.access(), 0, 0, 0, 1, state.move(), footprint);
    }

    @Test
    void aContenderWhoseProposalHasFailedRulesOutAnotherUntilALaterEntryIsApplied() {
        pass(List.of(CommandEnvelope.ofEnsemble(OPEN)));
        applyAll();
        Command.Create contender =
                new Command.Create("/lock-", null, CreateMode.EPHEMERAL_SEQUENTIAL, new SessionId(state.zxid()));
        CommandEnvelope conditional = envelope(contender.withSeenZxid(OptionalLong.of(state.zxid())));
        pass(List.of(conditional));
        log.remove().applied().completeExceptionally(new ProposalException(ProposalException.Reason.CLOSED, "unknown"));

        pass(List.of(conditional));
        assertThat(log.getLast().batch().envelopes().get(0).command()).isInstanceOf(Command.Barrier.class);
        applyAll();

        propose(conditional.command());
        assertThat(log.getLast().batch().envelopes().get(0).command()).isInstanceOf(Command.Create.class);
    }

    @Test
    void writesInFlightCountTowardTheStateLimit() {
        propose(create("/a", 400_000), create("/b", 400_000));
        propose(create("/c", 400_000), create("/d", 100_000));

        assertThat(applyAll()).containsExactly(DONE, DONE, FULL, DONE);
    }

    @Test
    void overwritesInFlightDoNotUseCapacityNeededByOtherWrites() {
        write(create("/a", 400_000));
        propose(set("/a", 400_000), set("/a", 400_000));
        propose(set("/a", 400_000), create("/b", 400_000));

        assertThat(applyAll()).containsOnly(DONE);
    }

    @Test
    void aRejectionIsRememberedLikeAnyResult() {
        write(create("/a", 400_000), create("/b", 400_000));
        CommandEnvelope rejected = envelope(create("/c", 400_000));
        pass(List.of(rejected));
        assertThat(applyAll()).containsExactly(FULL);
        Command delete = new Command.Delete(new ZnodePath("/a"), Expected.ANY);
        pass(List.of(new CommandEnvelope(SESSION, 1, ++lastNumber, 0, Caller.ANONYMOUS, delete), rejected));

        assertThat(applyAll()).containsExactly(DONE, FULL);
        assertThat(state.tree().find(new ZnodePath("/c"))).isNull();
    }

    @Test
    void aStateFarAboveTheLimitServesLocksAndShrinks() {
        for (int i = 0; i < 20; i++) {
            pass(List.of(CommandEnvelope.ofEnsemble(create("/old" + i, 400_000))));
        }
        applyAll();

        assertThat(write(create("/new", 0), set("/old0", 400_001))).containsOnly(FULL);
        assertThat(write(create("/old0", 10))).containsExactly("NODE_EXISTS");
        assertThat(write(OPEN, lock("/old1/lock-", 10), lock("/locks/a/lock-", 10), set("/old0", 400_000)))
                .containsOnly(DONE);
        assertThat(write(set("/old0", 5), new Command.Delete(new ZnodePath("/old2"), Expected.ANY)))
                .containsOnly(DONE);
        assertThat(write(lock("/large-", 100_000))).containsExactly(FULL);
    }

    @Test
    void ephemeralsThatExhaustTheirReserveLeaveCapacityForSessions() {
        List<String> outcomes = IntStream.range(0, 3_000)
                .mapToObj(i -> write(lock("/e-", 1_000)).get(0))
                .toList();

        assertThat(outcomes).endsWith(FULL);
        assertThat(state.footprint().bytes()).isBetween(LIMIT + RESERVE, LIMIT + 2 * RESERVE + 1_024);
        assertThat(write(OPEN)).containsExactly(DONE);
    }

    @Test
    void largeResultsThatAreNeverAcknowledgedAreLimited() {
        write(create("/a", 400_000));
        Command read = new Command.Multi(List.of(new Command.ReadData(new ZnodePath("/a"))));
        for (int i = 0; i < 10; i++) {
            pass(List.of(new CommandEnvelope(SESSION, 1, ++lastNumber, 0, Caller.ANONYMOUS, read)));
        }

        assertThat(applyAll()).startsWith(DONE).endsWith(FULL);
        assertThat(state.footprint().bytes()).isLessThan(LIMIT + RESERVE);
    }

    @Test
    void aResultThatGrowsInSmallStepsIsLimited() {
        pass(List.of(CommandEnvelope.ofEnsemble(create("/old", 2_000_000))));
        applyAll();

        for (int length = 900; length < 2 * RESERVE; length += 900) {
            write(new Command.Delete(new ZnodePath("/" + "x".repeat(length)), Expected.ANY));
            assertThat(state.footprint().results()).isLessThanOrEqualTo(RESERVE + 1_024);
        }
    }

    @Test
    void dataThatIsTradedForParentsIsLimited() {
        pass(List.of(CommandEnvelope.ofEnsemble(create("/old", 2_000_000))));
        IntStream.range(0, 90).forEach(i -> pass(List.of(CommandEnvelope.ofEnsemble(create("/old" + i, 10_000)))));
        applyAll();
        long before = state.footprint().znodes();

        for (int i = 0; i < 90; i++) {
            List<Command.Operation> trade = new ArrayList<>(List.of(set("/old" + i, 0)));
            for (int depth = 1; depth <= 55; depth++) {
                trade.add(create("/old" + i + "/a".repeat(depth), 0));
            }
            write(new Command.Multi(trade));
        }

        assertThat(state.footprint().znodes()).isLessThanOrEqualTo(before);
    }

    @Test
    void theSmallestLimitOfAnyMemberCounts() {
        limit.follow(() -> 100_000);

        assertThat(write(create("/a", 200_000), create("/b", 50_000))).containsExactly(FULL, DONE);
    }

    @Test
    void noMixOfWritesInFlightTakesLastingZnodesBeyondTheLimit() {
        Random random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            propose(anyWrite(random), new Command.Multi(List.of(anyWrite(random), anyWrite(random))));
            while (log.size() > random.nextInt(8)) {
                applyNext();
                assertThat(state.footprint().lasting()).isLessThanOrEqualTo(LIMIT);
                assertThat(state.footprint().bytes()).isLessThanOrEqualTo(LIMIT + 5 * RESERVE);
            }
        }
    }

    private static Command.Operation anyWrite(Random random) {
        String path = "/" + "한".repeat(1 + 100 * random.nextInt(20));
        int bytes = random.nextInt(200_000);
        return switch (random.nextInt(5)) {
            case 0 -> new Command.Delete(new ZnodePath(path), Expected.ANY);
            case 1 -> set(path, bytes);
            case 2 -> lock("/locks" + path + "/a/b-", bytes / 100);
            default -> create(path, bytes);
        };
    }

    private static Command.Operation create(String path, int bytes) {
        return new Command.Create(path, new byte[bytes], CreateMode.PERSISTENT, SessionId.NONE);
    }

    private static Command.Operation lock(String path, int bytes) {
        return new Command.Create(
                path,
                new byte[bytes],
                CreateMode.EPHEMERAL_SEQUENTIAL,
                SESSION,
                0,
                Acl.OPEN,
                Command.IfExists.FAIL,
                Command.CreateParents.CONTAINER);
    }

    private static Command.Operation set(String path, int bytes) {
        return new Command.SetData(new ZnodePath(path), new byte[bytes], Expected.ANY);
    }

    private List<String> write(Command... commands) {
        propose(commands);
        return applyAll();
    }

    private void propose(Command... commands) {
        pass(Stream.of(commands).map(this::envelope).toList());
    }

    private CommandEnvelope envelope(Command command) {
        lastNumber++;
        return new CommandEnvelope(SESSION, 1, lastNumber, lastNumber - 1, Caller.ANONYMOUS, command);
    }

    private void pass(List<CommandEnvelope> envelopes) {
        CompletableFuture<Void> _ = gate.pass(new Batch(1, envelopes), batch -> {
            log.add(new Proposed(batch, new CompletableFuture<>()));
            return log.getLast().applied();
        });
    }

    private List<String> applyAll() {
        List<String> outcomes = new ArrayList<>();
        while (!log.isEmpty()) {
            outcomes.addAll(applyNext());
        }
        return outcomes;
    }

    private List<String> applyNext() {
        Proposed next = log.remove();
        List<String> outcomes = new ArrayList<>();
        for (CommandEnvelope envelope : next.batch().envelopes()) {
            Applied applied = CoordinationMachine.apply(state, 1, envelope);
            long growth = applied.next().footprint().bytes() - state.footprint().bytes();
            assertThat(growth).isLessThanOrEqualTo(HeapBytes.growthMax(envelope));
            state = applied.next();
            outcomes.add(
                    applied.result() instanceof Result.Failure failure
                            ? RejectionReason.of(failure.code()).name()
                            : DONE);
        }
        next.applied().complete(null);
        return outcomes;
    }
}
