package io.grove.ratis.transport.connection;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.BoolValue;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.Int32Value;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;

/**
 * A kind of request between members.
 *
 * @param <Q> type of the request
 * @param <A> type of the response
 * @param code its number in the protocol
 * @param requests parses requests
 * @param responses parses responses
 */
public record RaftCall<Q extends MessageLite, A extends MessageLite>(
        int code, Parser<Q> requests, Parser<A> responses) {
    public static final RaftCall<RequestVoteRequestProto, RequestVoteReplyProto> REQUEST_VOTE =
            new RaftCall<>(1, RequestVoteRequestProto.parser(), RequestVoteReplyProto.parser());
    public static final RaftCall<AppendEntriesRequestProto, AppendEntriesReplyProto> APPEND_ENTRIES =
            new RaftCall<>(2, AppendEntriesRequestProto.parser(), AppendEntriesReplyProto.parser());
    public static final RaftCall<InstallSnapshotRequestProto, InstallSnapshotReplyProto> INSTALL_SNAPSHOT =
            new RaftCall<>(3, InstallSnapshotRequestProto.parser(), InstallSnapshotReplyProto.parser());
    public static final RaftCall<StartLeaderElectionRequestProto, StartLeaderElectionReplyProto> START_ELECTION =
            new RaftCall<>(4, StartLeaderElectionRequestProto.parser(), StartLeaderElectionReplyProto.parser());

    /** Sends the commit index, as an append request without entries. It has no response. */
    public static final RaftCall<AppendEntriesRequestProto, AppendEntriesReplyProto> TELL_COMMIT =
            new RaftCall<>(5, AppendEntriesRequestProto.parser(), AppendEntriesReplyProto.parser());

    /**
     * Asks a voter to prepare for a leadership transfer; see {@code Standby}. The preceding codes belong to
     * {@link SocketStream} and {@link Handshake}.
     */
    public static final RaftCall<Empty, Int32Value> STAND_BY = new RaftCall<>(10, Empty.parser(), Int32Value.parser());

    /** A leader of 0.3.0 asks whether a follower understands {@link #TELL_SYNCED}. */
    public static final RaftCall<Empty, Empty> OFFER_SYNCED = new RaftCall<>(11, Empty.parser(), Empty.parser());

    /** Sends the leader's synced index in the commit index field, see {@code EarlyCommit}. It has no response. */
    public static final RaftCall<AppendEntriesRequestProto, Empty> TELL_SYNCED =
            new RaftCall<>(12, AppendEntriesRequestProto.parser(), Empty.parser());

    /**
     * Asks a follower whether it could replace the leader; see {@code TrialElections}. The preceding codes belong to
     * {@link Probe}, {@link Receipt} and {@code RaftPortProbe}.
     */
    public static final RaftCall<RequestVoteRequestProto, BoolValue> TRIAL_ELECTION =
            new RaftCall<>(17, RequestVoteRequestProto.parser(), BoolValue.parser());

    /** Asks a voter whether it could vote for the sender, and store its entries. */
    public static final RaftCall<RequestVoteRequestProto, BoolValue> TRIAL_VOTE =
            new RaftCall<>(18, RequestVoteRequestProto.parser(), BoolValue.parser());

    /** Encodes a request as a {@link Frame}. */
    public byte[] encode(Q request) {
        return Frame.encode(code, request);
    }

    /** Parses the response; throws an exception if it reports a failure. */
    public A response(Frame frame) throws IOException {
        return responses.parseFrom(frame.response());
    }
}
