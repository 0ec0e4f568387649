package reproductions.support;

import java.util.List;

/** Plays members that grant every vote and acknowledge every entry. */
public final class PlayedMembers {
    private PlayedMembers() {}

    public static Network.Rule play(Cluster cluster, String... ids) {
        return cluster.network()
                .intercept(
                        call -> List.of(ids).contains(call.to()) && (call.isVote() || call.isAppend()),
                        call -> call.isVote() ? Replies.vote(call, true) : Replies.appended(call));
    }
}
