package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grove.codec.LogCodec;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.history.Moment;
import io.grove.history.Replay;
import io.grove.machine.MachineState;
import io.grove.testing.Memory;
import io.grove.tree.ZnodePath;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a member holds while it applies an entry, and while entries wait for their turn. */
@Timeout(60)
class ApplyMemoryTest {
    private final List<WeakReference<MachineState>> states = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> mayContinue = new CompletableFuture<>();
    private TestGroup group;
    private TestMember member;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        group = new TestGroup(directory, 1);
        member = group.start().awaitLeader();
    }

    @AfterEach
    void stop() {
        mayContinue.complete(null);
        group.close();
    }

    /** Stops the apply thread in the listener, at the second of an entry's three commands. */
    private void applyPartOfAnEntry() {
        member.stateObserver = state -> {
            states.add(new WeakReference<>(state));
            if (states.size() == 2) {
                mayContinue.join();
            }
        };
        var _ = member.node.propose(TestMember.setData(1, 3));
        await().until(() -> states.size() == 2);
    }

    @Test
    void theStatesOfAnEntrysEarlierCommandsAreReleased() {
        applyPartOfAnEntry();

        Memory.awaitCollected(states.getFirst());
    }

    @Test
    void theHistoryHasEveryCommandThatTheListenerHasSeen() throws Exception {
        applyPartOfAnEntry();
        FutureTask<Long> latestZxid = new FutureTask<>(() -> TestHistory.of(member)
                .stateAt(Moment.LATEST, Replay.Progress.NONE)
                .state()
                .zxid());

        Thread reader = Thread.ofPlatform().start(latestZxid);
        await().until(() -> latestZxid.isDone() || reader.getState() == Thread.State.WAITING);
        mayContinue.complete(null);

        assertThat(latestZxid.get()).isEqualTo(3);
    }

    @Test
    void entriesAreDecodedAheadOnlyWithinALimitAndAgainOnceTheyAreApplied() throws Exception {
        Command.Operation check = new Command.Check(ZnodePath.ROOT, Expected.ANY);
        Command multi = new Command.Multi(Collections.nCopies(10_000, check));
        byte[] tiny = LogCodec.encode(new Batch(1, List.of(CommandEnvelope.ofEnsemble(multi))));
        long first = member.division().getRaftLog().getNextIndex();

        long decoded = LongStream.range(first, first + 40)
                .filter(index -> isDecodedAhead(index, tiny))
                .count();
        for (int i = 0; i < 5; i++) {
            member.create("/" + i).get();
        }

        assertThat(decoded).isBetween(10L, 20L);
        assertThat(isDecodedAhead(first + 40, tiny)).isTrue();
    }

    private boolean isDecodedAhead(long index, byte[] batch) {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(batch)))
                .build();
        StateMachine machine = member.division().getStateMachine();
        return machine.startTransaction(entry, RaftPeerRole.FOLLOWER).getStateMachineContext() != null;
    }
}
