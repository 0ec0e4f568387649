package io.grove.ratis;

import io.grove.ratis.directory.HistoryDirectory;
import io.grove.ratis.directory.LogFiles;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes from the disk all data that was deleted or overwritten up to a given term. Ratis closes its open log file
 * when a new term begins, and purges closed files that a snapshot contains. So the steps are: a new term, a snapshot, a
 * purge of the log, and the deletion of older snapshots and of the history.
 */
final class HistoryPurge {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryPurge.class);
    private static final long STEP_MS = 100;

    private final MemberDisk member;
    private final HistoryDirectory directory;
    private final long term;

    /** An older snapshot may contain results of writes that were released for this purge. */
    private final long appliedAtStart;

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private CompletableFuture<?> step = CompletableFuture.completedFuture(null);

    /** The first index of the log that may stay; -1 until the new Raft term that the purge needs has begun. */
    private long keptFrom = -1;

    HistoryPurge(MemberDisk member, long term, long appliedAtStart) {
        this.member = member;
        this.directory = member.snapshots().history();
        this.term = term;
        this.appliedAtStart = appliedAtStart;
    }

    CompletableFuture<Void> runOn(ScheduledExecutorService thread, long limitMs) {
        ScheduledFuture<?> steps = thread.scheduleWithFixedDelay(this::tryStep, 0, STEP_MS, TimeUnit.MILLISECONDS);
        return done.orTimeout(limitMs, TimeUnit.MILLISECONDS).whenComplete((_, failure) -> steps.cancel(false));
    }

    private void tryStep() {
        try {
            if (step.isDone()) {
                nextStep();
            }
        } catch (IOException | RuntimeException e) {
            done.completeExceptionally(e);
        }
    }

    private void nextStep() throws IOException {
        TermIndex applied = member.division().getStateMachine().getLastAppliedTermIndex();
        if (applied.getTerm() <= term) {
            endTerm();
            return;
        }
        if (keptFrom < 0) {
            long open = directory.openLogIndex();
            if (directory.logIndex() != LogFiles.NO_LOG && !isOfLaterTerm(open)) {
                // The log writer is behind: the newest file is still that of the old term.
                return;
            }
            keptFrom = open;
            member.snapshots().purge().purgeBefore(keptFrom);
        }
        long snapshot = member.snapshots().latestIndex();
        if (snapshot < Math.max(keptFrom, appliedAtStart) || directory.logIndex() < keptFrom) {
            step = member.snapshots().request();
        } else {
            directory.purge(snapshot);
            LOG.info("event=history_purged before_index={}", keptFrom);
            done.complete(null);
        }
    }

    private boolean isOfLaterTerm(long index) {
        TermIndex entry = member.division().getRaftLog().getTermIndex(index);
        return entry != null && entry.getTerm() > term;
    }

    private void endTerm() {
        if (leads()) {
            member.handOver();
        }
        if (leads()) {
            step = member.membership().stepDown(member.timing().requestTimeoutMs());
        }
    }

    private boolean leads() {
        DivisionInfo info = member.division().getInfo();
        return info.isLeader() && info.getCurrentTerm() <= term;
    }
}
