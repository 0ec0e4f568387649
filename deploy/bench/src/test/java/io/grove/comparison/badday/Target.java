package io.grove.comparison.badday;

import java.util.List;
import java.util.Locale;

/** The members that a fault affects. */
public enum Target {
    LEADER,
    FOLLOWER,
    ALL,
    /** All members, the leader slightly before the followers. */
    LEADER_FIRST,
    /** All members, the followers slightly before the leader. */
    FOLLOWERS_FIRST;

    /** The affected members, in groups that the fault reaches one after the other. The leader is the first member. */
    public List<List<String>> groups(List<String> members) {
        List<String> leader = members.subList(0, 1);
        List<String> followers = members.subList(1, members.size());
        return switch (this) {
            case LEADER -> List.of(leader);
            case FOLLOWER -> List.of(followers.subList(0, 1));
            case ALL -> List.of(members);
            case LEADER_FIRST -> List.of(leader, followers);
            case FOLLOWERS_FIRST -> List.of(followers, leader);
        };
    }

    public boolean isOneMember() {
        return this == LEADER || this == FOLLOWER;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace("_", "");
    }
}
