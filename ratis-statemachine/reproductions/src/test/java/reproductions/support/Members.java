package reproductions.support;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;

/** The members of a Raft configuration, such as {@code voters("n1", "n2").withListeners("n3")}. */
public record Members(List<RaftPeer> voters, List<RaftPeer> listeners) {
    public static Members voters(String... ids) {
        return new Members(peers(RaftPeerRole.FOLLOWER, ids), List.of());
    }

    public Members withListeners(String... ids) {
        return new Members(voters, peers(RaftPeerRole.LISTENER, ids));
    }

    private static List<RaftPeer> peers(RaftPeerRole role, String... ids) {
        return List.of(ids).stream()
                .map(id -> RaftPeer.newBuilder().setId(id).setStartupRole(role).build())
                .toList();
    }
}
