package io.grove.server.members;

import io.grove.replication.Leadership;
import io.grove.replication.Member;
import io.grove.replication.MemberId;
import io.grove.replication.Membership;
import io.grove.replication.MembershipException;
import io.grove.replication.MembershipLog;
import io.grove.replication.Progress;
import io.grove.replication.ReplicatedLog;
import io.grove.server.request.RejectionReason;
import io.grove.server.time.Scheduler;
import io.grove.server.time.Ticker;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The steps of the leader's membership changes. Each step waits for its outcome, so changes have their own thread. */
final class LeaderSteps {
    /** The timeout for committing a membership change, which needs only the next responses from a majority. */
    private static final long COMMIT_MS = 10_000;

    private static final long TRANSFER_MS = 5_000;
    /** How long a transfer waits for an election that has begun. On slow disks, that takes several syncs. */
    private static final long ELECTION_MS = 20_000;

    private static final long RESPONSE_MS = 5_000;
    private static final long PAUSE_MS = 50;
    /**
     * How long a member that catches up may be silent. It responds to each chunk and batch, however slow its link is.
     */
    private static final long STALL_MS = 30_000;
    /** How long a responding member may make no progress. It may be loading a large snapshot, or its disk may hang. */
    private static final long LOAD_MS = 600_000;
    /**
     * The lag in log entries up to which a member counts as caught up. While there are writes, followers always lag a
     * little.
     */
    private static final long LAG_MAX = 200;

    private final MemberId self;
    private final ReplicatedLog log;
    private final MembershipLog members;
    private final Ticker ticker;
    private final Scheduler scheduler;
    private final long silenceMsMax;

    LeaderSteps(
            MemberId self,
            ReplicatedLog log,
            MembershipLog members,
            Ticker ticker,
            Scheduler scheduler,
            long silenceMsMax) {
        this.self = self;
        this.log = log;
        this.members = members;
        this.ticker = ticker;
        this.scheduler = scheduler;
        this.silenceMsMax = silenceMsMax;
    }

    /** The current membership, with no change in progress. */
    Membership settled() throws ChangeRejectedException {
        if (!waitedAsLeader(COMMIT_MS, () -> members.membership().isSettled())) {
            throw new ChangeRejectedException(
                    RejectionReason.CHANGE_IN_PROGRESS, "an earlier membership change is not committed yet");
        }
        return members.membership();
    }

    /** Logs a new membership and waits until it is committed. */
    Membership commit(Membership from, Membership to) throws ChangeRejectedException {
        return committed(from, members.change(from, to));
    }

    /** Commits a membership with a new member, which must catch up before the change is logged. */
    Membership commit(Membership from, Membership to, MemberId added, long timeoutMs) throws ChangeRejectedException {
        long term = log.leadership().term();
        CompletableFuture<Void> change = members.change(from, to);
        BooleanSupplier isOver =
                () -> change.isDone() || !leadsIn(term) || members.membership().index() != from.index();
        BooleanSupplier hasStalled = stallOf(added);
        waited(timeoutMs, () -> isOver.getAsBoolean() || hasStalled.getAsBoolean());
        if (!isOver.getAsBoolean()) {
            ChangeRejectedException rejection = notCaughtUp(added);
            abandon();
            throw rejection;
        }
        return committed(from, change);
    }

    private Membership committed(Membership from, CompletableFuture<Void> change) throws ChangeRejectedException {
        try {
            change.get(COMMIT_MS, TimeUnit.MILLISECONDS);
            return members.membership();
        } catch (TimeoutException e) {
            if (members.membership().index() != from.index()) {
                throw unknown("the change was not committed within " + COMMIT_MS + " ms, but may still be committed");
            }
            abandon();
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY, "the change was not logged within " + COMMIT_MS + " ms");
        } catch (ExecutionException e) {
            throw rejection(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unknown("this member is stopping");
        }
    }

