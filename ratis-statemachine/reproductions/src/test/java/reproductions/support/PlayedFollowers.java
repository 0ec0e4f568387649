package reproductions.support;

import java.io.IOException;

/** Plays all other members as healthy followers. Rules that a test adds afterwards take precedence. */
public final class PlayedFollowers {
    private PlayedFollowers() {}

    /** Waits until the server's own election timer has made it the leader, so the election timeout must be short. */
    public static Server startLeader(Cluster cluster, String id, TextStateMachine stateMachine) throws IOException {
        play(cluster);
        Server server = cluster.start(id, stateMachine);
        Scenario.await(id + " leads", server.info()::isLeaderReady);
        return server;
    }

    /** Grants every vote, and acknowledges every append. */
    public static void play(Cluster cluster) {
        cluster.network().intercept(Call::isVote, call -> Replies.vote(call, true));
        cluster.network().intercept(Call::isAppend, Replies::appended);
    }
}
