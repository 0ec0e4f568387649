package io.grove.ratis;

import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.ElectionTimer;
import io.grove.ratis.transport.Followers;
import io.grove.ratis.transport.TrialElections;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader step down that has lost its majority (RB-17), or that cannot commit and has found a successor
 * ({@link Resignation}). Ratis checks only the majority, and only when it has had nothing to do for an election timeout
 * and no new member is catching up. One thread calls {@link #tick}, several times a second. That thread must never wait
 * for the disk.
 */
final class StepDownMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StepDownMonitor.class);

    private final RaftServer.Division division;
    private final Followers followers;
    private final RatisMembership membership;
    private final Handover handover;
    private final RatisSettings.Timing timing;
    private final Resignation resignation;
    private final OwnPauses pauses;
    private long leadingTerm = -1;
    private long lastIndex;
    private boolean isWriting;

    /** When this member became leader, or was last asked to step down. */
    private Timestamp since = Timestamp.currentTime();

    StepDownMonitor(
            RaftServer.Division division,
            Followers followers,
            RatisMembership membership,
            Handover handover,
            WriteStall writes,
            RatisSettings.Timing timing) {
        this.division = division;
        this.followers = followers;
        this.membership = membership;
        this.handover = handover;
        this.timing = timing;
        this.resignation = new Resignation(
                writes, new SuccessorSearch(voter -> TrialElections.of(division).couldSucceed(division, voter)));
        this.pauses = new OwnPauses(Timestamp::currentTimeNanos, 2L * timing.electionTimeoutMaxMs());
        ElectionTimer.setLeaderSilenceMax(division, () -> silenceMaxMs() + ElectionTimer.maxMs(division));
    }

    /** Checks once. */
    void tick(Resignation.Disk disk) {
        pauses.tick();
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        CommitStall.Sample log = sample();
        // After a slow start, the current election timeout is longer than the configured one.
        long currentTimeoutMs = ElectionTimer.maxMs(division);
        long timeoutMs = info.isLeaderReady() ? timing.electionTimeoutMaxMs() : currentTimeoutMs;
        long nowMs = TimeUnit.NANOSECONDS.toMillis(Timestamp.currentTimeNanos());
        if (log.isLeader() && term != leadingTerm) {
            leadingTerm = term;
            since = Timestamp.currentTime();
        }
        isWriting |= log.isLeader() && (log.lastIndex() != lastIndex || log.lastIndex() > log.commitIndex());
        lastIndex = log.lastIndex();
        boolean mayResign = log.isLeader() && since.elapsedTimeMs() >= CommitStall.toleratedMs(timeoutMs);
        Optional<Resignation.Decision> decision =
                resignation.observe(log, disk, mayResign ? responsiveVoters() : List.of(), nowMs, timeoutMs);
        long silenceMaxMs = silenceMaxMs();
        if (decision.isPresent()) {
            resign(term, decision.get());
        } else if (log.isLeader()
                && since.elapsedTimeMs() > silenceMaxMs
                && !log.hasQuorumWith(follower -> follower.silentMs() <= silenceMaxMs)) {
            LOG.warn("event=majority_lost term={} silent_ms={}: stepping down", term, silenceMaxMs);
            stepDown();
        }
    }

    /** Whether this member has led and had entries to commit since the last call. */
    boolean hasWritten() {
        boolean hasWritten = isWriting;
        isWriting = false;
        return hasWritten;
    }

    /**
     * How long a leader stays without a response from its majority. Ratis's own check comes one timeout later (RB-18).
     */
    private long silenceMaxMs() {
        return 2 * ElectionTimer.maxMs(division) + pauses.recentMs();
    }

    private CommitStall.Sample sample() {
        RaftLog log = division.getRaftLog();
        long commitIndex = log.getLastCommittedIndex();
        long endIndex = log.getNextIndex() - 1;
        CommitStall.Role role = role();
        return new CommitStall.Sample(
                division.getId(),
                role,
                division.getRaftConf(),
                commitIndex,
                role == CommitStall.Role.READY_LEADER ? commitIndex + 1 : endIndex,
                log.getFlushIndex(),
                endIndex,
                followers::status);
    }

    private CommitStall.Role role() {
        if (division.getInfo().isLeaderReady()) {
            return CommitStall.Role.READY_LEADER;
        }
        return division.getInfo().isLeader() ? CommitStall.Role.NEW_LEADER : CommitStall.Role.NOT_LEADER;
    }

    private void resign(long term, Resignation.Decision decision) {
        since = Timestamp.currentTime();
        Thread _ = handover.resign(term, decision.successor());
        LOG.warn(
                "event=commit_stalled term={} cause={} for_ms={} successor={}: stepping down",
                term,
                decision.cause().name().toLowerCase(Locale.ROOT),
                decision.stalledMs(),
                decision.successor());
    }

    private void stepDown() {
        since = Timestamp.currentTime();
        var _ = membership.stepDown(timing.requestTimeoutMs());
    }

    /** Ties between successors are broken randomly, so that two faulty members do not keep alternating. */
    private List<RaftPeerId> responsiveVoters() {
        List<RaftPeer> voters = new ArrayList<>(division.getRaftConf().getCurrentPeers());
        Collections.shuffle(voters);
        return voters.stream()
                .map(RaftPeer::getId)
                .filter(voter -> followers.status(voter).silentMs() <= timing.electionTimeoutMaxMs())
                .toList();
    }

    /** See {@link Resignation#stalledMs}. Any thread may call this. */
    long commitStalledMs() {
        return resignation.stalledMs();
    }

    /** See {@link Resignation#boundMs}. Any thread may call this. */
    long progressBoundMs() {
        return resignation.boundMs();
    }
}
