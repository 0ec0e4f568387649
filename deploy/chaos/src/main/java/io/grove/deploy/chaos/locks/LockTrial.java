package io.grove.deploy.chaos.locks;

import io.grove.client.GroveException;
import io.grove.deploy.chaos.locks.HolderProcess.Contender;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One test of a network failure: a client of each kind takes a lock, a waiter queues behind it, and the holders' host
 * is cut off. In some tests, an administrator then kills the holders' sessions.
 */
final class LockTrial {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration WAITER_TIMEOUT = Duration.ofSeconds(30);
    /**
     * How long the network failure lasts after the last waiter has got its lock, so that a holder that still claims its
     * lock is noticed.
     */
    private static final Duration AFTERMATH = Duration.ofMillis(300);
    /** Holders that stall for this duration may lose their locks. */
    private static final Duration STALL = Duration.ofSeconds(1);

    private final LockSite site;
    private final CutPlan plan;
    private final String root;
    private final Map<HolderKind, Contender> holders = new EnumMap<>(HolderKind.class);
    private final Map<HolderKind, Contender> waiters = new EnumMap<>(HolderKind.class);
    private final Map<HolderKind, Long> sessions = new EnumMap<>(HolderKind.class);
    private final List<String> violations = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private long cutAt = ContenderReport.NEVER;
    private Optional<String> leader = Optional.empty();

    /**
     * What an attempt has shown.
     *
     * @param handovers one for each lock that had a waiter
     * @param violations the violated guarantees
     * @param doubts why the attempt does not count, and has to be repeated
     */
    record Result(List<Handover> handovers, List<String> violations, List<String> doubts) {}

    /** Uses locks below a path that no other trial uses. */
    LockTrial(LockSite site, CutPlan plan, String root) {
        this.site = site;
        this.plan = plan;
        this.root = root;
    }

    /** Makes the attempt, and restores the network. */
    Result run() throws EnsembleException, InterruptedException, TimeoutException {
        try (MemberInspector inspector = site.inspector()) {
            if (prepare(inspector)) {
                cut();
            }
        } catch (GroveException | CompletionException e) {
            doubts.add("a request of the campaign failed: " + e.getMessage());
        } catch (TimeoutException e) {
            if (cutAt == ContenderReport.NEVER) {
                throw e;
            }
            violations.add(String.valueOf(e.getMessage()));
        }
        // The holders keep reporting meanwhile: none may claim its lock again once it reconnects.
        site.heal();
        for (Contender contender : everyContender().toList()) {
            contender.stop();
        }
        await("the end of all contenders", () -> everyContender().allMatch(is(ContenderReport::hasEnded)));
        return judge();
    }

    private boolean prepare(MemberInspector inspector)
            throws EnsembleException, InterruptedException, TimeoutException {
        inspector.giveRole(plan.hitsLeader());
        site.steer();
        for (HolderKind kind : HolderKind.values()) {
            holders.put(kind, site.hold(kind, path(kind), plan.timeout()));
        }
        await(
                "the first holders",
                () -> hasAnyLost() || holders.values().stream().allMatch(is(ContenderReport::hasGot)));
        for (HolderKind kind : HolderKind.values()) {
            inspector.owners(path(kind)).forEach(owner -> sessions.put(kind, owner));
            waiters.put(kind, site.queue(kind, path(kind), WAITER_TIMEOUT));
        }
        for (HolderKind kind : HolderKind.values()) {
            await("a waiter behind " + kind.word(), () -> hasAnyLost() || hasWaiter(inspector, kind));
        }
        // A random delay, so that the network failures hit every phase of the heartbeat cycle.
        Thread.sleep(ThreadLocalRandom.current().nextLong(plan.timeout().toMillis() / 3));
        List<Long> attaching = sessions.keySet().stream()
                .filter(HolderKind::attaches)
                .map(sessions::get)
                .toList();
        if (sessions.size() != holders.size() || !inspector.attached().containsAll(attaching)) {
            doubts.add("not every holder was attached at the member");
        }
        if (!inspector.hasRole(plan.hitsLeader())) {
            doubts.add("the member has changed its role");
        }
        holders.forEach((kind, holder) -> noteEarlyLoss(kind.word(), holder));
        waiters.forEach((kind, waiter) -> noteEarlyLoss("the waiter behind " + kind.word(), waiter));
        return doubts.isEmpty();
    }

    private boolean hasWaiter(MemberInspector inspector, HolderKind kind) throws InterruptedException {
        return inspector.contenders(path(kind)).size() == 2;
    }

    private void noteEarlyLoss(String name, Contender contender) {
        if (contender.testimony().hasLost()) {
            doubts.add(name + " before the cut: " + contender.testimony().loss());
        }
    }

