package io.grove.server.members;

import io.grove.api.internal.health.InitialMembers;
import io.grove.command.FeatureLevel;
import io.grove.ratis.RatisNode;
import io.grove.ratis.directory.StartRejectedException;
import io.grove.ratis.directory.StartRejectedException.Reason;
import io.grove.replication.HostPort;
import io.grove.replication.Member;
import io.grove.server.members.FirstStart.Response;
import io.grove.server.members.FirstStart.Step;
import io.grove.server.request.RejectionReason;
import io.grove.server.time.Ticker;
import io.grove.thread.Daemons;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member whose data directory is empty, or an old copy. It polls the other members until it may bootstrap or join an
 * ensemble, see {@link FirstStart}; until then its log does not run, so that it takes part in no vote. It is the first
 * to bootstrap only on an operator's order, because empty directories may also be volumes that were lost.
 */
public final class Newcomer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Newcomer.class);
    private static final long PAUSE_MIN_MS = 100;
    private static final long PAUSE_MAX_MS = 1_000;
    /** The pause between two polls is the time waited so far divided by this number, within limits. */
    private static final long PAUSE_SHARE = 20;

    /** The pause between two polls while the member only waits for an order to create the ensemble. */
    private static final long ORDER_POLL_MS = 250;

    private static final long JOIN_MS = 30_000;
    /**
     * How long to listen for calls from an existing ensemble before bootstrapping alone. An ensemble calls a missing
     * member every second.
     */
    private static final long LISTEN_MS = 3_000;

    private static final long CLOSE_MS = 10_000;
    private final Member self;
    private final Rules rules;
    private final RatisNode log;
    private final MemberPoll poll;
    private final Readmission readmission;
    private final Ticker ticker;
    private final Consumer<String> failed;
    private final WaitNotice notice;
    private final InitRequests initRequests = new InitRequests();
    private final Thread asking = Daemons.create("grove-first-start", this::run);
    private final CountDownLatch closed = new CountDownLatch(1);
    /** Completes when the caller of {@link #start} need not wait any longer. */
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    private volatile OptionalLong openedNanos = OptionalLong.empty();
    private long begunNanos;
    private volatile int commonLevel = FeatureLevel.BASELINE;

    /**
     * The settings that apply to an empty directory.
     *
     * @param entry what the member may do
     * @param rejoinsAutomatically whether it requests readmission automatically when its directory was lost; otherwise
     *     an administrator has to do that
     * @param named the other members in the settings
     * @param restores whether the settings name a backup, so that a new ensemble is intended
     */
    public record Rules(Entry entry, boolean rejoinsAutomatically, List<Member> named, boolean restores) {}

    /** What a member with an empty directory may do. */
    public enum Entry {
        /** The member may bootstrap an ensemble with the others. */
        BEGIN,
        /** The member bootstraps an ensemble after {@link #init}, or if its directory has an init file. */
        ON_REQUEST,
        /** The settings list a number of members with which no ensemble can begin. */
        WAIT,
        /** The member joins an existing ensemble. */
        JOIN
    }

    /**
     * Creates the newcomer; nothing runs yet.
     *
     * @param failed receives the reason when the member cannot start after {@link #start} has returned
     */
    public Newcomer(
            Member self, Rules rules, RatisNode log, MemberCalls calls, Ticker ticker, Consumer<String> failed) {
        this.self = self;
        this.rules = rules;
        this.log = log;
        this.poll = new MemberPoll(self, rules.named(), rules.restores(), log, calls);
        this.readmission = new Readmission(self, calls);
        this.ticker = ticker;
        this.failed = failed;
        this.notice = new WaitNotice(self.id());
    }

    /**
     * Starts polling. Returns immediately, because the other members must be able to reach this member too. However, a
     * joining member waits until it has found the ensemble, and a member that may bootstrap, and that no other member
     * can know, does so right away.
     *
     * @throws StartRejectedException when the member cannot start
     */
    public void start() throws StartRejectedException {
        poll.recall();
        if (mayBegin()
                && poll.noted().isEmpty()
                && rules.named().isEmpty()
                && !poll.knowsEnsemble()
                && !listensFirst()) {
            commonLevel = log.knownFeatureLevel();
            log.start();
            entered(true);
            return;
        }
        if (rules.entry() != Entry.JOIN) {
            settled.complete(null);
        }
        asking.start();
        try {
            settled.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StartRejectedException rejected) {
                throw rejected;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartRejectedException(Reason.NO_ENSEMBLE, "interrupted while it asked the other members");
        }
    }

    /**
     * Creates the ensemble, if all initial members respond and have empty data directories.
     *
     * @return whether the ensemble was created; false if it already exists. Fails with a {@link
     *     ChangeRejectedException}, whose reason is NO_LEADER if a later attempt may succeed
     */
    public CompletableFuture<Boolean> init() {
        return initRequests.add();
    }

    private boolean mayBegin() {
        return switch (rules.entry()) {
            case BEGIN -> true;
            case ON_REQUEST -> initRequests.isPending() || log.directory().hasInitFile();
            case WAIT, JOIN -> false;
        };
    }

    private void entered(boolean isCreated) {
        log.directory().deleteInitFile();
        initRequests.end(isCreated);
    }

    /** Other members can call this member from now on. */
    public void portOpened() {
        openedNanos = OptionalLong.of(ticker.nanos());
    }

    private boolean hasListened() {
        return openedNanos.stream().anyMatch(at -> TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - at) >= LISTEN_MS);
    }

    /**
     * Whether this member, which would bootstrap an ensemble alone, first waits for calls from members on other hosts.
     * The file that lists those members may have been lost with its data directory.
     */
    private boolean listensFirst() {
        return rules.named().isEmpty()
                && !rules.restores()
                && !HostPort.isLoopback(HostPort.parse(self.peerAddress()).host());
    }

    /**
     * Before a restart: rejects a member that is meant to join an ensemble, but would serve one of its own.
     *
     * @throws StartRejectedException if the member has {@code join=true}, and is the only member of its directory's
     *     ensemble
     */
    public void requireJoinable() throws StartRejectedException {
        boolean isSoleInitialMember = log.directories().keySet().equals(Set.of(self.id()));
        if (rules.entry() == Entry.JOIN
                && isSoleInitialMember
                && log.directory().lastMembers().size() <= 1) {
            throw new StartRejectedException(
                    Reason.OTHER_CLUSTER,
                    "join=true, but the data directory holds a one-member ensemble: start with an empty directory to"
                            + " join, or set join=false to serve this data");
        }
    }

    /** After a restart: asks to become a voter again if this member was one before it lost its data directory. */
    public void resume() {
        entered(false);
        if (rules.rejoinsAutomatically() && log.directory().hadVote()) {
            settled.complete(null);
            asking.start();
        }
    }

    /** What this member waits for before it takes part, as a human-readable sentence; empty once it is admitted. */
    public String waitsFor() {
        return log.isAdmitted() ? "" : notice.reason();
    }

    private void run() {
        begunNanos = ticker.nanos();
        notice.begin(begunNanos);
        try {
            if (!log.isAdmitted()) {
                enter();
                settled.complete(null);
            }
            while (rules.rejoinsAutomatically() && log.directory().hadVote()) {
                requestVote();
                pause(PAUSE_MAX_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (StartRejectedException e) {
            initRequests.reject(RejectionReason.MEMBER_NOT_READY, String.valueOf(e.getMessage()));
            if (!settled.completeExceptionally(e) && closed.getCount() > 0) {
                failed.accept(String.valueOf(e.getMessage()));
            }
        }
        settled.complete(null);
    }

    private void enter() throws InterruptedException, StartRejectedException {
        UUID own = log.groupId();
        @Nullable Step before = null;
        while (true) {
            List<Response> responses = poll.query();
            Step step = FirstStart.decide(
                    new FirstStart.Self(
                            self,
                            own,
                            log.directories(),
                            rules.entry() != Entry.JOIN,
                            log.directory().isOutdated()),
                    responses);
            boolean hasNewMembers = poll.learn(responses);
            if (hasEnsemble(responses) && !(step instanceof Step.Begin)) {
                // An order to create the ensemble must not outlast the proof that it exists.
                log.directory().deleteInitFile();
                initRequests.answer(false);
            }
            switch (step) {
                case Step.Begin begin -> {
                    boolean isFirst = !hasEnsemble(responses);
                    if (isFirst && !mayBegin()) {
                        awaitOrder();
                    } else if (listensFirst() && !hasListened()) {
                        notice.set("its data directory is empty, and it listens for calls from an existing ensemble");
                        pause(PAUSE_MIN_MS);
                    } else if (begin.equals(before)) {
                        begin(begin, responses);
                        entered(isFirst);
                        return;
                    }
                }
                case Step.Join join -> {
                    join(join);
                    entered(false);
                    return;
                }
                case Step.Reject rejection -> throw new StartRejectedException(Reason.OTHER_MEMBER, rejection.reason());
                case Step.Return lost -> {
                    if (lost.leader().membership().hasVoter(self.id())) {
                        log.directory().missVote();
                    }
                    if (rules.rejoinsAutomatically()) {
                        readmission.request(lost.leader());
                    }
                    await(new Step.Wait(lost.reason(), lost.leader().groupId()));
                }
                case Step.Wait wait -> {
                    if (!hasNewMembers) {
                        await(wait);
                    }
                }
            }
            before = step;
        }
    }

    private static boolean hasEnsemble(List<Response> responses) {
        return responses.stream()
                .anyMatch(response ->
                        response.description() != null && response.description().isAdmitted());
    }

    /** Waits while all members have empty directories, and no new ensemble has been requested. */
    private void awaitOrder() throws InterruptedException {
        String problem = "no member has data: mount the right volumes, or ";
        if (rules.entry() == Entry.WAIT) {
            problem += "list " + InitialMembers.COUNTS + " members for a new ensemble";
            initRequests.reject(RejectionReason.BAD_ARGUMENTS, problem);
        } else {
            problem += "create a new ensemble with 'grove init'";
        }
        notice.report(problem, ticker.nanos());
        pause(ORDER_POLL_MS);
    }

    private void begin(Step.Begin begin, List<Response> responses) throws StartRejectedException {
        LOG.info("event=ensemble_bootstrap member={}: creating a new ensemble", self.id());
        commonLevel = FirstStart.commonLevel(log.knownFeatureLevel(), responses);
        log.begin(begin.directories());
    }

    /**
     * The feature level that all members are known to support: that of the initial members if this process bootstrapped
     * the ensemble, and otherwise the baseline.
     */
    public int commonLevel() {
        return commonLevel;
    }

    private void join(Step.Join join) throws StartRejectedException {
        notice.set("waits to be added: grove members add " + self.peerAddress());
        log.join(join.introduction());
        LOG.info("event=join_pending member={}: {}", self.id(), notice.reason());
    }

    /**
     * Asks the leader to make this member a voter again. This member is already running, so a foreign process at
     * another member's address is no reason to exit.
     */
    private void requestVote() throws InterruptedException {
        if (readmission.isPending()) {
            return;
        }
        try {
            FirstStart.leader(poll.query()).ifPresent(readmission::request);
        } catch (StartRejectedException e) {
            LOG.warn("event=return_refused member={} reason=\"{}\"", self.id(), e.getMessage());
        }
    }

    private void await(Step.Wait step) throws InterruptedException, StartRejectedException {
        long now = ticker.nanos();
        long waitedMs = TimeUnit.NANOSECONDS.toMillis(now - begunNanos);
        boolean isKnown = poll.knowsEnsemble();
        String tlsFailure = poll.tlsFailure();
        log.directory().seek(step.groupId());
        if (isKnown) {
            settled.complete(null);
        } else if (rules.entry() == Entry.JOIN && waitedMs > JOIN_MS) {
            throw new StartRejectedException(
                    Reason.NO_ENSEMBLE,
                    "join=true, but this member found no ensemble: " + step.reason()
                            + (tlsFailure.isEmpty() ? "; the setting members must name a running member" : tlsFailure));
        }
        String reason = isKnown || poll.noted().isEmpty()
                ? step.reason()
                : step.reason() + "; to start a new ensemble without the members in file "
                        + log.directory().note().file() + ", delete it";
        notice.report(reason + tlsFailure, now);
        initRequests.reject(RejectionReason.NO_LEADER, reason + tlsFailure);
        pause(Math.min(PAUSE_MAX_MS, Math.max(PAUSE_MIN_MS, waitedMs / PAUSE_SHARE)));
    }

    private void pause(long ms) throws InterruptedException {
        if (closed.await(ms, TimeUnit.MILLISECONDS)) {
            throw new InterruptedException("the member is stopping");
        }
    }

    /** Stops polling. The log may have been started just before. */
    @Override
    public void close() {
        closed.countDown();
        asking.interrupt();
        Daemons.join(asking, CLOSE_MS);
    }
}
