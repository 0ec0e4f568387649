package io.grove.comparison;

import static io.grove.comparison.EtcdChannel.bytes;
import static io.grove.comparison.EtcdChannel.message;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grove.cli.bench.BenchResult;
import io.grove.cli.bench.ClosedLoop;
import io.grove.command.Batch;
import io.grove.command.Command;
import io.grove.command.CommandEnvelope;
import io.grove.command.Expected;
import io.grove.command.FeatureLevel;
import io.grove.ensemble.Deadline;
import io.grove.machine.Applied;
import io.grove.machine.MachineState;
import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.RatisSettings;
import io.grove.replication.AppliedListener;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.PeerRoute;
import io.grove.replication.PeerTls;
import io.grove.testing.Storages;
import io.grove.tree.ZnodePath;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The limits of this machine: fsynced writes, gRPC messages, and commands through Raft without a service around it.
 * They show how close a service comes to what is possible. All endpoints run in this process.
 */
final class MachineLimits implements Measurement {
    private static final Duration WARMUP = Duration.ofSeconds(10);
    private static final Duration MEASURED = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int BLOCK_BYTES = 4 << 10;
    private static final int BLOCKS = 4_096;
    private static final int CLIENTS = 8;
    private static final int OUTSTANDING = 32;
    private static final int ENTRIES_OUTSTANDING = 8;
    private static final int COMMANDS_PER_ENTRY = 64;

    private final Path directory;

    MachineLimits(Path directory) {
        this.directory = directory;
    }

    @Override
    public List<ComparedWorkload> workloads() {
        return List.of();
    }

    /** Measures all limits, in about 40 s. */
    @Override
    public String markdown(Ensembles ensembles) throws Exception {
        return "| operation | per second | CPU µs each |\n|---|---:|---:|\n"
                + row("sequential 4 KiB write with fsync", syncedWrites(directory), 1)
                + row("100-byte round trip on a gRPC stream, 8 × 32", echoes(), 1)
                + row("`set` on Raft alone, three members, 64 per log entry", raft(directory), COMMANDS_PER_ENTRY);
    }

    private static String row(String what, BenchResult result, int each) {
        return "| %s | %,.0f | %.1f |%n"
                .formatted(
                        what,
                        result.rate() * each,
                        result.generatorCpuMicrosPerOperation().orElse(Double.NaN) / each);
    }

    private static BenchResult measure(int underWay, Supplier<CompletableFuture<?>> operation)
            throws InterruptedException {
        return measure(Collections.nCopies(underWay, operation));
    }

    private static BenchResult measure(List<Supplier<CompletableFuture<?>>> operations) throws InterruptedException {
        ClosedLoop loop = new ClosedLoop();
        try {
            operations.forEach(loop::keep);
            return loop.measure(WARMUP, MEASURED, Map::of, progress -> {});
        } finally {
            loop.end();
        }
    }