    /**
     * Abandons a pending change by stepping down, because only a leader change ends the wait for a member to catch up.
     */
    private void abandon() {
        waited(TRANSFER_MS, members.stepDown()::isDone);
    }

    private static ChangeRejectedException rejection(@Nullable Throwable cause) {
        if (cause instanceof MembershipException failure) {
            return switch (failure.reason()) {
                case NOT_LEADER -> unknown("the leader has changed: check the member list, and try again if necessary");
                case BUSY ->
                    new ChangeRejectedException(
                            RejectionReason.CHANGE_IN_PROGRESS, "another membership change is in progress");
                case FAILED -> unknown("the change failed: " + failure.getMessage());
            };
        }
        return unknown("the change failed: " + cause);
    }

    private static ChangeRejectedException unknown(String message) {
        return new ChangeRejectedException(RejectionReason.OUTCOME_UNKNOWN, message);
    }

    /** Waits until a member responds and has nearly all committed entries. */
    void requireCaughtUp(Member member, long timeoutMs) throws ChangeRejectedException {
        BooleanSupplier hasStalled = stallOf(member.id());
        if (!waitedAsLeader(timeoutMs, () -> isCaughtUp(member.id()) || hasStalled.getAsBoolean())
                || hasStalled.getAsBoolean()) {
            throw notCaughtUp(member.id());
        }
    }

