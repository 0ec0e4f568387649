package io.grove.ratis.inside;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Separates Ratis's three uses of the election timeout, for which it has one setting that it reads only once:
 *
 * <ul>
 *   <li>A follower waits this long for its leader.
 *   <li>A candidate waits this long for votes, which slow disks exceed (RB-19). Here it has no deadline, so its
 *       election ends when the transport has answered or failed each vote request (RB-22).
 *   <li>An idle leader steps down when its majority has been silent this long, even during its own pause (RB-18).
 *       Here that limit can be raised, so that Grove's own check decides.
 * </ul>
 *
 * <p>To do so, it replaces the private field in which {@code RaftServerImpl} keeps its timeouts.
 */
public final class ElectionTimer {
    /** Ratis needs a deadline that fits into an int, in milliseconds. */
    private static final TimeDuration NO_DEADLINE = TimeDuration.valueOf(1, TimeUnit.DAYS);

    private static final RatisField PROPERTIES =
            new RatisField("impl.RaftServerImpl", "DivisionProperties", "divisionProperties");

    private ElectionTimer() {}

    /** Empty properties for a server in which the timer will be {@linkplain #install installed}. */
    public static RaftProperties newProperties() {
        return new FirstTimeouts();
    }

    /** Must be called before the server starts. If the JVM rejects the change, candidates keep Ratis's deadline. */
    public static void install(RaftServer.Division division) {
        BooleanSupplier isCandidate = division.getInfo()::isCandidate;
        PROPERTIES.replace(division, new Timeouts(division.properties(), division.getInfo()));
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

    /** The maximum election timeout that a follower would use now. */
    public static long maxMs(RaftServer.Division division) {
        return division.properties() instanceof Timeouts timeouts
                ? timeouts.max.toLong(TimeUnit.MILLISECONDS)
                : division.properties().maxRpcTimeoutMs();
    }

    /** Sets how long Ratis lets a leader go without its majority. The limit must be at least {@link #maxMs}. */
    public static void setLeaderSilenceMax(RaftServer.Division division, LongSupplier limitMs) {
        if (division.properties() instanceof Timeouts timeouts) {
            timeouts.leaderSilenceMaxMs = limitMs;
        }
    }

    /**
     * Ratis reads the minimum and then the maximum. If a candidacy ends between the two reads, the range is empty and
     * Ratis's election thread ends with an exception, as it would have ended anyway.
     */
    private static final class Timeouts implements DivisionProperties {
        private final DivisionProperties original;
        private final DivisionInfo role;
        private volatile TimeDuration min;
        private volatile TimeDuration max;
        private volatile @Nullable LongSupplier leaderSilenceMaxMs;

        Timeouts(DivisionProperties original, DivisionInfo role) {
            this.original = original;
            this.role = role;
            this.min = original.minRpcTimeout();
            this.max = original.maxRpcTimeout();
        }

        @Override
        public TimeDuration minRpcTimeout() {
            return role.isCandidate() ? NO_DEADLINE : min;
        }

        @Override
        public TimeDuration maxRpcTimeout() {
            LongSupplier leaderMs = leaderSilenceMaxMs;
            if (leaderMs != null && role.isLeader()) {
                return TimeDuration.min(NO_DEADLINE, TimeDuration.valueOf(leaderMs.getAsLong(), TimeUnit.MILLISECONDS));
            }
            return role.isCandidate() ? NO_DEADLINE : max;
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
