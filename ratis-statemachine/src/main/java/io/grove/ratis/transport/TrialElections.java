package io.grove.ratis.transport;

import io.grove.ratis.inside.ElectionState;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.ratis.transport.connection.SpareLinks;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.BoolValue;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a follower could win an election and commit, without the leader and without changing any term. The
 * leader asks the follower, which asks the other voters. A voter supports it if its own log is no longer than the
 * follower's, and after it has synced a write to its disk. Thread-safe.
 */
public final class TrialElections {
    private static final Logger LOG = LoggerFactory.getLogger(TrialElections.class);

    private final GuardedServer server;
    private final Calls calls;
    private final long retryMs;
    private final BooleanSupplier isStopping;
    private volatile Supplier<CompletableFuture<Boolean>> diskCheck = () -> CompletableFuture.completedFuture(false);

    /** Sends a request, and waits for as long as the other member is working on it. */
    interface Calls {
        Frame ask(RaftPeerId peer, RaftCall<RequestVoteRequestProto, BoolValue> call, RequestVoteRequestProto request)
                throws IOException;
    }

    TrialElections(GuardedServer server, Calls calls, BooleanSupplier isStopping, long electionTimeoutMs) {
        this.retryMs = electionTimeoutMs / 2;
        this.server = server;
        this.calls = calls;
        this.isStopping = isStopping;
    }

    /** The instance of this member's transport. */
    public static TrialElections of(RaftServer.Division division) {
        return ((SocketTransport) division.getRaftServer().getServerRpc()).trials();
    }

    /** Sets the check that writes to this member's disk, and completes with whether the write was synced. */
    public void checkDiskWith(Supplier<CompletableFuture<Boolean>> check) {
        diskCheck = check;
    }

    /** On the leader: whether this follower could replace it. The result takes as long as the voters' disks do. */
    public CompletableFuture<Boolean> couldSucceed(RaftServer.Division division, RaftPeerId follower) {
        return ask(division, follower, RaftCall.TRIAL_ELECTION, TermIndex.INITIAL_VALUE);
    }

    private CompletableFuture<Boolean> ask(
            RaftServer.Division division,
            RaftPeerId peer,
            RaftCall<RequestVoteRequestProto, BoolValue> call,
            TermIndex lastEntry) {
        RaftRpcRequestProto head = RaftRpcRequestProto.newBuilder()
                .setRequestorId(division.getId().toByteString())
                .setReplyId(peer.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        division.getMemberId().getGroupId()))
                .build();
        RequestVoteRequestProto request = RequestVoteRequestProto.newBuilder()
                .setServerRequest(Incarnations.addressed(division, head))
                .setCandidateLastEntry(lastEntry.toProto())
                .build();
        return CompletableFuture.supplyAsync(() -> isSupported(peer, call, request), SpareLinks::onNewThread);
    }

    private boolean isSupported(
            RaftPeerId peer, RaftCall<RequestVoteRequestProto, BoolValue> call, RequestVoteRequestProto request) {
        try {
            return call.response(calls.ask(peer, call, request)).getValue();
        } catch (IOException e) {
            LOG.debug("event=trial_election_unanswered peer={} reason=\"{}\"", peer, e.toString());
            return false;
        }
    }

    /** Handles the leader's request. */
    CompletableFuture<Boolean> stand(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = server.askedAsVoter(request.getServerRequest());
        RaftConfiguration list = division.getRaftConf();
        if (!isAvailable(division) || !Candidacy.isVoter(list, division.getId()) || isApplying(division)) {
            return CompletableFuture.completedFuture(false);
        }
        RaftPeerId leader = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        Set<RaftPeerId> others = new HashSet<>(Quorum.voters(list));
        others.removeAll(List.of(leader, division.getId()));
        return new Trial(division, list, others).start().thenCombine(diskCheck.get(), Boolean::logicalAnd);
    }

    /** A member that is still applying committed entries cannot lead yet. The leader may be busy with the same ones. */
    private static boolean isApplying(RaftServer.Division division) {
        return division.getStateMachine().getLastAppliedTermIndex().getIndex()
                < division.getRaftLog().getLastCommittedIndex();
    }

    /**
     * The follower's count. It ends with a quorum, or when each voter has answered once. A voter with a stalled disk
     * never answers, so the others are asked again until they support the follower.
     */
    private final class Trial {
        private final RaftServer.Division division;
        private final RaftConfiguration list;
        private final Set<RaftPeerId> others;
        private final Set<RaftPeerId> answered = new HashSet<>();
        private final Set<RaftPeerId> supporters = new HashSet<>();
        private final CompletableFuture<Boolean> hasQuorum = new CompletableFuture<>();

        Trial(RaftServer.Division division, RaftConfiguration list, Set<RaftPeerId> others) {
            this.division = division;
            this.list = list;
            this.others = others;
            supporters.add(division.getId());
        }

        CompletableFuture<Boolean> start() {
            others.forEach(this::askVoter);
            return others.isEmpty() ? CompletableFuture.completedFuture(false) : hasQuorum;
        }

        private void askVoter(RaftPeerId voter) {
            if (!hasQuorum.isDone()) {
                CompletableFuture<?> _ = ask(division, voter, RaftCall.TRIAL_VOTE, lastEntry(division))
                        .whenComplete((isSupported, failure) -> count(voter, failure == null && isSupported));
            }
        }

        private synchronized void count(RaftPeerId voter, boolean isSupported) {
            answered.add(voter);
            if (isSupported) {
                supporters.add(voter);
            }
            if (Quorum.exists(list, peer -> supporters.contains(peer.getId()))) {
                hasQuorum.complete(true);
            } else if (answered.containsAll(others)) {
                hasQuorum.complete(false);
            } else if (!isSupported) {
                CompletableFuture.delayedExecutor(retryMs, TimeUnit.MILLISECONDS, SpareLinks::onNewThread)
                        .execute(() -> askVoter(voter));
            }
        }
    }

    /** Handles the follower's request. */
    CompletableFuture<Boolean> vote(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = server.askedAsVoter(request.getServerRequest());
        boolean isUpToDate = TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(lastEntry(division)) >= 0;
        return isUpToDate && isAvailable(division) ? diskCheck.get() : CompletableFuture.completedFuture(false);
    }

    private boolean isAvailable(RaftServer.Division division) {
        return !isStopping.getAsBoolean() && Votes.canVote(division);
    }

    private static TermIndex lastEntry(RaftServer.Division division) {
        return Objects.requireNonNullElse(new ElectionState(division).lastEntry(), TermIndex.INITIAL_VALUE);
    }
}