    private static BenchResult syncedWrites(Path directory) throws Exception {
        ExecutorService writer = Executors.newSingleThreadExecutor();
        try (FileChannel file = FileChannel.open(
                directory.resolve("forced"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            // Preallocates the file, as a log does.
            file.write(ByteBuffer.allocate(BLOCKS * BLOCK_BYTES));
            file.force(true);
            file.position(0);
            return measure(1, () -> CompletableFuture.runAsync(() -> syncBlock(file), writer));
        } finally {
            writer.shutdown();
        }
    }

    private static void syncBlock(FileChannel file) {
        try {
            file.write(ByteBuffer.allocate(BLOCK_BYTES), file.position());
            file.force(false);
            file.position((file.position() + BLOCK_BYTES) % (BLOCKS * BLOCK_BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BenchResult echoes() throws Exception {
        MethodDescriptor<UnknownFieldSet, UnknownFieldSet> echo = EtcdChannel.streaming("limits.Echo/Echo");
        Server server = ServerBuilder.forPort(0)
                .directExecutor()
                .addService(ServerServiceDefinition.builder("limits.Echo")
                        .addMethod(echo, ServerCalls.asyncBidiStreamingCall(Echo::new))
                        .build())
                .build()
                .start();
        List<EtcdChannel> channels = new ArrayList<>();
        try {
            List<Supplier<CompletableFuture<?>>> operations = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                EtcdChannel channel = new EtcdChannel("127.0.0.1", server.getPort());
                channels.add(channel);
                operations.addAll(Collections.nCopies(OUTSTANDING, new EchoClient(channel, echo)));
            }
            return measure(operations);
        } finally {
            channels.forEach(EtcdChannel::close);
            server.shutdownNow();
        }
    }

    /** Sends every message back. */
    private record Echo(StreamObserver<UnknownFieldSet> responses) implements StreamObserver<UnknownFieldSet> {
        @Override
        public void onNext(UnknownFieldSet request) {
            responses.onNext(request);
        }

        @Override
        public void onError(Throwable broken) {}

        @Override
        public void onCompleted() {
            responses.onCompleted();
        }
    }

    /** One stream, whose responses arrive in request order. */
    private static final class EchoClient implements Supplier<CompletableFuture<?>> {
        private static final UnknownFieldSet MESSAGE = message()
                .addField(1, bytes(ByteString.copyFrom(ComparedWorkload.VALUE)))
                .build();

        private final Queue<CompletableFuture<Object>> waiting = new ConcurrentLinkedQueue<>();
        private final StreamObserver<UnknownFieldSet> requests;

        EchoClient(EtcdChannel channel, MethodDescriptor<UnknownFieldSet, UnknownFieldSet> echo) {
            requests = channel.stream(echo, response -> waiting.remove().complete(response), new CompletableFuture<>());
        }

        @Override
        public synchronized CompletableFuture<?> get() {
            CompletableFuture<Object> response = new CompletableFuture<>();
            waiting.add(response);
            requests.onNext(MESSAGE);
            return response;
        }
    }

    private static BenchResult raft(Path directory) throws Exception {
        List<RatisNode> nodes = new ArrayList<>();
        // The log order is the call order, so a single thread makes all proposals.
        ExecutorService proposer = Executors.newSingleThreadExecutor();
        try {
            List<Member> members = members();
            for (Member member : members) {
                RatisNode node = node(directory, member.id(), members);
                nodes.add(node);
                node.start();
            }
            RatisNode leader = Deadline.after(TIMEOUT).awaitValue("a leader", () -> leader(nodes));
            Batch batch = entry();
            return measure(
                    ENTRIES_OUTSTANDING,
                    () -> CompletableFuture.completedFuture(batch)
                            .thenComposeAsync(leader::propose, proposer)
                            .thenRunAsync(() -> {}, proposer));
        } finally {
            nodes.forEach(RatisNode::close);
            proposer.shutdown();
        }
    }

    private static List<Member> members() throws IOException {
        List<Integer> ports = Processes.freePorts(ComparedSystem.members().size());
        return Stream.iterate(0, i -> i < ports.size(), i -> i + 1)
                .map(i -> {
                    String address = "127.0.0.1:" + ports.get(i);
                    return new Member(new MemberId(ComparedSystem.members().get(i)), address, address, address);
                })
                .toList();
    }

    private static RatisNode node(Path directory, MemberId self, List<Member> members) {
        RatisSettings settings = new RatisSettings(
                "limits",
                self,
                members,
                "127.0.0.1",
                Storages.in(directory.resolve("raft-" + self)),
                RatisSettings.Timing.DEFAULT,
                PeerTls.OFF,
                PeerRoute.NONE);
        return new RatisNode(
                settings,
                new NoOpListener(),
                leadership -> {},
                new SimpleMeterRegistry(),
                failure -> {},
                FeatureLevel.KNOWN);
    }

    private static Optional<RatisNode> leader(List<RatisNode> nodes) {
        return nodes.stream().filter(node -> node.leadership().isReadyHere()).findFirst();
    }

    private static Batch entry() {
        Command set = new Command.SetData(ZnodePath.ROOT, ComparedWorkload.VALUE, Expected.ANY);
        return new Batch(1, Collections.nCopies(COMMANDS_PER_ENTRY, CommandEnvelope.ofEnsemble(set)));
    }

    /** A listener that does nothing, because no clients are waiting. */
    private static final class NoOpListener implements AppliedListener {
        @Override
        public void applied(Applied command) {}

        @Override
        public void restored(MachineState state) {}
    }
}
