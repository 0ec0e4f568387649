package io.grove.comparison;

import static io.grove.comparison.WriteClock.CLOCK;

import io.grove.comparison.BadDayFaults.Revert;
import io.grove.comparison.badday.BadDay;
import io.grove.comparison.badday.Choices;
import io.grove.comparison.badday.CuratorClients;
import io.grove.comparison.badday.FaultKind;
import io.grove.comparison.badday.Loss;
import io.grove.comparison.badday.Operation;
import io.grove.comparison.badday.Outcome;
import io.grove.ensemble.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Takes one healthy ensemble through one case. */
final class BadDayTrial implements AutoCloseable {
    private static final Duration OBSERVATION_MIN = Duration.ofSeconds(10);
    private static final Duration OBSERVATION_MAX = Duration.ofSeconds(60);
    /** The observation after the last event, which may cause a late election. */
    private static final Duration AFTERMATH = Duration.ofSeconds(3);
    /** How long the clients get to catch up after the fault; longer than a session lasts without a connection. */
    private static final Duration CONVERGENCE_MAX = Duration.ofSeconds(20);
    /** A burst occupies a slow link for a second, so bursts at this interval fill the link's queue. */
    private static final Duration BURST_INTERVAL = Duration.ofMillis(750);

    private static final Duration LOAD_INTERVAL = Duration.ofMillis(2);

    private static final Duration POLL = Duration.ofMillis(20);

    private final BadDay day;
    private final Choices choices;
    private final BadDayFaults faults;
    private final BadDayEnsemble ensemble;
    private final CuratorClients clients;
    private final ExecutorService background = Executors.newCachedThreadPool();
    /** The leader comes first, and a member that is down comes last. */
    private final List<String> roles;

    private final List<String> running;

    BadDayTrial(Choices choices, BadDayFaults faults) throws Exception {
        this.choices = choices;
        this.faults = faults;
        day = choices.day();
        ensemble = faults.ensemble();
        clients = new CuratorClients("/" + day.name(), choices.random("clients"));
        roles = choices.roles(ensemble.system().memberIds(), ensemble.system().leader());
        running = roles.subList(0, roles.size() - (day.operation() == Operation.DOWN ? 1 : 0));
    }

    String systemName() {
        return ensemble.name();
    }

    /** Describes which member has which role, for reading the logs. */
    String describe() {
        String down = running.size() < roles.size() ? ", down " + roles.get(running.size()) : "";
        return "%s: leader %s, followers %s%s"
                .formatted(ensemble.name(), roles.get(0), String.join(" ", running.subList(1, running.size())), down);
    }

    /** Does everything that precedes the fault. */
    void prepare() throws Exception {
        for (String member : roles.subList(running.size(), roles.size())) {
            ensemble.toSignal(member).stop();
        }
        Deadline deadline = Deadline.after(Ensembles.TIMEOUT);
        ensemble.acquireNativeLocks(deadline);
        clients.start(roles.stream().map(ensemble.system()::address).toList(), running.size(), deadline);
    }

    /** Runs the case. Afterwards the fault has ended, but stopped members are still down. */
    Outcome run() throws Exception {
        long termBefore = ensemble.term();
        List<Revert> active = new ArrayList<>();
        Duration outage;
        boolean hasRecovered;
        try (BadDayWriters writers = new BadDayWriters(clients, running.size())) {
            Deadline.after(Ensembles.TIMEOUT).await("the first writes", writers::haveAllWritten);
            long begin = CLOCK.nanos();
            hasRecovered = observe(writers, active);
            outage = writers.longestOutageSince(begin);
        } finally {
            background.shutdownNow();
            for (Revert revert : active) {
                revert.run();
            }
        }
        Map<Loss, Integer> losses = new HashMap<>(clients.finish(Deadline.after(CONVERGENCE_MAX)));
        losses.putAll(ensemble.losses());
        return new Outcome(outage, hasRecovered, Math.max(0, ensemble.term() - termBefore), losses);
    }

