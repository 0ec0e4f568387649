package io.grove.server.accidents;

import io.grove.ratis.RatisNode;
import io.grove.replication.Membership;
import io.grove.server.time.SystemTicker;
import io.grove.server.time.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator's view of an ensemble under write load, with checks of its guarantees ({@link Promise}). Used by one
 * thread.
 */
final class Ensemble implements AutoCloseable {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(40);
    private static final long WRITE_PAUSE_MS = 500;
    /** The host counts as busy if this thread's sleeps overrun by this much on average. */
    private static final long BUSY_MS = 2;

    private static final int ROUNDS_MAX = 5;

    private final Ticker ticker = new SystemTicker();
    private final Site site;
    private final Writes writes;
    private final Duration limit;
    private final Consumer<String> notes;
    private final Thread writer = new Thread(this::keepWriting, "accidents-writer");
    private final CountDownLatch closed = new CountDownLatch(1);
    /** Machines that are allowed to exit: their directory is foreign or incomplete, or they are being removed. */
    private final Set<Machine> mayExit = new HashSet<>();

    private volatile Promise.@Nullable Broken brokenForWriter;
    private Membership list = new Membership(-1, false, List.of(), List.of());
    private long pauses;
    private long lateNanos;

    /**
     * Creates the ensemble without starting it.
     * @param limit the timeout for anything that is guaranteed to happen
     * @param notes receives the log lines that describe the test run
     */
    Ensemble(Site site, Duration limit, Consumer<String> notes) {
        this.site = site;
        this.writes = new Writes(site.domain() + "-");
        this.limit = limit;
        this.notes = notes;
    }

    /** Bootstraps the ensemble with these members, and starts writing. */
    void begin(List<String> ids) {
        List<Machine> initialMembers = ids.stream().map(site::add).toList();
        for (Machine initialMember : initialMembers) {
            initialMember.configure(initialMembers, false);
            site.hosts().publish(initialMember.name(), initialMember.address());
        }
        start(initialMembers);
        settle();
        writer.start();
    }

