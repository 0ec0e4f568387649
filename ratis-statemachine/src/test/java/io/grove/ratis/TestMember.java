package io.grove.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.transport.SocketRpcType;
import io.grove.replication.AppliedListener;
import io.grove.replication.Leadership;
import io.grove.tree.CreateMode;
import io.grove.tree.SessionId;
import io.grove.tree.ZnodePath;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.assertj.core.util.introspection.FieldSupport;

/** A member under test: a real {@link RatisNode}, and everything that it has reported. */
public final class TestMember implements AppliedListener {
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final List<String> failures = new CopyOnWriteArrayList<>();
    final List<Leadership> leaderships = new CopyOnWriteArrayList<>();
    /** The paths of the create commands applied since the last restore, in order. */
    public final List<String> created = new CopyOnWriteArrayList<>();

    final RatisSettings settings;
    public final RatisNode node;
    public volatile MachineState state = MachineState.EMPTY;
    final AtomicInteger restores = new AtomicInteger();
    volatile RuntimeException bug;
    boolean recordsPaths = true;
    volatile Consumer<MachineState> stateObserver = state -> {};

    public TestMember(RatisSettings settings) {
        this(settings, FeatureLevel.KNOWN);
    }

    TestMember(RatisSettings settings, int knownFeatureLevel) {
        this(settings, knownFeatureLevel, new SocketRpcType());
    }

    TestMember(RatisSettings settings, int knownFeatureLevel, RpcType transport) {
        this.settings = settings;
        this.node =
                new RatisNode(settings, this, leaderships::add, meters, failures::add, knownFeatureLevel, transport);
    }

    @Override
    public void applied(Applied applied) {
        if (bug != null) {
            throw bug;
        }
        assertThat(applied.next().zxid()).isEqualTo(state.zxid() + 1);
        if (recordsPaths && applied.envelope().command() instanceof Command.Create create) {
            created.add(create.path());
        }
        state = applied.next();
        stateObserver.accept(state);
    }

    @Override
    public void restored(MachineState restored) {
        created.clear();
        state = restored;
        restores.incrementAndGet();
    }

    /** This member's Ratis server. Synchronizing on it blocks changes of its term, vote and role. */
    RaftServer.Division division() {
        return FieldSupport.EXTRACTION.fieldValue("log.division", RaftServer.Division.class, node);
    }

    /** Blocks each sync of the log until the future completes. */
    void stallDisk(CompletableFuture<Void> until) {
        ((RatisStateMachine) division().getStateMachine()).beforeFlush(until::join);
    }

    public boolean leads() {
        return node.leadership().isReadyHere();
    }

    public CompletableFuture<Void> create(String... paths) {
        return node.propose(batch(0, paths));
    }

    public static Batch batch(int dataBytes, String... paths) {
        byte[] data = "x".repeat(dataBytes).getBytes(StandardCharsets.US_ASCII);
        List<CommandEnvelope> envelopes = List.of(paths).stream()
                .map(path -> CommandEnvelope.ofEnsemble(
                        (Command) new Command.Create(path, data, CreateMode.PERSISTENT, SessionId.NONE)))
                .toList();
        return new Batch(1_000, envelopes);
    }

    /** Creates a znode of 600 KiB. Snapshots are compressed, so only random data makes one large. */
    static Batch incompressible(int number) {
        byte[] data = new byte[600 << 10];
        new Random(number).nextBytes(data);
        Command create = new Command.Create("/" + number, data, CreateMode.PERSISTENT, SessionId.NONE);
        return new Batch(1_000, List.of(CommandEnvelope.ofEnsemble(create)));
    }

    /** Returns a batch of repeated writes to the root. */
    static Batch setData(int dataBytes, int commands) {
        Command write = new Command.SetData(ZnodePath.ROOT, new byte[dataBytes], Expected.ANY);
        return new Batch(1_000, Collections.nCopies(commands, CommandEnvelope.ofEnsemble(write)));
    }
}
