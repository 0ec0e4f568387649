package reproductions.support;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/** Plays other members as healthy followers. Rules that a test adds afterwards take precedence. */
public final class PlayedFollowers {
    private PlayedFollowers() {}

    /** Waits until the server's own election timer has made it the leader, so the election timeout must be short. */
    public static Server startLeader(Cluster cluster, String id, TextStateMachine stateMachine) throws IOException {
        play(cluster);
        Server server = cluster.start(id, stateMachine);
        Scenario.await(id + " leads", server.info()::isLeaderReady);
        return server;
    }

    /** Plays all members that the running servers call. */
    public static void play(Cluster cluster) {
        play(cluster, id -> true);
    }

    public static void play(Cluster cluster, String... ids) {
        play(cluster, List.of(ids)::contains);
    }

    /** The played members grant every vote, and acknowledge every append. */
    private static void play(Cluster cluster, Predicate<String> isPlayed) {
        cluster.network()
                .intercept(call -> call.isVote() && isPlayed.test(call.to()), call -> Replies.vote(call, true));
        cluster.network().intercept(call -> call.isAppend() && isPlayed.test(call.to()), Replies::appended);
    }
}
