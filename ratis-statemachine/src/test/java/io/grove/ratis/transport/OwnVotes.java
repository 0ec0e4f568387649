package io.grove.ratis.transport;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;

/** Runs a candidate's side of a vote request. */
public final class OwnVotes {
    private OwnVotes() {}

    /** Asks a voter that grants the request at once, and returns when Ratis would get that reply. */
    public static RequestVoteReplyProto ask(RaftServer.Division candidate, RequestVoteRequestProto request)
            throws IOException {
        RequestVoteReplyProto granted = Votes.reply(candidate, request, true).build();
        return new Voter(1_000).ask(candidate, request, connected -> granted);
    }
}
