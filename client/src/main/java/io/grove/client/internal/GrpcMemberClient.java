package io.grove.client.internal;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.client.MemberAddress;
import io.grove.client.MemberClient;
import io.grove.client.MemberStatus;
import io.grove.client.internal.request.CallbackQueue;
import io.grove.client.internal.request.Promise;
import io.grove.client.internal.request.ResponseMapping;
import io.grove.client.internal.transport.Channels;
import io.grove.client.internal.transport.StreamEnd;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Unary calls to one member. */
final class GrpcMemberClient implements MemberClient {
    private final MemberAddress address;
    private final Duration timeout;
    private final Channels channels;
    private final CallbackQueue callbackQueue;
    private ManagedChannel channel;

    GrpcMemberClient(MemberAddress address, Duration timeout, Channels channels, Executor callbacks) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout " + timeout + " is not positive");
        }
        this.address = address;
        this.timeout = timeout;
        this.channels = channels;
        this.channel = channels.to(address);
        this.callbackQueue = new CallbackQueue(callbacks);
    }

    @Override
    public MemberAddress address() {
        return address;
    }

    @Override
    public CompletableFuture<MemberStatus> status() {
        return status(ResponseMapping::status);
    }

    <T> CompletableFuture<T> status(Function<GetStatusResponse, T> mapping) {
        return status(GetStatusRequest.getDefaultInstance(), mapping);
    }

    <T> CompletableFuture<T> status(GetStatusRequest request, Function<GetStatusResponse, T> mapping) {
        Promise<T> reply = new Promise<>(callbackQueue);
        ClusterServiceGrpc.newStub(channel())
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .getStatus(request, new StreamObserver<>() {
                    @Override
                    public void onNext(GetStatusResponse response) {
                        callbackQueue.post(reply.successCallback(() -> mapping.apply(response)));
                    }

                    @Override
                    public void onError(Throwable failure) {
                        renew();
                        end(StreamEnd.of(failure));
                    }

                    @Override
                    public void onCompleted() {
                        end(StreamEnd.ofNetwork("has sent no answer"));
                    }

                    private void end(StreamEnd end) {
                        callbackQueue.post(reply.failureCallback(end.at(address).error()));
                    }
                });
        return reply.future();
    }

    private synchronized ManagedChannel channel() {
        return channel;
    }

    /**
     * Replaces the channel: after a failure, gRPC rejects calls until it has reconnected, even if the member has
     * started in the meantime.
     */
    private synchronized void renew() {
        if (!channel.isShutdown()) {
            channel.shutdown();
            channel = channels.to(address);
        }
    }

    @Override
    public synchronized void close() {
        channel.shutdownNow();
    }
}
