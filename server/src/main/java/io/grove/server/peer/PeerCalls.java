package io.grove.server.peer;

import io.grove.api.v1.ClusterServiceGrpc;
import io.grove.api.v1.GetStatusRequest;
import io.grove.api.v1.GetStatusResponse;
import io.grove.api.v1.ListAuditRecordsRequest;
import io.grove.api.v1.ListAuditRecordsResponse;
import io.grove.peer.v1.ChangeMembersRequest;
import io.grove.peer.v1.ChangeMembersResponse;
import io.grove.peer.v1.ConnectionServiceGrpc;
import io.grove.peer.v1.DescribeConnectionsRequest;
import io.grove.peer.v1.DescribeConnectionsResponse;
import io.grove.peer.v1.DescribeMembersRequest;
import io.grove.peer.v1.DescribeMembersResponse;
import io.grove.peer.v1.GetSecretHashRequest;
import io.grove.peer.v1.GetSecretHashResponse;
import io.grove.peer.v1.OperatorServiceGrpc;
import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.replication.TlsFailure;
import io.grove.server.members.ChangeOrder;
import io.grove.server.members.ChangeRejectedException;
import io.grove.server.members.Description;
import io.grove.server.members.MemberCalls;
import io.grove.server.request.RejectionReason;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls to members, and to addresses whose owner is not known yet. A connection stays open only while it is used,
 * because any client may cause calls. Thread-safe.
 */
public final class PeerCalls implements MemberCalls, AutoCloseable {
    private static final int CHANNELS_MAX = 32;
    private static final long IDLE_SECONDS = 10;
    /** Detects a dead connection during a long member change. gRPC allows no shorter interval. */
    private static final long PING_SECONDS = 10;

    private static final long DESCRIBE_MS = 3_000;
    private static final long SEARCH_MS = 5_000;
    /** Time allowed beyond the catch-up timeout: for the log write, an election and a leadership transfer. */
    private static final long CHANGE_EXTRA_MS = 30_000;

    private final String cluster;
    private final PeerDialer dialer;
    private final Map<String, ManagedChannel> channels = new HashMap<>();

    public PeerCalls(String cluster, PeerDialer dialer) {
        this.cluster = cluster;
        this.dialer = dialer;
    }

    @Override
    public CompletableFuture<Description> describe(String peerAddress) {
        DescribeMembersRequest request =
                DescribeMembersRequest.newBuilder().setCluster(cluster).build();
        return this.<DescribeMembersResponse>call(
                        peerAddress, DESCRIBE_MS, (stub, observer) -> stub.describeMembers(request, observer))
                .thenCompose(orRejected(PeerCalls::description));
    }

