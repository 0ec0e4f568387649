package io.grove.comparison;

import com.google.protobuf.Duration;
import io.grove.api.v1.CloseSessionRequest;
import io.grove.api.v1.CloseSessionResponse;
import io.grove.api.v1.HeartbeatRequest;
import io.grove.api.v1.LockRequest;
import io.grove.api.v1.LockServiceGrpc;
import io.grove.api.v1.OpenSessionRequest;
import io.grove.api.v1.OpenSessionResponse;
import io.grove.api.v1.ResponseHeader;
import io.grove.api.v1.SessionCredential;
import io.grove.api.v1.SessionServiceGrpc;
import io.grove.api.v1.UnlockRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A session that takes locks by unary calls, in the way that the manual recommends, but without failover. */
final class UnarySession {
    private final ManagedChannel channel;
    private final SessionCredential credential;
    private final Duration timeout;
    private final AtomicLong highestZxid;
    private volatile boolean isClosed;

    private UnarySession(ManagedChannel channel, OpenSessionResponse opened) {
        this.channel = channel;
        this.credential = opened.getSession();
        this.timeout = opened.getTimeout();
        this.highestZxid = new AtomicLong(opened.getHeader().getZxid());
    }

    static ManagedChannel channel(String address) {
        return ManagedChannelBuilder.forTarget(address)
                .usePlaintext()
                .directExecutor()
                .build();
    }

    /** Opens a session, which sends heartbeats until it is closed. */
    static CompletableFuture<UnarySession> open(ManagedChannel channel, int timeoutSeconds) {
        OpenSessionRequest request = OpenSessionRequest.newBuilder()
                .setTimeout(Duration.newBuilder().setSeconds(timeoutSeconds))
                .build();
        return call(channel, SessionServiceGrpc.getOpenSessionMethod(), request).thenApply(opened -> {
            UnarySession session = new UnarySession(channel, opened);
            session.scheduleHeartbeat();
            return session;
        });
    }

    private void scheduleHeartbeat() {
        long delayMs = TimeUnit.SECONDS.toMillis(timeout.getSeconds()) / 3;
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> {
                    if (!isClosed && !channel.isShutdown()) {
                        // The result is ignored: if the session expires, the lock calls fail.
                        var _ = call(
                                channel,
                                SessionServiceGrpc.getHeartbeatMethod(),
                                HeartbeatRequest.newBuilder()
                                        .setSession(credential)
                                        .build());
                        scheduleHeartbeat();
                    }
                });
    }

    /** Waits for the lock, and releases it immediately. */
    CompletableFuture<?> lockAndUnlock(String path) {
        return awaitLock(request(path, 1)).thenCompose(token -> unlock(path, token));
    }

    /** The request of a new acquisition. */
    LockRequest request(String path, int permits) {
        return LockRequest.newBuilder()
                .setSession(credential)
                .setPath(path)
                .setPermits(permits)
                .setAfterZxid(highestZxid.get())
                .build();
    }

    /** Enters the queue without waiting. Completes with the contender's token. */
    CompletableFuture<Long> enqueue(LockRequest request) {
        return call(channel, LockServiceGrpc.getLockMethod(), request)
                .thenApply(lock -> lock.hasFencingToken() ? lock.getFencingToken() : lock.getWaitingToken());
    }

    /** Completes with the fencing token. */
    CompletableFuture<Long> awaitLock(LockRequest request) {
        return call(
                        channel,
                        LockServiceGrpc.getLockMethod(),
                        request.toBuilder().setWait(timeout).build())
                .thenCompose(lock -> lock.hasFencingToken()
                        ? CompletableFuture.completedFuture(lock.getFencingToken())
                        : awaitLock(request));
    }

    CompletableFuture<?> unlock(String path, long token) {
        UnlockRequest request = UnlockRequest.newBuilder()
                .setSession(credential)
                .setPath(path)
                .setToken(token)
                .build();
        return call(channel, LockServiceGrpc.getUnlockMethod(), request)
                .thenAccept(response -> seen(response.getHeader()));
    }

    private void seen(ResponseHeader header) {
        highestZxid.accumulateAndGet(header.getZxid(), Math::max);
    }

    CompletableFuture<CloseSessionResponse> close() {
        isClosed = true;
        return call(
                channel,
                SessionServiceGrpc.getCloseSessionMethod(),
                CloseSessionRequest.newBuilder().setSession(credential).build());
    }

    private static <Q, R> CompletableFuture<R> call(Channel channel, MethodDescriptor<Q, R> method, Q request) {
        CompletableFuture<R> response = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(channel.newCall(method, CallOptions.DEFAULT), request, new StreamObserver<>() {
            @Override
            public void onNext(R message) {
                response.complete(message);
            }

            @Override
            public void onError(Throwable failure) {
                response.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        return response;
    }
}
