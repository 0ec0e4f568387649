package io.grove.server.peer;

import io.grove.peer.v1.AddPeer;
import io.grove.peer.v1.ChangeMembersRequest;
import io.grove.peer.v1.ChangeMembersResponse;
import io.grove.peer.v1.DescribeMembersResponse;
import io.grove.peer.v1.Peer;
import io.grove.peer.v1.PeerProgress;
import io.grove.peer.v1.RefusedChange;
import io.grove.peer.v1.ReplacePeer;
import io.grove.replication.IdentityHandshake;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.Progress;
import io.grove.server.members.ChangeOrder;
import io.grove.server.members.ChangeRejectedException;
import io.grove.server.members.Description;
import io.grove.server.members.MemberChange;
import io.grove.server.request.RejectionReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts members and membership changes to and from peer messages. */
final class MemberMessages {
    private MemberMessages() {}

    static DescribeMembersResponse message(Description description) {
        DescribeMembersResponse.Builder message = DescribeMembersResponse.newBuilder()
                .setSelf(message(description.self()))
                .setGroup(description.groupId().toString())
                .setGreeting(new IdentityHandshake(description.identity(), Optional.empty()).encode())
                .setAdmitted(description.isAdmitted())
                .setKnownFeatureLevel(description.knownFeatureLevel())
                .setMissesNoVote(description.missesNoVote())
                .setLeader(description.leader().map(MemberId::value).orElse(""))
                .setMembership(message(description.membership(), description.admissions()));
        for (Progress progress : description.progress()) {
            message.addProgress(PeerProgress.newBuilder()
                    .setId(progress.member().value())
                    .setLag(progress.lag())
                    .setSilenceMs(progress.silenceMs()));
        }
        description.directories().forEach((id, directory) -> message.putFolders(id.value(), directory));
        description.committed().forEach((id, index) -> message.putCommitted(id.value(), index));
        return message.build();
    }

    /** Throws {@link IllegalArgumentException} for a message that no member would send. */
    static Description description(DescribeMembersResponse message) {
        return new Description(
                IdentityHandshake.parse(message.getGreeting()).sender(),
                message.getAdmitted(),
                message.getLeader().isEmpty() ? Optional.empty() : Optional.of(new MemberId(message.getLeader())),
                membership(message.getMembership()),
                message.getProgressList().stream()
                        .map(progress -> new Progress(
                                new MemberId(progress.getId()), progress.getLag(), progress.getSilenceMs()))
                        .toList(),
                admissions(message.getMembership()),
                numbers(message.getFoldersMap()),
                numbers(message.getCommittedMap()),
                message.getKnownFeatureLevel(),
                message.getMissesNoVote());
    }

    private static Map<MemberId, Long> numbers(Map<String, Long> message) {
        return message.entrySet().stream()
                .collect(Collectors.toMap(number -> new MemberId(number.getKey()), Map.Entry::getValue));
    }

    private static Map<MemberId, Long> admissions(io.grove.peer.v1.Membership message) {
        return Stream.concat(message.getVotersList().stream(), message.getListenersList().stream())
                .filter(peer -> peer.getAdmission() > 0)
                .collect(Collectors.toMap(peer -> new MemberId(peer.getId()), Peer::getAdmission));
    }

    private static io.grove.peer.v1.Membership message(Membership membership, Map<MemberId, Long> admissions) {
        return io.grove.peer.v1.Membership.newBuilder()
                .setIndex(membership.index())
                .setSettled(membership.isSettled())
                .addAllVoters(messages(membership.voters(), admissions))
                .addAllListeners(messages(membership.listeners(), admissions))
                .build();
    }

    private static List<Peer> messages(List<Member> members, Map<MemberId, Long> admissions) {
        return members.stream()
                .map(member -> message(member).toBuilder()
                        .setAdmission(admissions.getOrDefault(member.id(), 0L))
                        .build())
                .toList();
    }

    private static Peer message(Member member) {
        return Peer.newBuilder()
                .setId(member.id().value())
                .setRaftAddress(member.raftAddress())
                .setPeerAddress(member.peerAddress())
                .setClientAddress(member.clientAddress())
                .build();
    }

