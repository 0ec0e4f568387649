package io.grove.server.members;

import io.grove.replication.Leadership;
import io.grove.replication.Member;
import io.grove.replication.Membership;
import io.grove.replication.MembershipLog;
import io.grove.replication.ReplicatedLog;
import io.grove.server.request.RejectionReason;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes and describes the membership. The leader makes the changes, one at a time; any member accepts them and
 * forwards them. Thread-safe; no method blocks.
 */
public final class MemberAdministration {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAdministration.class);
    private static final long RETRY_MS = 200;
    private static final long RESPONSE_MS = 5_000;
    private static final long RESPONSE_SEND_MS = 100;
    /**
     * How often a change is tried while there is no leader: enough for an election, and for the leadership transfer
     * from a leader that is to be removed.
     */
    private static final int TRIES = 40;

    private final Member self;
    private final ReplicatedLog log;
    private final MembershipLog members;
    private final MemberCalls calls;
    private final Scheduler scheduler;
    private final LeaderChanges changes;
    private final Executor worker;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    /** Completes when every change that was requested here so far has its outcome. */
    private CompletableFuture<Void> outcomes = CompletableFuture.completedFuture(null);

    /**
     * Creates the service.
     *
     * @param worker makes the changes, one at a time; each may take a minute
     * @param silenceMsMax a member that has not responded for this time counts as not running, in milliseconds
     */
    public MemberAdministration(
            Member self,
            ReplicatedLog log,
            MembershipLog members,
            MemberCalls calls,
            Ticker ticker,
            Scheduler scheduler,
            Executor worker,
            long silenceMsMax) {
        this.self = self;
        this.log = log;
        this.members = members;
        this.calls = calls;
        this.scheduler = scheduler;
        this.worker = worker;
        this.changes = new LeaderChanges(
                self.id(), members, calls, new LeaderSteps(self.id(), log, members, ticker, scheduler, silenceMsMax));
    }

    /** The members, as this member knows them. Cheap enough for every heartbeat. */
    public Membership membership() {
        return members.membership();
    }

    /** This member's own description. */
    public Description describe() {
        return new Description(
                members.identity(),
                members.isAdmitted(),
                log.leadership().leader(),
                members.membership(),
                members.progress(),
                members.admissions(),
                members.directories(),
                members.committed(),
                members.knownFeatureLevel(),
                !members.hasLostVote());
    }

    /** The leader's description, or this member's when the leader does not respond. */
    public CompletableFuture<Description> describeEnsemble() {
        Description own = describe();
        Optional<Member> leader = otherLeader();
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(own);
        }
        return calls.describe(leader.get().peerAddress())
                .thenApply(found -> found.self().id().equals(leader.get().id()) && own.isWith(found) ? found : own)
                .exceptionally(noResponse -> own);
    }

    /**
     * Sends a change to the leader.
     *
     * @return the membership after the change, or a {@link ChangeRejectedException}
     */
    public CompletableFuture<Membership> submit(ChangeOrder order) {
        CompletableFuture<Membership> outcome = newOutcome();
        submit(order, TRIES, outcome);
        return outcome;
    }

    private synchronized CompletableFuture<Membership> newOutcome() {
        CompletableFuture<Membership> outcome = new CompletableFuture<>();
        outcomes = CompletableFuture.allOf(outcomes, outcome);
        return outcome;
    }

    private synchronized CompletableFuture<Void> outcomes() {
        return outcomes;
    }

    /**
     * Runs a task once, when all changes requested here have their responses, or after some seconds at the latest. A
     * member that was asked to remove itself must still send its response.
     */
    public void afterChange(Runnable next) {
        AtomicBoolean isDone = new AtomicBoolean();
        Runnable once = () -> {
            if (isDone.compareAndSet(false, true)) {
                next.run();
            }
        };
        scheduler.schedule(once, RESPONSE_MS);
        // Delay the task a little, because a change's outcome is known before its response has left this member.
        CompletableFuture<?> _ = outcomes().whenComplete((done, failure) -> scheduler.schedule(once, RESPONSE_SEND_MS));
    }

    private void submit(ChangeOrder order, int tries, CompletableFuture<Membership> outcome) {
        CompletableFuture<?> _ = atLeader(order).whenComplete((membership, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause == null) {
                outcome.complete(membership);
            } else if (tries > 1
                    && cause instanceof ChangeRejectedException rejected
                    && rejected.rejection().reason() == RejectionReason.NO_LEADER) {
                scheduler.schedule(() -> submit(order, tries - 1, outcome), RETRY_MS);
            } else {
                outcome.completeExceptionally(cause);
            }
        });
    }

    private CompletableFuture<Membership> atLeader(ChangeOrder order) {
        if (log.leadership().isReadyHere()) {
            return execute(order);
        }
        return otherLeader()
                .map(leader -> calls.change(leader.peerAddress(), order))
                .orElseGet(() -> CompletableFuture.failedFuture(noLeader()));
    }

    private Optional<Member> otherLeader() {
        Leadership now = log.leadership();
        return now.leader()
                .filter(leader -> !leader.equals(self.id()))
                .flatMap(leader -> members.membership().find(leader));
    }

    private static ChangeRejectedException noLeader() {
        return new ChangeRejectedException(
                RejectionReason.NO_LEADER, "no leader is known, and only the leader can change the membership");
    }

    /**
     * Makes a change as the leader.
     *
     * @return the membership after the change, or a {@link ChangeRejectedException}: NO_LEADER when this member does
     *     not lead
     */
    public CompletableFuture<Membership> execute(ChangeOrder order) {
        if (!log.leadership().isReadyHere()) {
            return CompletableFuture.failedFuture(noLeader());
        }
        if (!isBusy.compareAndSet(false, true)) {
            return CompletableFuture.failedFuture(new ChangeRejectedException(
                    RejectionReason.CHANGE_IN_PROGRESS, "another membership change is in progress"));
        }
        CompletableFuture<Membership> outcome = newOutcome();
        worker.execute(() -> make(order, outcome));
        return outcome;
    }

    private void make(ChangeOrder order, CompletableFuture<Membership> outcome) {
        LOG.info("event=members_change order={}", order);
        Optional<Membership> done;
        try {
            done = changes.make(order);
        } catch (ChangeRejectedException rejected) {
            LOG.info("event=members_change_refused reason=\"{}\"", rejected.rejection());
            isBusy.set(false);
            outcome.completeExceptionally(rejected);
            return;
        } catch (RuntimeException | Error bug) {
            LOG.error("event=defect order={}", order, bug);
            isBusy.set(false);
            outcome.completeExceptionally(
                    new ChangeRejectedException(RejectionReason.INTERNAL, "internal member error"));
            return;
        }
        isBusy.set(false);
        if (done.isPresent()) {
            LOG.info("event=members_changed members=\"{}\"", done.get());
            outcome.complete(done.get());
        } else {
            submit(order, TRIES, outcome);
        }
    }
}
