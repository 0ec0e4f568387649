package reproductions.support;

import java.util.List;

/** Reads the Raft configuration that a server uses. */
public final class Configurations {
    private Configurations() {}

    /** Returns the voters' IDs in order. Of a joint configuration, it returns those of the new half. */
    public static List<String> voterIds(Server server) {
        return server.division().getRaftConf().getCurrentPeers().stream()
                .map(peer -> peer.getId().toString())
                .sorted()
                .toList();
    }

    public static boolean isJoint(Server server) {
        return !server.division().getRaftConf().getPreviousPeers().isEmpty();
    }
}
