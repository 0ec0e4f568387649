package reproductions.support;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.Message;

/** A request that one server has sent to another. */
public record Call(RaftRpcRequestProto header, Message request) {
    public String from() {
        return header.getRequestorId().toStringUtf8();
    }

    public String to() {
        return header.getReplyId().toStringUtf8();
    }

    /** Heartbeats are included. */
    public boolean isAppend() {
        return request instanceof AppendEntriesRequestProto;
    }

    public boolean hasEntries() {
        return isAppend() && append().getEntriesCount() > 0;
    }

    /** Pre-vote requests are included. */
    public boolean isVote() {
        return request instanceof RequestVoteRequestProto;
    }

    public boolean isSnapshot() {
        return request instanceof InstallSnapshotRequestProto;
    }

    public AppendEntriesRequestProto append() {
        return (AppendEntriesRequestProto) request;
    }

    public RequestVoteRequestProto vote() {
        return (RequestVoteRequestProto) request;
    }

    public InstallSnapshotRequestProto snapshot() {
        return (InstallSnapshotRequestProto) request;
    }

    public Call withRequest(Message changed) {
        return new Call(header, changed);
    }
}
