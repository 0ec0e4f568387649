package io.grove.deploy.system;

import com.google.protobuf.ByteString;
import io.grove.api.v1.Consistency;
import io.grove.api.v1.ExistsRequest;
import io.grove.api.v1.ReadOptions;
import io.grove.api.v1.TreeServiceGrpc;
import io.grove.ensemble.MemberPorts;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A read-only client of the gRPC and ZooKeeper ports. Any failed read fails the test. */
final class Bystander implements AutoCloseable {
    private static final long BETWEEN_READS_MS = 10;
    private static final int EXISTS = 3;

    private final ManagedChannel channel;
    private final RawCalls calls;
    private final TreeServiceGrpc.TreeServiceBlockingStub tree;
    private final Socket zookeeper;

    Bystander(MemberPorts member) throws IOException {
        calls = new RawCalls(member);
        channel = NettyChannelBuilder.forAddress(member.host(), member.client())
                .usePlaintext()
                .build();
        tree = TreeServiceGrpc.newBlockingStub(channel);
        zookeeper = calls.zookeeperSession();
        read(Consistency.CONSISTENCY_LINEARIZABLE);
    }

    boolean read(Consistency consistency) {
        ReadOptions options =
                ReadOptions.newBuilder().setConsistency(consistency).build();
        return tree.exists(
                        ExistsRequest.newBuilder().setPath("/").setRead(options).build())
                .hasStat();
    }

    boolean readWithZooKeeper() throws IOException {
        ByteString request = Wire.sized(Wire.jute(1, EXISTS, "/", false));
        zookeeper.getOutputStream().write(request.toByteArray());
        DataInputStream in = new DataInputStream(zookeeper.getInputStream());
        int length = in.readInt();
        in.skipNBytes(length);
        // An error response has only the 16-byte header, so a longer response is a success.
        return length > 16;
    }

    /** Reads until the work is done, and once more. Returns the longest time of a read, in milliseconds. */
    static long worstMs(Callable<Boolean> read, Future<?> work) throws Exception {
        long worstNanos = 0;
        boolean isLast = false;
        while (!isLast) {
            isLast = isDoneSoon(work);
            long start = System.nanoTime();
            if (!read.call()) {
                throw new AssertionError("the bystander did not get the root");
            }
            worstNanos = Math.max(worstNanos, System.nanoTime() - start);
        }
        return TimeUnit.NANOSECONDS.toMillis(worstNanos);
    }

    private static boolean isDoneSoon(Future<?> work) throws InterruptedException, ExecutionException {
        try {
            work.get(BETWEEN_READS_MS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException notYet) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        calls.close();
        channel.shutdownNow();
    }
}