    /**
     * Returns a check of whether a member has been silent, or has not advanced, for too long. The member gets a grace
     * period after this call.
     */
    private BooleanSupplier stallOf(MemberId id) {
        long beginNanos = ticker.nanos();
        return () -> TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - beginNanos) >= STALL_MS
                && progressOf(id)
                        .map(progress -> progress.silenceMs() >= STALL_MS || progress.stalledMs() >= LOAD_MS)
                        .orElse(true);
    }

    private ChangeRejectedException notCaughtUp(MemberId id) {
        String state = progressOf(id)
                .map(progress -> isResponding(progress)
                        ? "is " + progress.lag() + " log entries behind"
                        : "has not answered for " + progress.silenceMs() + " ms")
                .orElse("is not receiving the log yet");
        return new ChangeRejectedException(
                RejectionReason.MEMBER_NOT_READY, "member " + id + " has not caught up: it " + state);
    }

    private boolean isCaughtUp(MemberId id) {
        return progressOf(id)
                .map(progress -> isResponding(progress) && progress.lag() <= LAG_MAX)
                .orElse(false);
    }

    private Optional<Progress> progressOf(MemberId id) {
        return members.progress().stream()
                .filter(progress -> progress.member().equals(id))
                .findFirst();
    }

    /**
     * Rejects a membership whose running voters would not be a majority. It waits for their responses first: a voter
     * may have stalled for a moment, and a new leader has not heard from each one yet.
     */
    void requireQuorum(Membership wanted, boolean isForced) throws ChangeRejectedException {
        if (wanted.voters().isEmpty()) {
            throw new ChangeRejectedException(
                    RejectionReason.QUORUM_AT_RISK, "it is the last voter, which cannot be removed");
        }
        if (isForced || waitedAsLeader(RESPONSE_MS, () -> risk(wanted, living()).isEmpty())) {
            return;
        }
        Optional<String> risk = risk(wanted, living());
        if (risk.isPresent()) {
            throw new ChangeRejectedException(
                    RejectionReason.QUORUM_AT_RISK, "rejected unless forced: " + risk.get() + ", so writes would stop");
        }
    }

    /**
     * Whether a follower has responded recently. For a follower that has never responded to this leader, Ratis reports
     * a silence of one election timeout, which is half of {@code silenceMsMax}.
     */
    private boolean isResponding(Progress progress) {
        return progress.silenceMs() < silenceMsMax / 2;
    }

    /** This member, and the members that have responded to it recently. */
    Set<MemberId> living() {
        Set<MemberId> living = new HashSet<>();
        living.add(self);
        members.progress().stream().filter(this::isResponding).forEach(progress -> living.add(progress.member()));
        return living;
    }

    /** The voter that should lead next, if one responds within a short time. */
    Optional<MemberId> bestSuccessor() throws ChangeRejectedException {
        if (members.membership().voters().size() == 1) {
            return Optional.empty();
        }
        AtomicReference<MemberId> chosen = new AtomicReference<>();
        var _ = waitedAsLeader(RESPONSE_MS, () -> {
            members.chooseSuccessor().ifPresent(chosen::set);
            return chosen.get() != null;
        });
        return Optional.ofNullable(chosen.get());
    }

    /** Transfers leadership and waits until the other member is known to lead. */
    void transfer(MemberId successor) throws ChangeRejectedException {
        long term = log.leadership().term();
        Optional<String> failure = requestTransfer(successor);
        // The transfer's time limit does not end an election that has begun.
        if (failure.isPresent() && log.leadership().term() == term) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY,
                    "member " + successor + " did not take over leadership" + failure.get());
        }
        BooleanSupplier hasWinner = () -> {
            Leadership now = log.leadership();
            return now.leader()
                    .filter(leader -> leader.equals(successor) || now.term() > term)
                    .isPresent();
        };
        if (!waited(ELECTION_MS, hasWinner)) {
            throw unknown(
                    "the election has not ended within " + ELECTION_MS + " ms; member " + successor + " may still win");
        }
        if (log.leadership().leader().filter(successor::equals).isEmpty()) {
            throw new ChangeRejectedException(
                    RejectionReason.MEMBER_NOT_READY, "member " + successor + " is not the leader");
        }
    }

    /** Returns the end of a sentence that says why the transfer has failed; empty if it has not. */
    private Optional<String> requestTransfer(MemberId successor) {
        try {
            // This waits longer than the transfer, which reports the cause when it reaches its time limit.
            members.transferLeadership(successor, TRANSFER_MS).get(2 * TRANSFER_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException e) {
            return Optional.of(" within " + TRANSFER_MS + " ms");
        } catch (ExecutionException e) {
            Object why = e.getCause() instanceof MembershipException failure ? failure.getMessage() : e.getCause();
            return Optional.of(": " + why);
        }
        return Optional.empty();
    }

    /**
     * Waits for a condition that only the leader can judge: to any other member, all followers seem silent. After
     * NO_LEADER the change is retried at the next leader.
     */
    private boolean waitedAsLeader(long timeoutMs, BooleanSupplier condition) throws ChangeRejectedException {
        long term = log.leadership().term();
        boolean isMet = waited(timeoutMs, () -> !leadsIn(term) || condition.getAsBoolean());
        if (!leadsIn(term)) {
            throw new ChangeRejectedException(RejectionReason.NO_LEADER, "this member is no longer the leader");
        }
        return isMet;
    }

    private boolean leadsIn(long term) {
        Leadership now = log.leadership();
        return now.isReadyHere() && now.term() == term;
    }

    /** Waits for a condition, with a time limit. */
    boolean waited(long timeoutMs, BooleanSupplier condition) {
        long end = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!condition.getAsBoolean()) {
            if (ticker.nanos() - end >= 0) {
                return false;
            }
            CompletableFuture<Void> pause = new CompletableFuture<>();
            scheduler.schedule(() -> pause.complete(null), PAUSE_MS);
            // The pause has its own timeout, because the scheduler stops with the member and would then never end it.
            pause.completeOnTimeout(null, 10 * PAUSE_MS, TimeUnit.MILLISECONDS).join();
        }
        return true;
    }

    /** Why an ensemble would not be available with these members, in a few words; empty when it would. */
    private static Optional<String> risk(Membership wanted, Set<MemberId> living) {
        int voters = wanted.voters().size();
        long alive = wanted.voters().stream()
                .map(Member::id)
                .filter(living::contains)
                .count();
        return 2 * alive > voters
                ? Optional.empty()
                : Optional.of("of the " + voters + " voters after the change, " + alive
                        + (alive == 1 ? " answers" : " answer") + ", which is not a majority");
    }
}
