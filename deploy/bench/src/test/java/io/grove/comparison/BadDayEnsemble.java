package io.grove.comparison;

import io.grove.comparison.badday.CaseLogs;
import io.grove.comparison.badday.CaseResult;
import io.grove.comparison.badday.Loss;
import io.grove.comparison.badday.NativeHolders;
import io.grove.deploy.chaos.environment.SlowSyncs;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** One system's ensemble, which is reused from case to case. Any thread may close it; no member starts after that. */
final class BadDayEnsemble implements AutoCloseable {
    /** Five JVMs of each system start at once, possibly on two cores. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration PROBE = Duration.ofMillis(100);

    private final String name;
    private final ComparedSystem system;
    private final LongSupplier term;
    private final SlowSyncs syncs;
    private final Optional<NativeHolders> holders;
    private final Optional<List<String>> nativeAddresses;
    private final CaseLogs logs;
    private final Set<ChildProcess> started = ConcurrentHashMap.newKeySet();
    private final Set<ChildProcess> signaled = ConcurrentHashMap.newKeySet();
    private boolean isClosed;

    /** Starts nothing yet. The name is {@link CaseResult#GROVE} or {@link CaseResult#ZOOKEEPER}. */
    BadDayEnsemble(String name, Path directory, Launcher launcher, Hosts hosts) throws Exception {
        this.name = name;
        syncs = SlowSyncs.in(Files.createDirectories(directory.resolve("syncs")));
        Path members = Files.createDirectories(directory.resolve("members"));
        logs = new CaseLogs(members, name);
        if (name.equals(CaseResult.GROVE)) {
            GroveSystem grove = new GroveForZooKeeperClients(members, launcher, JvmTerms.DEFAULT, hosts.with(syncs));
            system = grove;
            term = grove::term;
            holders = Optional.of(new NativeHolders(launcher, grove.addresses(), members));
            nativeAddresses = Optional.of(List.of(grove.addresses().split(",", -1)));
        } else {
            ZooKeeperSystem zooKeeper = new ZooKeeperSystem(members, JvmTerms.DEFAULT, hosts.with(syncs));
            system = zooKeeper;
            term = zooKeeper::epoch;
            holders = Optional.empty();
            nativeAddresses = Optional.empty();
        }
    }

    String name() {
        return name;
    }

    ComparedSystem system() {
        return system;
    }

    /** Each member's address for Grove's own protocol; empty for ZooKeeper. */
    Optional<List<String>> nativeAddresses() {
        return nativeAddresses;
    }

    SlowSyncs syncs() {
        return syncs;
    }

    /** The highest term or epoch that a member reports; zero if none responds. */
    long term() {
        return term.getAsLong();
    }

    /** Starts each member that is not running, and waits until all are ready. */
    void heal() throws Exception {
        boolean isFirst = started.isEmpty();
        for (ChildProcess process : signaled) {
            process.stop();
        }
        started.removeIf(process -> !process.isAlive());
        signaled.clear();
        for (String member : system.memberIds()) {
            if (isFirst || !system.process(member).isAlive()) {
                start(member);
            }
        }
        Deadline deadline = Deadline.after(START_TIMEOUT);
        // A member may exit late because of the last case, so this keeps restarting members while it waits.
        while (!system.memberIds().stream().allMatch(system::isReady) && !deadline.isOver()) {
            deadline.pause(PROBE);
            restartExited();
        }
        system.awaitReady(deadline);
        if (isFirst) {
            EqualTerms.require(system);
        }
    }

    private void restartExited() throws Exception {
        for (String member : system.memberIds()) {
            ChildProcess process = system.process(member);
            if (!process.isAlive()) {
                Ensembles.report("%s %s exited between cases: %s".formatted(name, member, process.lastErrorLine()));
                started.remove(process);
                start(member);
            }
        }
    }

    private synchronized void start(String member) throws Exception {
        if (isClosed) {
            throw new EnsembleException("the comparison is being stopped");
        }
        system.restart(member);
        started.add(system.process(member));
    }

    /** Returns a member's process, whose exit is expected from now on, unless it has exited already. */
    ChildProcess toSignal(String member) {
        ChildProcess process = system.process(member);
        if (process.isAlive()) {
            signaled.add(process);
        }
        return process;
    }

    /** Stops a member with SIGTERM and starts it again; returns whether it was ready by the deadline. */
    boolean restart(String member, Deadline deadline) throws Exception {
        toSignal(member).stop();
        start(member);
        while (!system.isReady(member)) {
            if (deadline.isOver() || !system.process(member).isAlive()) {
                return false;
            }
            deadline.pause(PROBE);
        }
        return true;
    }

    void acquireNativeLocks(Deadline deadline) throws Exception {
        if (holders.isPresent()) {
            holders.get().acquire(deadline);
        }
    }

    /** The members that have exited by themselves in this case, and the losses of Grove's native lock holders. */
    Map<Loss, Integer> losses() {
        Map<Loss, Integer> losses =
                new HashMap<>(holders.map(NativeHolders::losses).orElse(Map.of()));
        losses.put(Loss.MEMBER, exitedMembers());
        return losses;
    }

    /** Counts the members that have exited by themselves, or do not serve by the deadline. The latter are killed. */
    int failedMembers(Deadline deadline) throws InterruptedException {
        List<String> stuck = stuckMembers();
        while (!stuck.isEmpty() && !deadline.isOver()) {
            deadline.pause(PROBE);
            stuck = stuckMembers();
        }
        for (String member : stuck) {
            system.process(member).kill();
        }
        return exitedMembers();
    }

    private List<String> stuckMembers() {
        return system.memberIds().stream()
                .filter(member -> system.process(member).isAlive() && !system.isReady(member))
                .toList();
    }

    private int exitedMembers() {
        List<ChildProcess> exited = started.stream()
                .filter(process -> !process.isAlive() && !signaled.contains(process))
                .toList();
        exited.forEach(process ->
                Ensembles.report("%s %s exited with code %d".formatted(name, process.name(), process.exitCode())));
        return exited.size();
    }

    void copyLogsTo(Path directory) throws IOException {
        logs.copyTo(directory);
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        holders.ifPresent(NativeHolders::close);
        try {
            // A paused or stalled member would not respond to SIGTERM.
            for (ChildProcess process : started) {
                process.kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        system.close();
    }
}