    /** Writes through any member that reports ready, even if it was removed or has the wrong directory. */
    private void keepWriting() {
        try {
            while (!closed.await(WRITE_PAUSE_MS, TimeUnit.MILLISECONDS)) {
                var _ = writeAnywhere();
            }
        } catch (Promise.Broken broken) {
            brokenForWriter = broken;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean writeAnywhere() {
        List<Machine> ready = site.ready();
        return !ready.isEmpty()
                && writes.write(ready.get(ThreadLocalRandom.current().nextInt(ready.size())));
    }

    Site site() {
        return site;
    }

    Writes writes() {
        return writes;
    }

    Duration limit() {
        return limit;
    }

    void note(String line) {
        notes.accept(line);
    }

    /** The committed member list at the last {@link #awaitList}. */
    Membership list() {
        return list;
    }

    List<Machine> voters() {
        return site.of(list.voters());
    }

    List<Machine> listeners() {
        return site.of(list.listeners());
    }

    List<Machine> members() {
        return site.of(list.all().toList());
    }

    /** The running machine that leads in the highest term. */
    Optional<Machine> leader() {
        return site.running().stream()
                .filter(machine -> machine.log().orElseThrow().leadership().isReadyHere())
                .max(Comparator.comparingLong(
                        machine -> machine.log().orElseThrow().status().term()));
    }

    Set<Machine> mayExit() {
        return mayExit;
    }

    /**
     * Starts the machines that are not running. A joining member starts last, because its startup waits for a response.
     */
    void start(Collection<Machine> machines) {
        List<Machine> ordered = new ArrayList<>(machines);
        ordered.removeIf(Machine::runs);
        ordered.sort(Comparator.comparing(machine -> machine.joins() && !isSound(machine)));
        for (Machine machine : ordered) {
            if (site.running().stream().anyMatch(other -> other.address().equals(machine.address()))) {
                machine.moveTo(site.hosts().newAddress());
            }
            note("start " + machine + " at " + machine.address());
            if (!machine.start()) {
                ended(machine);
            }
        }
    }

    void crash(Collection<Machine> machines) {
        List<Machine> victims = machines.stream().filter(Machine::runs).toList();
        if (!victims.isEmpty()) {
            note("crash " + victims);
            site.crash(victims);
        }
    }

    /** Crashes all other machines, and then starts these. */
    void runOnly(Collection<Machine> machines) {
        crash(site.running().stream().filter(other -> !machines.contains(other)).toList());
        start(machines);
    }

    private boolean isSound(Machine machine) {
        return list.contains(machine.memberId()) && !mayExit.contains(machine);
    }

    private void ended(Machine machine) {
        note(machine + " ends: " + machine.lastEnd());
        if (isSound(machine)) {
            throw Promise.SOUND_MEMBERS_SERVE.broken(machine + " ends: " + machine.lastEnd());
        }
    }

    /** Waits until a write is acknowledged; the caller knows that a majority runs. */
    void awaitWrite() {
        await(Promise.A_MAJORITY_ELECTS, () -> site.running() + " run, and take no write", this::writeAnywhere);
    }

    /** Waits until a leader has a committed member list, and remembers it. */
    void awaitList() {
        await(Promise.A_MAJORITY_ELECTS, () -> site.running() + " run, and no leader commits its list", () -> {
            Optional<Membership> settled = leader().flatMap(Machine::log)
                    .map(RatisNode::membership)
                    .filter(found -> found.isSettled() && found.index() >= list.index());
            settled.ifPresent(found -> list = found);
            return settled.isPresent();
        });
    }

    /** Checks everything that must hold while a majority runs. */
    void settle() {
        awaitWrite();
        awaitList();
        for (Machine machine : site.running()) {
            if (isSound(machine)) {
                await(
                        Promise.SOUND_MEMBERS_SERVE,
                        () -> machine + " does not serve with " + Site.text(list),
                        () -> machine.isReady() && hasList(machine) && writes.read(machine));
            } else if (machine.isReady()) {
                var _ = writes.read(machine);
            }
        }
    }

    private boolean hasList(Machine machine) {
        Membership own = machine.log().orElseThrow().membership();
        return Site.ids(own.voters()).equals(Site.ids(list.voters()))
                && Site.ids(own.listeners()).equals(Site.ids(list.listeners()));
    }

    /** Gives the running members time to do something wrong: every ready member must serve correct data. */
    void watch(Duration time) {
        boolean _ = within(time, () -> {
            site.ready().forEach(machine -> {
                boolean unusedResponse = writes.read(machine);
            });
            LockSupport.parkNanos(8 * POLL_NS);
            return false;
        });
    }

    /**
     * Waits for a condition that a {@link Promise} guarantees. Members cannot elect a leader on a host that is too busy
     * for their timeouts, so the time limit restarts, a few times, if this thread was woken late.
     */
    void await(Promise promise, Supplier<String> otherwise, BooleanSupplier condition) {
        for (int round = 1; ; round++) {
            long pausesBefore = pauses;
            long lateBefore = lateNanos;
            if (within(limit, condition)) {
                return;
            }
            long lateMs = TimeUnit.NANOSECONDS.toMillis(lateNanos - lateBefore) / Math.max(1, pauses - pausesBefore);
            String text = "%s, after %d s; pauses ended %d ms late"
                    .formatted(otherwise.get(), round * limit.toSeconds(), lateMs);
            if (lateMs < BUSY_MS || round == ROUNDS_MAX) {
                throw promise.broken(text);
            }
            note("the machine is busy: " + text);
        }
    }

    /** Waits for a condition, and notices members that exit meanwhile; returns whether the condition came true. */
    boolean within(Duration time, BooleanSupplier condition) {
        long end = ticker.nanos() + time.toNanos();
        while (true) {
            Promise.Broken broken = brokenForWriter;
            if (broken != null) {
                throw broken;
            }
            site.machines().stream().filter(Machine::hasJustEnded).forEach(this::ended);
            if (condition.getAsBoolean()) {
                return true;
            }
            long now = ticker.nanos();
            if (now - end > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL_NS);
            pauses++;
            lateNanos += ticker.nanos() - now - POLL_NS;
        }
    }

    @Override
    public void close() {
        closed.countDown();
        site.close();
    }
}
