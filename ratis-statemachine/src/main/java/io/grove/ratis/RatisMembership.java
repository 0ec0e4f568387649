package io.grove.ratis;

import io.grove.ratis.directory.FileFault;
import io.grove.ratis.directory.RaftPeers;
import io.grove.ratis.inside.CaughtUpMarks;
import io.grove.ratis.transport.Followers;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipException.Reason;
import io.grove.replication.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Changes the members of a group through Ratis, and makes its leader step down. Thread-safe. */
final class RatisMembership {
    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callId = new AtomicLong();
    private final List<Member> named;
    private final Followers followers;
    private volatile @Nullable Listed listed;

    /** Caches Ratis's member list, which rarely changes and is read several times a second. */
    private record Listed(
            RaftConfiguration configuration,
            boolean isCommitted,
            Membership membership,
            Map<MemberId, Long> admissions) {}

    /**
     * @param named members whose addresses are in the settings: these take precedence over those in the log, so that an
     *     ensemble can start at new addresses. The next change writes them to the log
     */
    RatisMembership(RaftServer server, RaftServer.Division division, List<Member> named, Followers followers) {
        this.followers = followers;
        this.named = named;
        this.server = server;
        this.division = division;
    }

    Membership current() {
        return listed().membership();
    }

    @SuppressWarnings("ReferenceEquality") // Ratis replaces the object when the member list changes.
    private Listed listed() {
        RaftConfiguration configuration = division.getRaftConf();
        long committedIndex = division.getRaftLog().getLastCommittedIndex();
        boolean isCommitted = committedIndex >= configuration.getLogEntryIndex();
        Listed known = listed;
        if (known == null || known.configuration() != configuration || known.isCommitted() != isCommitted) {
            known = new Listed(
                    configuration,
                    isCommitted,
                    RaftPeers.membership(configuration, committedIndex).at(named),
                    RaftPeers.admissions(configuration));
            listed = known;
        }
        return known;
    }

    List<Progress> progress() {
        long committed = division.getRaftLog().getLastCommittedIndex();
        Map<String, Long> known = division.getCommitInfos().stream()
                .collect(Collectors.toMap(
                        commit -> commit.getServer().getId().toStringUtf8(),
                        CommitInfoProto::getCommitIndex,
                        Math::max));
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .map(follower -> {
                    String id = follower.getId().getId().toStringUtf8();
                    long lag = committed - known.getOrDefault(id, -1L);
                    long silenceMs =
                            Math.max(follower.getLastRpcElapsedTimeMs(), followers.blockedMs(RaftPeerId.valueOf(id)));
                    return new Progress(
                            new MemberId(id), Math.max(0, lag), silenceMs, followers.stalledMs(RaftPeerId.valueOf(id)));
                })
                .toList();
    }

    /**
     * The admission numbers of the members that were added at run time; initial members have none. The number
     * distinguishes a member from earlier members with the same id.
     */
    Map<MemberId, Long> admissions() {
        return listed().admissions();
    }

    /**
     * Changes the member list by compare-and-set, because Ratis's mode for additions forgets the existing non-voting
     * members. A new member gets a larger admission number than any earlier member with the same id: the log index of
     * the list that is changed.
     */
    CompletableFuture<Void> change(Membership from, Membership to) {
        Optional<String> objection = objection(from, to);
        if (objection.isPresent()) {
            return CompletableFuture.failedFuture(new MembershipException(Reason.FAILED, objection.get()));
        }
        CaughtUpMarks.set(division);
        Map<MemberId, Long> known = admissions();
        long next = Math.max(0, from.index()) + 1;
        ToLongFunction<MemberId> admission = id -> known.getOrDefault(id, from.contains(id) ? 0 : next);
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(RaftPeers.voters(from))
                .setListenersInCurrentConf(RaftPeers.listeners(from))
                .setServersInNewConf(RaftPeers.voters(to, admission))
                .setListenersInNewConf(RaftPeers.listeners(to, admission))
                .build();
        return outcome(() -> server.setConfigurationAsync(new SetConfigurationRequest(
                clientId, division.getId(), groupId(), callId.incrementAndGet(), arguments)));
    }

    /** The reason why Ratis cannot make this change safely; empty if it can. */
    private Optional<String> objection(Membership from, Membership to) {
        long changed = Stream.concat(from.voters().stream(), to.voters().stream())
                .filter(member -> from.hasVoter(member.id()) != to.hasVoter(member.id()))
                .count();
        if (changed > 1) {
            // A Ratis leader that is elected during joint consensus drops the old member list before the joint
            // configuration is committed (RB-34). That is safe only if all majorities of the old and new lists overlap.
            return Optional.of("only one voter can be added or removed at a time");
        }
        if (to.listeners().stream().anyMatch(member -> from.hasVoter(member.id()))) {
            // A leader elected during joint consensus would create two log appenders for the demoted member, and fail.
            return Optional.of("a voter cannot become a listener");
        }
        if (division.getInfo().isLeader() && !to.hasVoter(RaftPeers.id(division.getId()))) {
            // If the leader crashed while removing itself, it might have the only log that can win an election, but
            // with a member list that bars it from standing (RB-36).
            return Optional.of("the leader has to transfer leadership before it is removed");
        }
        return Optional.empty();
    }

    /** Makes this member a follower. Ratis takes a transfer request without a successor as the request for that. */
    CompletableFuture<Void> stepDown(long timeoutMs) {
        return outcome(() -> server.transferLeadershipAsync(new TransferLeadershipRequest(
                clientId, division.getId(), groupId(), callId.incrementAndGet(), null, timeoutMs)));
    }

    private RaftGroupId groupId() {
        return division.getMemberId().getGroupId();
    }

    private interface Call {
        CompletableFuture<RaftClientReply> make() throws IOException;
    }

    private static CompletableFuture<Void> outcome(Call call) {
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        try {
            CompletableFuture<?> _ = call.make().whenComplete((reply, failure) -> {
                if (failure != null) {
                    outcome.completeExceptionally(rejection(failure));
                } else if (reply.isSuccess()) {
                    outcome.complete(null);
                } else {
                    outcome.completeExceptionally(rejection(reply.getException()));
                }
            });
        } catch (IOException | RuntimeException e) {
            outcome.completeExceptionally(rejection(e));
        }
        return outcome;
    }

    private static MembershipException rejection(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        Reason reason = Reason.FAILED;
        if (cause instanceof NotLeaderException || cause instanceof LeaderNotReadyException) {
            reason = Reason.NOT_LEADER;
        } else if (cause instanceof ReconfigurationInProgressException || cause instanceof SetConfigurationException) {
            reason = Reason.BUSY;
        }
        return new MembershipException(reason, cause == null ? "no reason given" : FileFault.text(cause));
    }
}
