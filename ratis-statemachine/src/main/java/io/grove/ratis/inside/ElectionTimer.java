package io.grove.ratis.inside;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.TimeDuration;

/** The timer after which a member without a leader stands for election. Ratis offers no access to it. */
public final class ElectionTimer {
    private ElectionTimer() {}

    /** Changes the election timeouts, which Ratis reads from its properties only once; returns whether it could. */
    public static boolean setTimeouts(RaftServer.Division division, TimeDuration min, TimeDuration max) {
        return RatisFields.replace(division.properties(), "rpcTimeoutMax", max)
                && RatisFields.replace(division.properties(), "rpcTimeoutMin", min);
    }
}
