package io.grove.ratis;

import io.grove.ratis.directory.MemberStanding;
import io.grove.ratis.directory.RatisSettings;
import io.grove.ratis.inside.ApplySignal;
import io.grove.ratis.inside.CaughtUpMarks;
import io.grove.ratis.transport.Candidacy;
import io.grove.ratis.transport.Incarnations;
import io.grove.ratis.transport.SilenceRule;
import io.grove.ratis.transport.Standby;
import io.grove.ratis.transport.TrialElections;
import io.grove.thread.Daemons;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the periodic tasks of a running log: the disk, lock and leader monitors, and the snapshots. */
final class RaftMaintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMaintenance.class);
    private static final long TASK_PERIOD_MS = 200;

    /** A leader with writes checks its progress more often, because all writes wait until it notices a stall. */
    private static final long BUSY_LEADER_MS = 20;

    /** While the log and the role do not change, the tasks run once a second. The failure checks never slow down. */
    private static final int IDLE_PERIODS = 5;
    /**
     * The polling interval until the first contact with a leader. It is short, because a member that has just started
     * serves no clients until it knows that its state is current.
     */
    private static final long FIRST_CONTACT_MS = 20;

    private static final long LOCK_HELD_MS = 60_000;
    private static final long LOCK_PROBE_MS = 5_000;

    private final RaftServer.Division division;
    private final LeaderContact contact;
    private final ApplySignal apply = new ApplySignal();
    private final Candidacy candidacy;
    private final DiskMonitor disk;
    private final RatisMutexMonitor lock;
    private final FollowerGauges gauges;
    private final long committedBefore;

    /** The failure checks. They do no I/O and do not take the division's lock. */
    private final List<Runnable> failureChecks;

    private final List<Runnable> round;
    private final IdleBackoff backoff = new IdleBackoff(IDLE_PERIODS);
    private final AtomicBoolean isRoundQueued = new AtomicBoolean();

    // Each executor has its own thread: the tasks may wait for the disk or a connection, and the probe may wait for
    // Ratis's lock. The threads of a shared pool would also wake each other at every run.
    private final ScheduledExecutorService tasks;
    private final ScheduledExecutorService checks;
    private final ScheduledExecutorService lockProbe;

    /** Nothing runs before {@link #start}. */
    RaftMaintenance(
            RatisSettings settings,
            MemberStanding standing,
            MemberDisk member,
            LeaderContact contact,
            StepDownMonitor stepDown,
            SilenceRule silence,
            RunningLog.Collaborators collaborators) {
        this.division = member.division();
        this.contact = contact;
        RaftServer server = division.getRaftServer();
        RatisMembership membership = member.membership();
        RatisStateMachine machine = (RatisStateMachine) division.getStateMachine();
        FailStop failStop = collaborators.failStop();
        StartupTimeouts startTimeouts = new StartupTimeouts(division, settings, silence);
        Watchdog watchdog = new Watchdog(server, division, failStop);
        candidacy = new Candidacy(division, () -> standing.admission() == Incarnations.JOINING);
        committedBefore = member.before().committedIndex();
        RatisSettings.Storage storage = settings.storage();
        DiskPressure pressure = new DiskPressure(storage.disk(), division, member.snapshots());
        disk = new DiskMonitor(storage.disk(), storage.directory(), member, pressure, failStop);
        machine.beforeFlush(disk::beforeFlush);
        TrialElections.of(division).checkDiskWith(disk::probeNow);
        Standby.of(server.getServerRpc()).checkDiskWith(disk::isSlow);
        lock = new RatisMutexMonitor(division, (int) (LOCK_HELD_MS / TASK_PERIOD_MS), disk::blockedMs, failStop);
        gauges = new FollowerGauges(collaborators.meters(), membership::progress);
        failureChecks = List.of(
                contact::check,
                lock::check,
                startTimeouts::tick,
                () -> checkLeader(stepDown),
                collaborators.leadership()::checkIfChanged,
                watchdog::tick);
        round = List.of(
                this::commitWhatWasKnown,
                candidacy::update,
                gauges::update,
                () -> CaughtUpMarks.set(division),
                () -> collaborators
                        .membershipSeen()
                        .accept(membership.current(), membership.admissions().getOrDefault(settings.self(), 0L)),
                () -> member.snapshots().tick(division.getInfo().getLastAppliedIndex(), machine.state()));
        tasks = Daemons.timer("grove-raft-chores-" + settings.self());
        checks = Daemons.timer("grove-raft-checks-" + settings.self());
        lockProbe = Daemons.timer("grove-raft-lock-" + settings.self());
    }

    /** Runs the tasks that are needed right after Ratis has started, before the first periodic run. */
    void connect() {
        candidacy.update();
        apply.installIn(division);
    }

    void start() {
        disk.start();
        awaitContact();
        repeat(checks, TASK_PERIOD_MS, () -> {
            failureChecks.forEach(this::runTask);
            runTask(this::queueRoundIfDue);
        });
        repeat(lockProbe, LOCK_PROBE_MS, lock::pass);
    }

    private void checkLeader(StepDownMonitor stepDown) {
        Runnable check = () -> stepDown.tick(new Resignation.Disk(disk.stalledMs(), disk.syncMs()));
        check.run();
        if (stepDown.hasWritten()) {
            for (long delayMs = BUSY_LEADER_MS; delayMs < TASK_PERIOD_MS; delayMs += BUSY_LEADER_MS) {
                ScheduledFuture<?> _ = checks.schedule(() -> runTask(check), delayMs, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void queueRoundIfDue() {
        // A member that must not stand for election has to lose its timer before the election timeout.
        boolean isDue = backoff.isDue(logPosition()) || !candidacy.isUpToDate();
        if (isDue && isRoundQueued.compareAndSet(false, true)) {
            tasks.execute(() -> {
                isRoundQueued.set(false);
                round.forEach(this::runTask);
            });
        }
    }

    /** The values whose changes cause work for the tasks. */
    private List<?> logPosition() {
        DivisionInfo info = division.getInfo();
        return List.of(
                info.getCurrentTerm(),
                info.getCurrentRole(),
                info.getLastAppliedIndex(),
                division.getRaftLog().getFlushIndex());
    }

    /** Polls at a short interval until the first contact with a leader. */
    private void awaitContact() {
        runTask(contact::check);
        if (contact.staleMs() < 0) {
            ScheduledFuture<?> _ = checks.schedule(this::awaitContact, FIRST_CONTACT_MS, TimeUnit.MILLISECONDS);
        }
    }

    private static void repeat(ScheduledExecutorService thread, long periodMs, Runnable work) {
        var _ = thread.scheduleWithFixedDelay(work, periodMs, periodMs, TimeUnit.MILLISECONDS);
    }

    /**
     * Restores the commit index that was saved before the restart. After a start, Ratis takes only the snapshot as
     * committed until a leader reports more. A member that is the only one left, or waits for others, should still
     * serve everything that it knew as committed.
     */
    private void commitWhatWasKnown() {
        RaftLog raftLog = division.getRaftLog();
        if (raftLog.getLastCommittedIndex() < committedBefore) {
            raftLog.updateCommitIndex(committedBefore, division.getInfo().getCurrentTerm(), false);
            apply.signal();
        }
    }

    /**
     * Runs a task and logs any exception. It must not stop the other tasks or later runs, because nothing would notice
     * that these monitors have stopped.
     */
    private void runTask(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            if (checks.isShutdown() || division.getInfo().getLifeCycleState().isClosingOrClosed()) {
                // The log is closing, and the reason has already been logged.
                LOG.debug("event=chore_not_done", e);
            } else {
                LOG.error("event=chore_failed", e);
            }
        }
    }

    DiskMonitor disk() {
        return disk;
    }

    @Override
    public void close() {
        checks.shutdownNow();
        tasks.shutdownNow();
        lockProbe.shutdownNow();
        Daemons.stop("grove-raft-chores", tasks);
        disk.close();
        gauges.close();
    }
}