    private void cut() throws EnsembleException, InterruptedException, TimeoutException {
        holders.values().forEach(Contender::forgetPauses);
        leader = site.ensemble().leader();
        site.cut(plan.cut());
        cutAt = System.nanoTime();
        if (plan.cut().sparesHolders()) {
            keep();
        }
        if (plan.killsSessions()) {
            await(
                    "answers of the holders",
                    () -> holders.values().stream()
                            .allMatch(is(holder -> holder.hasLost() || holder.lastYes() > cutAt)));
            site.kill(sessions.values());
        }
        await(
                "every lock at its waiter",
                () -> waiters.values().stream().allMatch(is(waiter -> waiter.hasGot() || waiter.hasLost())));
        Thread.sleep(AFTERMATH.toMillis());
    }

    /**
     * Checks that the holders keep their locks until every lease from before the network failure is over. They then
     * release their locks while the failure lasts.
     */
    private void keep() throws EnsembleException, InterruptedException, TimeoutException {
        long leasesOver = cutAt + plan.timeout().plusSeconds(1).toNanos();
        await(
                "answers of the holders",
                () -> holders.values().stream()
                        .allMatch(is(holder -> holder.hasLost() || holder.lastYes() > leasesOver)));
        boolean hasStalled =
                holders.values().stream().anyMatch(is(holder -> holder.longestPauseNanos() >= STALL.toNanos()));
        Map<HolderKind, ContenderReport> keepers = new EnumMap<>(HolderKind.class);
        holders.forEach((kind, holder) -> keepers.put(kind, holder.testimony()));
        // kazoo is exempt: it reports its session as suspended, and so its lock as uncertain, whenever it moves to
        // another member.
        keepers.remove(HolderKind.KAZOO);
        List<Long> moved = site.attachedElsewhere();
        keepers.forEach((kind, keeper) -> {
            if (keeper.hasLost()) {
                String loss = "%s could reach the majority and lost its lock %d ms after the cut (%s)"
                        .formatted(kind.word(), (keeper.lastYes() - cutAt) / 1_000_000, keeper.loss());
                (hasStalled ? doubts : violations).add(hasStalled ? "the machine stalled: " + loss : loss);
            } else if (kind.attaches() && !moved.contains(sessions.get(kind))) {
                doubts.add(kind.word() + " is not attached at another member");
            }
        });
        for (Contender holder : holders.values()) {
            holder.stop();
        }
    }

    private Result judge() {
        // The guaranteed deadline for session expiry does not always apply: an election restarts all timeouts, and a
        // host that merely receives nothing still sends heartbeats.
        boolean isBounded = !plan.hitsLeader() && !plan.cut().sparesHolders() && plan.cut() != Cut.DEAF;
        List<Handover> handovers = new ArrayList<>();
        holders.forEach((kind, holder) -> {
            Contender waiter = waiters.get(kind);
            // Even if no network failure was injected, the lock passed to the waiter by release, and the two must not
            // overlap.
            if (waiter != null) {
                handovers.add(new Handover(kind, holder.testimony(), waiter.testimony()));
            }
        });
        for (Handover handover : handovers) {
            if (handover.isViolation()) {
                violations.add("%s and the next holder overlap for at least %d ms"
                        .formatted(
                                handover.kind().word(),
                                -handover.margin().orElseThrow().toMillis()));
            }
            if (cutAt != ContenderReport.NEVER) {
                handover.doubt(cutAt).ifPresent(doubts::add);
                if (isBounded && handover.isLate(cutAt, plan.timeout())) {
                    List<String> findings = leader.equals(site.ensemble().leader()) ? violations : doubts;
                    String holder = handover.kind().word();
                    findings.add("DEAD_SESSIONS_EXPIRE: the lock of " + holder + " passed on too late");
                }
            }
        }
        return new Result(handovers, violations, doubts);
    }

    private String path(HolderKind kind) {
        return root + "-" + kind.word();
    }

    private Stream<Contender> everyContender() {
        return Stream.concat(holders.values().stream(), waiters.values().stream());
    }

    private boolean hasAnyLost() {
        return everyContender().anyMatch(is(ContenderReport::hasLost));
    }

    private static Predicate<Contender> is(Predicate<ContenderReport> condition) {
        return contender -> condition.test(contender.testimony());
    }

    private interface Condition {
        boolean isMet() throws InterruptedException;
    }

    private void await(String what, Condition condition)
            throws EnsembleException, InterruptedException, TimeoutException {
        Deadline deadline = Deadline.after(TIMEOUT);
        for (site.requireSound(); !condition.isMet(); site.requireSound()) {
            if (deadline.isOver()) {
                throw new TimeoutException("%s: not within %s; without the lock: holders %s, waiters behind %s"
                        .formatted(what, Deadline.seconds(TIMEOUT), withoutLock(holders), withoutLock(waiters)));
            }
            deadline.pause(Duration.ofMillis(50));
        }
    }

    private static List<String> withoutLock(Map<HolderKind, Contender> contenders) {
        return contenders.entrySet().stream()
                .filter(entry -> !entry.getValue().testimony().hasGot())
                .map(entry -> entry.getKey().word())
                .toList();
    }
}
