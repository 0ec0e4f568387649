package reproductions.support;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;

/** Builds the replies of a peer that the test plays. */
public final class Replies {
    private Replies() {}

    public static RequestVoteReplyProto vote(Call call, boolean isGranted) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(header(call, isGranted))
                .setTerm(call.vote().getCandidateTerm())
                .build();
    }

    /** Returns the reply of a follower that has stored the request's entries and all earlier ones. */
    public static AppendEntriesReplyProto appended(Call call) {
        AppendEntriesRequestProto request = call.append();
        long previous = request.hasPreviousLog() ? request.getPreviousLog().getIndex() : -1;
        long last = previous + request.getEntriesCount();
        return AppendEntriesReplyProto.newBuilder()
                .setServerReply(header(call, true))
                .setTerm(request.getLeaderTerm())
                .setResult(AppendResult.SUCCESS)
                .setNextIndex(last + 1)
                .setMatchIndex(call.hasEntries() ? last : -1)
                .setFollowerCommit(Math.min(last, request.getLeaderCommit()))
                .setIsHearbeat(!call.hasEntries())
                .build();
    }

    public static RaftRpcReplyProto header(Call call, boolean isSuccess) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(call.header().getRequestorId())
                .setReplyId(call.header().getReplyId())
                .setRaftGroupId(call.header().getRaftGroupId())
                .setCallId(call.header().getCallId())
                .setSuccess(isSuccess)
                .build();
    }
}