    private static Description description(DescribeMembersResponse response) throws ChangeRejectedException {
        try {
            return MemberMessages.description(response);
        } catch (IllegalArgumentException e) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY, "the response did not come from a member: " + e.getMessage());
        }
    }

    @Override
    public CompletableFuture<Membership> change(String peerAddress, ChangeOrder order) {
        ChangeMembersRequest request = MemberMessages.message(cluster, order);
        return this.<ChangeMembersResponse>call(
                        peerAddress,
                        order.timeoutMs() + CHANGE_EXTRA_MS,
                        (stub, observer) -> stub.changeMembers(request, observer))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(outcomeUnknown(failure)))
                .thenCompose(orRejected(PeerCalls::membership));
    }

    private static Membership membership(ChangeMembersResponse response) throws ChangeRejectedException {
        if (response.hasMembership()) {
            return MemberMessages.membership(response.getMembership());
        }
        throw MemberMessages.rejection(response.getRefused());
    }

    /** The rejection for a membership change without a response, which the leader may or may not have made. */
    private static ChangeRejectedException outcomeUnknown(Throwable failure) {
        return new ChangeRejectedException(
                RejectionReason.OUTCOME_UNKNOWN, "the leader has not answered: " + failure.getMessage());
    }

    private interface Translation<A, T> {
        T translate(A response) throws ChangeRejectedException;
    }

    private static <A, T> Function<A, CompletableFuture<T>> orRejected(Translation<A, T> translation) {
        return response -> {
            try {
                return CompletableFuture.completedFuture(translation.translate(response));
            } catch (ChangeRejectedException rejected) {
                return CompletableFuture.failedFuture(rejected);
            }
        };
    }

    /** Asks a member for its status, as clients do. */
    public CompletableFuture<GetStatusResponse> status(String peerAddress) {
        return call(
                peerAddress,
                DESCRIBE_MS,
                ClusterServiceGrpc::newStub,
                (stub, observer) -> stub.getStatus(GetStatusRequest.getDefaultInstance(), observer));
    }

    /** Asks a member for its audit records. */
    public CompletableFuture<ListAuditRecordsResponse> auditRecords(
            String peerAddress, ListAuditRecordsRequest request) {
        return call(
                peerAddress,
                SEARCH_MS,
                ClusterServiceGrpc::newStub,
                (stub, observer) -> stub.listAuditRecords(request, observer));
    }

    /** Asks a member for the connections of sessions. */
    public CompletableFuture<DescribeConnectionsResponse> connections(
            String peerAddress, DescribeConnectionsRequest request) {
        return call(
                peerAddress,
                DESCRIBE_MS,
                ConnectionServiceGrpc::newStub,
                (stub, observer) -> stub.describeConnections(request, observer));
    }

    /** Asks a member for the hash of its operator secret; the hash is empty if another member answers. */
    public CompletableFuture<String> operatorHash(Member member) {
        CompletableFuture<GetSecretHashResponse> response = call(
                member.peerAddress(),
                DESCRIBE_MS,
                OperatorServiceGrpc::newStub,
                (stub, observer) -> stub.getSecretHash(GetSecretHashRequest.getDefaultInstance(), observer));
        return response.thenApply(own -> own.getMember().equals(member.id().value()) ? own.getHash() : "");
    }

    private <A> CompletableFuture<A> call(
            String peerAddress, long timeoutMs, BiConsumer<PeerServiceGrpc.PeerServiceStub, StreamObserver<A>> call) {
        return call(peerAddress, timeoutMs, PeerServiceGrpc::newStub, call);
    }

    private <S extends AbstractStub<S>, A> CompletableFuture<A> call(
            String peerAddress, long timeoutMs, Function<Channel, S> stub, BiConsumer<S, StreamObserver<A>> call) {
        CompletableFuture<A> outcome = new CompletableFuture<>();
        ManagedChannel channel;
        try {
            channel = channel(peerAddress);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new ChangeRejectedException(
                    RejectionReason.BAD_ARGUMENTS, "'" + peerAddress + "' is not host:port"));
        }
        call.accept(stub.apply(channel).withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS), new StreamObserver<>() {
            @Override
            public void onNext(A response) {
                outcome.complete(response);
            }

            @Override
            public void onError(Throwable failure) {
                if (Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE) {
                    drop(peerAddress, channel);
                }
                outcome.completeExceptionally(rejection(peerAddress, failure));
            }

            @Override
            public void onCompleted() {
                outcome.completeExceptionally(rejection(peerAddress, new IllegalStateException("no answer")));
            }
        });
        return outcome;
    }

    private synchronized ManagedChannel channel(String peerAddress) {
        if (channels.size() >= CHANNELS_MAX && !channels.containsKey(peerAddress)) {
            // The cache is full, so close all its channels: there are few members, so most lead to other addresses.
            // Calls in progress complete.
            List<ManagedChannel> unused = List.copyOf(channels.values());
            channels.clear();
            unused.forEach(ManagedChannel::shutdown);
        }
        return channels.computeIfAbsent(
                peerAddress,
                address -> dialer.open(
                        address,
                        options -> options.directExecutor()
                                .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS)
                                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                                .keepAliveTimeout(DESCRIBE_MS, TimeUnit.MILLISECONDS)));
    }

    /**
     * Discards a failed channel. gRPC rejects calls on it until it reconnects, even if the member has started
     * meanwhile.
     */
    private synchronized void drop(String peerAddress, ManagedChannel failed) {
        failed.shutdown();
        channels.remove(peerAddress, failed);
    }

    @Override
    public synchronized void close() {
        // Iterate over a copy, because calls in progress fail immediately and remove their channels from the map.
        List<ManagedChannel> open = List.copyOf(channels.values());
        channels.clear();
        open.forEach(ManagedChannel::shutdownNow);
    }

    private static ChangeRejectedException rejection(String peerAddress, Throwable failure) {
        Status status = Status.fromThrowable(failure);
        if (status.getCode() == Status.Code.FAILED_PRECONDITION) {
            return new ChangeRejectedException(
                    RejectionReason.BAD_ARGUMENTS, "rejected at " + peerAddress + ": " + status.getDescription());
        }
        String tls = tlsProblem(status);
        return tls == null
                ? new ChangeRejectedException(
                        RejectionReason.MEMBER_NOT_READY,
                        "no member answers at peer address " + peerAddress + " (" + networkProblem(status) + ")",
                        ChangeRejectedException.CallProblem.NO_ANSWER)
                : new ChangeRejectedException(
                        RejectionReason.MEMBER_NOT_READY,
                        "TLS failed with peer address " + peerAddress + ": " + tls,
                        ChangeRejectedException.CallProblem.TLS);
    }

    private static @Nullable String tlsProblem(Status status) {
        Throwable cause = status.getCause();
        // Netty attaches the handshake's failure to a closed connection as a suppressed exception.
        if (cause != null
                && (TlsFailure.isTlsError(cause)
                        || Stream.of(cause.getSuppressed()).anyMatch(TlsFailure::isTlsError))) {
            return TlsFailure.reason(cause);
        }
        return status.getCode() == Status.Code.PERMISSION_DENIED
                ? "it requires TLS, so set peer.tls.mode=required on both members"
                : null;
    }

    private static String networkProblem(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "timed out";
        }
        Throwable root = status.getCause();
        while (root != null && root.getCause() != null) {
            root = root.getCause();
        }
        return root == null || root.getMessage() == null ? status.getCode().toString() : root.getMessage();
    }

    /** Why a call to a member of the ensemble has failed. */
    public static String reason(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ChangeRejectedException rejected
                ? rejected.rejection().message()
                : String.valueOf(cause);
    }
}