    /**
     * Starts the fault and the operation, and returns whether writes succeed afterwards. A fault that does not end by
     * itself stays in {@code active}, because the system has to recover in spite of it.
     */
    private boolean observe(BadDayWriters writers, List<Revert> active) throws Exception {
        Deadline limit = Deadline.after(OBSERVATION_MAX);
        Deadline minimum = Deadline.after(OBSERVATION_MIN);
        Future<Boolean> operation = background.submit(this::operate);
        List<Future<?>> ends = new ArrayList<>();
        List<List<String>> groups = day.target().groups(running);
        Deadline secondGroup = Deadline.after(choices.stagger());
        for (int i = 0; i < groups.size(); i++) {
            if (i > 0) {
                waitFor(secondGroup);
            }
            Deadline end = Deadline.after(day.time());
            Revert revert = faults.inject(day, groups.get(i));
            if (day.kind().endsByItself()) {
                ends.add(background.submit(() -> revertAt(end, revert)));
            } else {
                active.add(revert);
            }
        }
        if (day.kind() == FaultKind.LINK) {
            Future<?> _ = background.submit(this::fillLinks);
        } else if (day.kind() == FaultKind.LOAD) {
            Future<?> _ = background.submit(this::sustainLoad);
        }
        for (Future<?> end : ends) {
            end.get();
        }
        boolean hasOperated = operation.get();
        if (day.operation() == Operation.ROLLING) {
            limit = Deadline.after(OBSERVATION_MAX);
        }
        // Replies to writes from before the operation can arrive up to two syncs later, and prove no recovery.
        waitFor(limit.within(
                day.kind() == FaultKind.SYNC ? AFTERMATH.plus(day.time().multipliedBy(2)) : AFTERMATH));
        waitFor(minimum);
        return hasOperated && awaitWrite(writers, limit);
    }

    private static boolean awaitWrite(BadDayWriters writers, Deadline limit) throws InterruptedException {
        long now = CLOCK.nanos();
        while (!writers.hasWriteSince(now) && !limit.isOver()) {
            limit.pause(POLL);
        }
        return writers.hasWriteSince(now);
    }

    private static boolean revertAt(Deadline end, Revert revert) throws Exception {
        waitFor(end);
        revert.run();
        return true;
    }

    /**
     * Returns whether the operation was completed. In a rolling restart each member has its own time limit, because
     * five healthy members can take more than a minute.
     */
    private boolean operate() throws Exception {
        waitFor(Deadline.after(choices.operationDelay()));
        switch (day.operation()) {
            case NONE, DOWN -> {}
            case CRASH -> ensemble.toSignal(roles.getLast()).kill();
            case KILL -> ensemble.toSignal(roles.get(0)).kill();
            case STOP -> ensemble.toSignal(roles.get(0)).terminate();
            case ROLLING -> {
                for (int i = roles.size() - 1; i >= 0; i--) {
                    if (!ensemble.restart(roles.get(i), Deadline.after(OBSERVATION_MAX))) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Sends bursts of large writes, one burst at a time, until the observation ends. */
    private boolean fillLinks() throws Exception {
        while (!background.isShutdown()) {
            Deadline next = Deadline.after(BURST_INTERVAL);
            clients.writeLarge(day.severity()).get();
            waitFor(next);
        }
        return true;
    }

    /** Sends small writes at a fixed rate, whether or not earlier ones have replies, until the observation ends. */
    private boolean sustainLoad() throws Exception {
        Deadline begun = Deadline.after(Duration.ZERO);
        for (long sent = 0; !background.isShutdown(); sent++) {
            waitFor(Deadline.after(LOAD_INTERVAL.multipliedBy(sent).minus(begun.elapsed())));
            clients.writeSmall();
        }
        return true;
    }

    private static void waitFor(Deadline deadline) throws InterruptedException {
        deadline.pause(deadline.remaining());
    }

    @Override
    public void close() throws IOException {
        background.shutdownNow();
        clients.close();
    }
}
