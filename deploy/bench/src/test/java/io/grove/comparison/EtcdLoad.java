package io.grove.comparison;

import static io.grove.comparison.EtcdChannel.bytes;
import static io.grove.comparison.EtcdChannel.message;
import static io.grove.comparison.EtcdChannel.number;
import static io.grove.comparison.EtcdChannel.unary;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A load client that uses etcd's gRPC API. Its ephemerals are keys attached to the client's lease. */
final class EtcdLoad implements LoadClient {
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> PUT = unary("etcdserverpb.KV/Put");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> RANGE = unary("etcdserverpb.KV/Range");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> DELETE =
            unary("etcdserverpb.KV/DeleteRange");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> TXN = unary("etcdserverpb.KV/Txn");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> GRANT =
            unary("etcdserverpb.Lease/LeaseGrant");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> REVOKE =
            unary("etcdserverpb.Lease/LeaseRevoke");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> KEEP_ALIVE =
            EtcdChannel.streaming("etcdserverpb.Lease/LeaseKeepAlive");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> LOCK = unary("v3lockpb.Lock/Lock");
    private static final MethodDescriptor<UnknownFieldSet, UnknownFieldSet> UNLOCK = unary("v3lockpb.Lock/Unlock");

    private static final long LEASE_SECONDS = 10;

    /** The keep-alive interval: a third of the lease, as in etcd's own client. */
    private static final long KEEP_ALIVE_MS = 3_333;

    private final EtcdChannel channel;
    private final long lease = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final CompletableFuture<UnknownFieldSet> leased;
    private final StreamObserver<UnknownFieldSet> keepAlives;
    private final EtcdWatches watches;
    private volatile boolean isOver;

    EtcdLoad(String host, int port) {
        channel = new EtcdChannel(host, port);
        leased = grant(lease);
        keepAlives = channel.stream(KEEP_ALIVE, response -> {}, leased);
        watches = new EtcdWatches(channel);
        stayAlive();
    }

    /** Sends a heartbeat soon, and then periodically. */
    private void stayAlive() {
        CompletableFuture.delayedExecutor(KEEP_ALIVE_MS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!isOver) {
                        keepAlives.onNext(ofLease().build());
                        stayAlive();
                    }
                });
    }

    private UnknownFieldSet.Builder ofLease() {
        return message().addField(1, number(lease));
    }

    private static UnknownFieldSet.Builder ofKey(String key) {
        return message().addField(1, bytes(ByteString.copyFromUtf8(key)));
    }

    private static UnknownFieldSet.Builder put(String key, byte[] value) {
        return ofKey(key).addField(2, bytes(ByteString.copyFrom(value)));
    }

    @Override
    public CompletableFuture<?> set(String key, byte[] value) {
        return channel.call(PUT, put(key, value));
    }

    @Override
    public CompletableFuture<?> get(String key) {
        return found(channel.call(RANGE, ofKey(key).addField(7, number(1))));
    }

    @Override
    public CompletableFuture<?> getLinearizable(String key) {
        return found(channel.call(RANGE, ofKey(key)));
    }

    /** Reads only the keys, from the member's local state. The range ends at the character after the slash. */
    @Override
    public CompletableFuture<?> list(String key) {
        return found(channel.call(
                RANGE,
                ofKey(key + "/")
                        .addField(2, bytes(ByteString.copyFromUtf8(key + "0")))
                        .addField(7, number(1))
                        .addField(8, number(1))));
    }

    /** Fails if the response contains no key, because such a read would be unfairly cheap. */
    private static CompletableFuture<?> found(CompletableFuture<UnknownFieldSet> response) {
        return response.thenApply(range -> {
            if (!range.hasField(2)) {
                throw new IllegalStateException("the key is not there");
            }
            return range;
        });
    }

    @Override
    public CompletableFuture<?> create(String key, byte[] value) {
        return set(key, value);
    }

    @Override
    public CompletableFuture<?> createAll(List<String> keys, Supplier<byte[]> values) {
        UnknownFieldSet.Builder transaction = message();
        for (String key : keys) {
            ByteString put = put(key, values.get()).build().toByteString();
            transaction.mergeField(
                    2, bytes(message().addField(2, bytes(put)).build().toByteString()));
        }
        return channel.call(TXN, transaction);
    }

    @Override
    public CompletableFuture<?> createEphemeral(String key, byte[] value) {
        return leased.thenCompose(granted -> channel.call(PUT, put(key, value).addField(3, number(lease))));
    }

    @Override
    public CompletableFuture<?> delete(String key) {
        return channel.call(DELETE, ofKey(key));
    }

    /** Uses the lock service that each etcd member provides. */
    @Override
    public CompletableFuture<?> lock(String key) {
        return leased.thenCompose(granted -> lock(key, lease));
    }

    @Override
    public CompletableFuture<?> lockInNewSession(String key) {
        long own = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return grant(own)
                .thenCompose(granted -> lock(key, own))
                .thenCompose(released -> channel.call(REVOKE, message().addField(1, number(own))));
    }

    private CompletableFuture<UnknownFieldSet> grant(long id) {
        return channel.call(GRANT, message().addField(1, number(LEASE_SECONDS)).addField(2, number(id)));
    }

    private CompletableFuture<UnknownFieldSet> lock(String key, long owner) {
        return channel.call(LOCK, ofKey(key).addField(2, number(owner)))
                .thenCompose(held -> channel.call(UNLOCK, message().addField(1, held.getField(2))));
    }

    @Override
    public CompletableFuture<?> watch(String key, Runnable changed) {
        return watches.add(key, changed);
    }

    @Override
    public void close() {
        isOver = true;
        try {
            channel.call(REVOKE, ofLease()).join();
        } finally {
            channel.close();
        }
    }
}
