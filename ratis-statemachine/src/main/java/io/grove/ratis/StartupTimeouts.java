package io.grove.ratis;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.ElectionTimer;
import io.grove.ratis.transport.SilenceRule;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Extends the election timeouts after a start. A cold JVM responds slowly, especially when all members start on one
 * busy machine: a new leader's first heartbeats arrive after the election timeout, and one election follows another.
 * <ol>
 * <li>All election timeouts and the {@link SilenceRule} are longer until this member knows that a leader has committed
 *     an entry of its own term.
 * <li>If that took long, this member stays reluctant for some time: it waits longer before it stands for election, or
 *     steps down as leader. It votes for others as usual, so a member that starts in a running ensemble does not delay
 *     them.
 * </ol>
 * <p>If the timeouts cannot be changed, members start with the normal ones. One thread calls {@link #tick}.
 */
final class StartupTimeouts {
    /** The factor by which the timeouts are extended. */
    private static final int FACTOR = 5;

    private static final long LEADERLESS_MAX_MS = 60_000;
    /** A start is quick if a leader is found within this time, as on an idle machine or in a running ensemble. */
    private static final long QUICK_START_MS = 2_000;

    private static final long RELUCTANT_MAX_MS = 60_000;

    private final RaftServer.Division division;
    private final RatisSettings.Timing timing;
    private final SilenceRule silence;
    private final Timestamp begun = Timestamp.currentTime();
    private Phase phase = Phase.LEADERLESS;
    private long reluctantUntilMs;

    private enum Phase {
        LEADERLESS,
        RELUCTANT,
        OVER
    }

    /** Changes nothing yet, because a new group has no leader to wait for: its first timeout is short. */
    StartupTimeouts(RaftServer.Division division, RatisSettings settings, SilenceRule silence) {
        this.silence = silence;
        this.division = division;
        this.timing = settings.timing();
    }

    /** Advances by at most one phase, so that Ratis never reads an old minimum that exceeds the new maximum. */
    void tick() {
        long elapsedMs = begun.elapsedTimeMs();
        // A single voter waits for no votes, and longer timeouts would only delay it after a pause.
        boolean isAlone = division.getRaftConf().getAllPeers().size() == 1;
        if (phase == Phase.LEADERLESS && (isAlone || isLed() || elapsedMs > LEADERLESS_MAX_MS)) {
            phase = Phase.RELUCTANT;
            reluctantUntilMs = isAlone ? 0 : reluctantUntilMs(elapsedMs);
            setTimeouts(1, FACTOR);
        } else if (phase == Phase.LEADERLESS) {
            setTimeouts(FACTOR, FACTOR);
        } else if (phase == Phase.RELUCTANT && elapsedMs >= reluctantUntilMs) {
            phase = Phase.OVER;
            setTimeouts(1, 1);
        }
    }

    /**
     * Until when this member keeps its longer election timeouts, given when a leader was found. Both times are
     * milliseconds since the member's start.
     */
    static long reluctantUntilMs(long ledAfterMs) {
        return ledAfterMs < QUICK_START_MS ? 0 : ledAfterMs + Math.min(RELUCTANT_MAX_MS, FACTOR * ledAfterMs);
    }

    /** Whether a leader has committed an entry of its own term, as far as this member knows. */
    private boolean isLed() {
        DivisionInfo info = division.getInfo();
        RaftLog log = division.getRaftLog();
        // Entries from a snapshot are applied, but not in the log.
        return info.getLeaderId() != null
                && (isOf(info.getCurrentTerm(), log.getTermIndex(log.getLastCommittedIndex()))
                        || isOf(
                                info.getCurrentTerm(),
                                division.getStateMachine().getLastAppliedTermIndex()));
    }

    private static boolean isOf(long term, @Nullable TermIndex entry) {
        return entry != null && entry.getTerm() == term;
    }

    private void setTimeouts(int minFactor, int maxFactor) {
        TimeDuration min = TimeDuration.valueOf((long) minFactor * timing.electionTimeoutMinMs(), MILLISECONDS);
        TimeDuration max = TimeDuration.valueOf((long) maxFactor * timing.electionTimeoutMaxMs(), MILLISECONDS);
        // Otherwise Ratis would keep using its first election timeout: 2 ms if the settings name one member.
        Rpc.setFirstElectionTimeoutMax(division.getRaftServer().getProperties(), max);
        Rpc.setFirstElectionTimeoutMin(division.getRaftServer().getProperties(), min);
        if (!ElectionTimer.setTimeouts(division, min, max)) {
            phase = Phase.OVER;
        }
        silence.stretch(phase == Phase.OVER ? 1 : minFactor);
    }
}
