package io.grove.server.peer;

import io.grove.codec.FormatException;
import io.grove.peer.v1.AskAboutLeaderRequest;
import io.grove.peer.v1.AskAboutLeaderResponse;
import io.grove.peer.v1.ChangeMembersRequest;
import io.grove.peer.v1.ChangeMembersResponse;
import io.grove.peer.v1.DescribeMembersRequest;
import io.grove.peer.v1.DescribeMembersResponse;
import io.grove.peer.v1.ForwardRequest;
import io.grove.peer.v1.ForwardResponse;
import io.grove.peer.v1.Hello;
import io.grove.peer.v1.PeerServiceGrpc;
import io.grove.replication.LogEnd;
import io.grove.replication.MemberId;
import io.grove.replication.MemberStreams;
import io.grove.replication.ReplicatedLog;
import io.grove.replication.Succession;
import io.grove.server.config.GroveConfig;
import io.grove.server.members.ChangeRejectedException;
import io.grove.server.members.MemberAdministration;
import io.grove.server.request.RejectionReason;
import io.grove.server.time.Workers;
import io.grove.server.write.PeerInbox;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of other members: mainly, on the leader, their command streams. */
public final class PeerGrpcService extends PeerServiceGrpc.PeerServiceImplBase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerGrpcService.class);

    private final GroveConfig.Ensemble ensemble;
    private final ForwardedFrames frames;
    private final Succession succession;
    private final MemberAdministration members;
    /** Probing the leader's port blocks for a connection attempt, so it has its own thread. */
    private final Workers leaderProbes = new Workers("grove-leader-look", 1);

    public PeerGrpcService(
            GroveConfig.Ensemble ensemble,
            PeerInbox inbox,
            ReplicatedLog log,
            Succession succession,
            MemberAdministration members) {
        this.ensemble = ensemble;
        this.frames = new ForwardedFrames(inbox, log);
        this.succession = succession;
        this.members = members;
    }

    @Override
    public void askAboutLeader(AskAboutLeaderRequest request, StreamObserver<AskAboutLeaderResponse> responses) {
        if (!isKnown(request.getHello())) {
            responses.onError(unknownMember(request.getHello()).asRuntimeException());
            return;
        }
        leaderProbes.execute(() -> {
            boolean isGone = succession.isGone(new MemberId(request.getLeader()));
            LogEnd end = succession.logEnd();
            responses.onNext(AskAboutLeaderResponse.newBuilder()
                    .setGone(isGone)
                    .setLastTerm(end.term())
                    .setLastIndex(end.index())
                    .setBehind(end.isBehind())
                    .build());
            responses.onCompleted();
        });
    }

    private boolean isKnown(Hello hello) {
        return hello.getCluster().equals(ensemble.cluster())
                && members.membership()
                        .all()
                        .anyMatch(member -> member.id().value().equals(hello.getMember()));
    }

    /** Logs the rejection of an unknown member, and returns the reason. */
    private String reject(Hello hello) {
        LOG.warn("event=peer_refused cluster={} member={}", hello.getCluster(), hello.getMember());
        return "this is member " + ensemble.self() + " of ensemble " + ensemble.cluster()
                + ", which does not know member " + hello.getMember() + " of ensemble " + hello.getCluster();
    }

    private Status unknownMember(Hello hello) {
        return Status.FAILED_PRECONDITION.withDescription(reject(hello));
    }

    @Override
    public void describeMembers(DescribeMembersRequest request, StreamObserver<DescribeMembersResponse> observer) {
        if (isOurs(request.getCluster(), observer)) {
            observer.onNext(MemberMessages.message(members.describe()));
            observer.onCompleted();
        }
    }

    @Override
    public void changeMembers(ChangeMembersRequest request, StreamObserver<ChangeMembersResponse> observer) {
        if (!isOurs(request.getCluster(), observer)) {
            return;
        }
        // With a handler set, gRPC drops a response to a disconnected member instead of throwing an exception.
        ((ServerCallStreamObserver<ChangeMembersResponse>) observer).setOnCancelHandler(() -> {});
        CompletableFuture<?> _ = MemberMessages.order(request)
                .map(members::execute)
                .orElseGet(() -> CompletableFuture.failedFuture(new ChangeRejectedException(
                        RejectionReason.UNIMPLEMENTED, "the leader does not support this change")))
                .whenComplete((membership, failure) -> {
                    observer.onNext(MemberMessages.outcome(membership, failure));
                    observer.onCompleted();
                });
    }

    private boolean isOurs(String cluster, StreamObserver<?> observer) {
        if (cluster.equals(ensemble.cluster())) {
            return true;
        }
        observer.onError(Status.FAILED_PRECONDITION
                .withDescription("this is member " + ensemble.self() + " of ensemble " + ensemble.cluster()
                        + ", not of " + cluster)
                .asRuntimeException());
        return false;
    }

    @Override
    public void close() {
        leaderProbes.close();
    }

    /** Accepts a stream on the Raft port, or throws the reason for its rejection. */
    public MemberStreams.Service serviceFor(byte[] handshake) throws IOException {
        Hello hello = Hello.parseFrom(handshake);
        if (!isKnown(hello)) {
            throw new IOException(reject(hello));
        }
        if (!hello.getReceiver().equals(ensemble.self().value())) {
            throw new IOException("this is member " + ensemble.self() + ", not " + hello.getReceiver());
        }
        return stream -> frames.serve(hello.getMember(), stream);
    }

    /** Serves a member of 0.3.0, which sends its frames here when the Raft port does not accept its stream. */
    @Override
    public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> responses) {
        Outgoing outgoing = new Outgoing(responses);
        // With a handler set, gRPC drops a response to a disconnected member instead of throwing an exception.
        ((ServerCallStreamObserver<ForwardResponse>) responses).setOnCancelHandler(outgoing::forget);
        return new Incoming(outgoing);
    }

    /** Receives the frames of one member. Called by one thread at a time. */
    private final class Incoming implements StreamObserver<ForwardRequest> {
        private final Outgoing outgoing;
        private String sender = "";

        Incoming(Outgoing outgoing) {
            this.outgoing = outgoing;
        }

        @Override
        public void onNext(ForwardRequest request) {
            if (request.hasHello()) {
                helloReceived(request.getHello());
            } else if (sender.isEmpty()) {
                outgoing.end(Status.INVALID_ARGUMENT.withDescription("the first frame has to be hello"));
            } else {
                try {
                    frames.received(sender, request, outgoing::lost, outgoing::reply);
                } catch (FormatException e) {
                    outgoing.end(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
                }
            }
        }

        private void helloReceived(Hello hello) {
            if (isKnown(hello)) {
                sender = hello.getMember();
            } else {
                outgoing.end(unknownMember(hello));
            }
        }

        @Override
        public void onError(Throwable cause) {
            outgoing.forget();
        }

        @Override
        public void onCompleted() {
            outgoing.complete();
        }
    }

    /** Sends frames to one member. Any thread may use it, while gRPC allows only one at a time. */
    private final class Outgoing {
        private final StreamObserver<ForwardResponse> responses;
        private boolean isEnded;

        Outgoing(StreamObserver<ForwardResponse> responses) {
            this.responses = responses;
        }

        synchronized void lost() {
            if (!isEnded) {
                responses.onNext(frames.loss());
            }
        }

        /** Drops the response if the member is not reading; the member retries. */
        synchronized void reply(ForwardResponse reply) {
            if (!isEnded && ((ServerCallStreamObserver<ForwardResponse>) responses).isReady()) {
                responses.onNext(reply);
            }
        }

        synchronized void end(Status status) {
            if (!isEnded) {
                isEnded = true;
                responses.onError(status.asRuntimeException());
            }
        }

        synchronized void complete() {
            if (!isEnded) {
                isEnded = true;
                responses.onCompleted();
            }
        }

        synchronized void forget() {
            isEnded = true;
        }
    }
}
