package io.grove.ratis.transport;

import java.util.Collection;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/** Raft's rule for a quorum: a majority of the voters, and during a membership change also of the previous voters. */
public final class Quorum {
    private Quorum() {}

    /** Whether the voters that meet a condition are a quorum of this member list. */
    public static boolean exists(RaftConfiguration members, Predicate<RaftPeer> condition) {
        Collection<RaftPeer> previous = members.getPreviousPeers();
        return isMajority(members.getCurrentPeers(), condition)
                && (previous.isEmpty() || isMajority(previous, condition));
    }

    /** The voters of this member list, including those of a joint list's old half. */
    static Set<RaftPeerId> voters(RaftConfiguration members) {
        return Stream.concat(members.getCurrentPeers().stream(), members.getPreviousPeers().stream())
                .map(RaftPeer::getId)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isMajority(Collection<RaftPeer> voters, Predicate<RaftPeer> condition) {
        int count = 0;
        for (RaftPeer voter : voters) {
            if (condition.test(voter)) {
                count++;
            }
        }
        return count > voters.size() / 2;
    }
}