    static Membership membership(io.grove.peer.v1.Membership message) {
        return new Membership(
                message.getIndex(),
                message.getSettled(),
                message.getVotersList().stream().map(MemberMessages::member).toList(),
                message.getListenersList().stream().map(MemberMessages::member).toList());
    }

    private static Member member(Peer peer) {
        return new Member(
                new MemberId(peer.getId()), peer.getRaftAddress(), peer.getPeerAddress(), peer.getClientAddress());
    }

    static ChangeMembersRequest message(String cluster, ChangeOrder order) {
        ChangeMembersRequest.Builder request = ChangeMembersRequest.newBuilder()
                .setCluster(cluster)
                .setForce(order.isForced())
                .setTimeoutMs(order.timeoutMs());
        MemberChange change = order.change();
        switch (change) {
            case MemberChange.Add add ->
                request.setAdd(
                        AddPeer.newBuilder().setPeer(message(add.applicant())).setVoter(add.asVoter()));
            case MemberChange.Promote promote -> request.setPromote(promote.id().value());
            case MemberChange.Remove remove -> request.setRemove(remove.id().value());
            case MemberChange.Replace replace ->
                request.setReplace(
                        ReplacePeer.newBuilder().setId(replace.id().value()).setPeer(message(replace.applicant())));
            case MemberChange.Lead lead ->
                request.setLead(lead.successor().map(MemberId::value).orElse(""));
        }
        return request.build();
    }

    /** Empty for a change that this version does not know. */
    static Optional<ChangeOrder> order(ChangeMembersRequest request) {
        return change(request).map(change -> new ChangeOrder(change, request.getForce(), request.getTimeoutMs()));
    }

    private static Optional<MemberChange> change(ChangeMembersRequest request) {
        return switch (request.getChangeCase()) {
            case ADD ->
                Optional.of(new MemberChange.Add(
                        applicant(request.getAdd().getPeer()), request.getAdd().getVoter()));
            case PROMOTE -> Optional.of(new MemberChange.Promote(new MemberId(request.getPromote())));
            case REMOVE -> Optional.of(new MemberChange.Remove(new MemberId(request.getRemove())));
            case REPLACE ->
                Optional.of(new MemberChange.Replace(
                        new MemberId(request.getReplace().getId()),
                        applicant(request.getReplace().getPeer())));
            case LEAD ->
                Optional.of(new MemberChange.Lead(
                        request.getLead().isEmpty() ? Optional.empty() : Optional.of(new MemberId(request.getLead()))));
            case CHANGE_NOT_SET -> Optional.empty();
        };
    }

    private static Peer message(MemberChange.Applicant applicant) {
        return Peer.newBuilder()
                .setId(applicant.id())
                .setRaftAddress(applicant.raftAddress())
                .setPeerAddress(applicant.peerAddress())
                .setClientAddress(applicant.clientAddress())
                .build();
    }

    private static MemberChange.Applicant applicant(Peer peer) {
        return new MemberChange.Applicant(
                peer.getId(), peer.getRaftAddress(), peer.getPeerAddress(), peer.getClientAddress());
    }

    static ChangeMembersResponse outcome(@Nullable Membership membership, @Nullable Throwable failure) {
        if (membership != null) {
            return ChangeMembersResponse.newBuilder()
                    .setMembership(message(membership, Map.of()))
                    .build();
        }
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        RefusedChange.Builder rejected = RefusedChange.newBuilder();
        if (cause instanceof ChangeRejectedException rejection) {
            rejected.setReason(rejection.rejection().reason().name())
                    .setMessage(rejection.rejection().message());
        } else {
            rejected.setReason(RejectionReason.INTERNAL.name()).setMessage("internal leader error");
        }
        return ChangeMembersResponse.newBuilder().setRefused(rejected).build();
    }

    static ChangeRejectedException rejection(RefusedChange rejected) {
        for (RejectionReason reason : RejectionReason.values()) {
            if (reason.name().equals(rejected.getReason())) {
                return new ChangeRejectedException(reason, rejected.getMessage());
            }
        }
        return new ChangeRejectedException(RejectionReason.INTERNAL, rejected.getMessage());
    }
}
