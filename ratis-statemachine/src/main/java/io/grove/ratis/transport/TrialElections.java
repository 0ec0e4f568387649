package io.grove.ratis.transport;

import io.grove.ratis.inside.ElectionState;
import io.grove.ratis.transport.connection.Frame;
import io.grove.ratis.transport.connection.RaftCall;
import io.grove.ratis.transport.connection.SpareLinks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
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
    private final BooleanSupplier isStopping;
    private volatile Supplier<CompletableFuture<Boolean>> diskCheck = () -> CompletableFuture.completedFuture(false);

    /** Sends a request, and waits for as long as the other member is working on it. */
    interface Calls {
        Frame ask(RaftPeerId peer, RaftCall<RequestVoteRequestProto, BoolValue> call, RequestVoteRequestProto request)
                throws IOException;
    }

    TrialElections(GuardedServer server, Calls calls, BooleanSupplier isStopping) {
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
            Frame response = calls.ask(peer, call, request);
            // A member of an earlier version can only show that it is reachable, which has to do during an upgrade.
            return response.isUnknownCode(call.code())
                    || call.response(response).getValue();
        } catch (IOException e) {
            LOG.debug("event=trial_election_unanswered peer={} reason=\"{}\"", peer, e.toString());
            return false;
        }
    }

    /** Handles the leader's request. */
    CompletableFuture<Boolean> stand(RequestVoteRequestProto request) throws IOException {
        RaftServer.Division division = server.askedAsVoter(request.getServerRequest());
        RaftConfiguration list = division.getRaftConf();
        if (!isAvailable(division) || !Candidacy.isVoter(list, division.getId())) {
            return CompletableFuture.completedFuture(false);
        }
        RaftPeerId leader = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
        TermIndex lastEntry = lastEntry(division);
        Set<RaftPeerId> supporters = ConcurrentHashMap.newKeySet();
        supporters.add(division.getId());
        CompletableFuture<Boolean> hasQuorum = new CompletableFuture<>();
        List<CompletableFuture<Void>> counted = new ArrayList<>();
        for (RaftPeerId voter : votersExcept(list, Set.of(leader, division.getId()))) {
            counted.add(ask(division, voter, RaftCall.TRIAL_VOTE, lastEntry).thenAccept(isSupported -> {
                if (isSupported
                        && supporters.add(voter)
                        && Quorum.exists(list, peer -> supporters.contains(peer.getId()))) {
                    hasQuorum.complete(true);
                }
            }));
        }
        CompletableFuture<?> unused = CompletableFuture.allOf(counted.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, failure) -> hasQuorum.complete(false));
        return hasQuorum.thenCombine(diskCheck.get(), Boolean::logicalAnd);
    }

    private static List<RaftPeerId> votersExcept(RaftConfiguration list, Set<RaftPeerId> excluded) {
        return Stream.concat(list.getCurrentPeers().stream(), list.getPreviousPeers().stream())
                .map(RaftPeer::getId)
                .filter(voter -> !excluded.contains(voter))
                .distinct()
                .toList();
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
