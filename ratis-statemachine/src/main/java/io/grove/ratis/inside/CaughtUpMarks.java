package io.grove.ratis.inside;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;

/**
 * Marks every member in a leader's member list as caught up. Ratis marks only the members that it adds as voters, and
 * clears the mark when a follower's thread fails. Every later addition waits for an unmarked member, even a dead one;
 * that member's replies commit nothing meanwhile; and the leader ignores its higher term (RB-37).
 *
 * <p>The mark is set by a non-public method of {@code FollowerInfoImpl}, and the followers are known only to the
 * non-public {@code LeaderStateImpl}.
 */
public final class CaughtUpMarks {
    private static final RatisMethod GET_ROLE = new RatisMethod("impl.RaftServerImpl", "RoleInfo", "getRole");
    private static final RatisMethod GET_LEADER = new RatisMethod("impl.RoleInfo", "Optional", "getLeaderState");
    private static final RatisMethod GET_APPENDERS =
            new RatisMethod("impl.LeaderStateImpl", "Stream", "getLogAppenders");
    private static final RatisMethod MARK = new RatisMethod("impl.FollowerInfoImpl", "void", "catchUp");

    private CaughtUpMarks() {}

    /**
     * Sets Ratis's "caught up" flag for each member that lacks it. It takes the division's lock only if there are any.
     */
    public static void set(RaftServer.Division division) {
        if (!unmarked(division).isEmpty()) {
            // The lock is needed because Ratis asserts that no member becomes caught up while it checks those that are
            // not.
            synchronized (division) {
                unmarked(division).forEach(MARK::call);
            }
        }
    }

    private static List<FollowerInfo> unmarked(RaftServer.Division division) {
        Optional<?> leader = (Optional<?>) GET_LEADER.get(GET_ROLE.get(division));
        if (leader.isEmpty()) {
            return List.of();
        }
        Stream<?> appenders = (Stream<?>) GET_APPENDERS.get(leader.get());
        return appenders
                .map(LogAppender.class::cast)
                .filter(appender -> appender.getLeaderState().isFollowerBootstrapping(appender.getFollower()))
                .map(LogAppender::getFollower)
                .filter(follower ->
                        division.getRaftConf().getPeer(follower.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                                != null)
                .toList();
    }
}
