package io.grove.ratis.inside;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.TimeDuration;

/**
 * Separates Ratis's two uses of the election timeout: how long a follower waits for its leader, and how long a
 * candidate waits for votes. The first must be short, and the second must outlast several syncs of the slowest voter.
 * Ratis has one setting for both, and reads it only once. With this class a candidate has no deadline, so its election
 * ends when the transport has answered or failed each vote request.
 */
public final class ElectionTimer {
    /** Ratis needs a deadline that fits into an int, in milliseconds. */
    private static final TimeDuration NO_DEADLINE = TimeDuration.valueOf(1, TimeUnit.DAYS);

    private ElectionTimer() {}

    /** Empty properties for a server in which the timer will be {@linkplain #install installed}. */
    public static RaftProperties newProperties() {
        return new FirstTimeouts();
    }

    /** Must be called before the server starts. If the JVM rejects the change, candidates keep Ratis's deadline. */
    public static void install(RaftServer.Division division) {
        BooleanSupplier isCandidate = division.getInfo()::isCandidate;
        RatisFields.replace(division, "divisionProperties", new Timeouts(division.properties(), isCandidate));
        if (division.getRaftServer().getProperties() instanceof FirstTimeouts first) {
            first.isCandidate = isCandidate;
        }
    }

    /** Changes the election timeouts of followers and leaders; returns whether it could. */
    public static boolean setTimeouts(RaftServer.Division division, TimeDuration min, TimeDuration max) {
        if (!(division.properties() instanceof Timeouts timeouts)) {
            return false;
        }
        timeouts.max = max;
        timeouts.min = min;
        return true;
    }

    /**
     * Ratis reads the minimum and then the maximum. If a candidacy ends between the two reads, the range is empty and
     * Ratis's election thread ends with an exception, as it would have ended anyway.
     */
    private static final class Timeouts implements DivisionProperties {
        private final DivisionProperties original;
        private final BooleanSupplier isCandidate;
        private volatile TimeDuration min;
        private volatile TimeDuration max;

        Timeouts(DivisionProperties original, BooleanSupplier isCandidate) {
            this.original = original;
            this.isCandidate = isCandidate;
            this.min = original.minRpcTimeout();
            this.max = original.maxRpcTimeout();
        }

        @Override
        public TimeDuration minRpcTimeout() {
            return isCandidate.getAsBoolean() ? NO_DEADLINE : min;
        }

        @Override
        public TimeDuration maxRpcTimeout() {
            return isCandidate.getAsBoolean() ? NO_DEADLINE : max;
        }

        @Override
        public TimeDuration rpcSleepTime() {
            return original.rpcSleepTime();
        }

        @Override
        public TimeDuration rpcSlownessTimeout() {
            return original.rpcSlownessTimeout();
        }
    }

    /** Until its first election has ended, Ratis reads the timeouts from two other properties each time. */
    private static final class FirstTimeouts extends RaftProperties {
        private volatile BooleanSupplier isCandidate = () -> false;

        @Override
        public TimeDuration getTimeDuration(String name, TimeDuration defaultValue, TimeUnit defaultUnit) {
            boolean isFirstTimeout =
                    name.equals(Rpc.FIRST_ELECTION_TIMEOUT_MIN_KEY) || name.equals(Rpc.FIRST_ELECTION_TIMEOUT_MAX_KEY);
            return isFirstTimeout && isCandidate.getAsBoolean()
                    ? NO_DEADLINE
                    : super.getTimeDuration(name, defaultValue, defaultUnit);
        }
    }
}
