package io.grove.tools.demo;

import static io.grove.ensemble.Deadline.seconds;
import static java.util.Objects.requireNonNull;

import io.grove.Grove;
import io.grove.client.BlockingGrove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.MemberStatus;
import io.grove.client.ReadOptions;
import io.grove.client.WatchMode;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import io.grove.tools.load.LoadReport;
import io.grove.tools.load.WriteLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The demo: real processes, real kills, and a check of every claim. Each step throws an exception when its claim does
 * not hold. Steps run on one thread; any thread may call {@link #close} at any time.
 */
final class Demo implements AutoCloseable {
    static final int STEPS = 8;

    private static final String ROOT = "/demo";
    private static final String WORKERS = ROOT + "/workers";
    private static final String LOCK = ROOT + "/lock";
    private static final String WRITES = ROOT + "/writes";
    /** The timeout of a step. It is meant only for hangs: a busy machine may need ten times as long as an idle one. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(2);

    private static final long WORKER_TIMEOUT_MS = 3000;
    private static final WriteLoad.Rate RATE = new WriteLoad.Rate(2, 500, 64);

    private final Narrator narrator;
    private final DemoSummary summary;
    private final Path directory;
    private final Deadline deadline;
    private final LocalEnsemble ensemble;
    private final Contenders contenders;
    private @Nullable GroveClient client;
    private @Nullable ChangeWatcher watcher;
    private @Nullable WriteLoad load;
    private String killed = "";

    Demo(Narrator narrator, DemoSummary summary, Launcher launcher, Path directory, Deadline deadline)
            throws EnsembleException {
        this.narrator = narrator;
        this.summary = summary;
        this.directory = directory;
        this.deadline = deadline;
        this.ensemble =
                LocalEnsemble.at(EnsembleLayout.atFreePorts(directory, 3), launcher, List.of("--development=true"));
        this.contenders = new Contenders(narrator, launcher, directory.resolve("workers"), ensemble.layout());
    }

    /** All steps, in order. */
    void run(boolean requirePython)
            throws DemoFailure, EnsembleException, TimeoutException, InterruptedException, IOException {
        startMembers();
        startWorkers(requirePython);
        WriteLoad writes = startWriting();
        killLeader(writes);
        killLockHolder();
        restartMember();
        compareWrites(writes);
        compareDigests();
    }

    private void startMembers() throws EnsembleException, TimeoutException, InterruptedException {
        narrator.step("Start three members as separate processes");
        ensemble.startAll();
        ensemble.awaitStart(narrator::printInStep);
        String leader = ensemble.awaitLeader(step());
        for (MemberPorts member : ensemble.layout().members()) {
            narrator.printInStep("%s: pid %d, clients at %s:%d%s"
                    .formatted(
                            member.id(),
                            ensemble.process(member.id()).pid(),
                            EnsembleLayout.HOST,
                            member.client(),
                            member.id().equals(leader) ? ", leads" : ""));
        }
    }

    private void startWorkers(boolean requirePython)
            throws DemoFailure, EnsembleException, TimeoutException, InterruptedException, IOException {
        narrator.step("Register workers as ephemerals; they contend for a lock; a watcher sees every change");
        GroveClient watching = Grove.connect(
                ClientConfig.of(ensemble.layout().clientAddresses()).withClientName("demo"));
        client = watching;
        BlockingGrove grove = watching.blocking();
        for (String path : List.of(ROOT, WORKERS, LOCK)) {
            grove.create(path, null, CreateOptions.persistent());
        }
        ChangeWatcher changes = new ChangeWatcher(narrator, WRITES, directory.resolve("changes.log"));
        watcher = changes;
        grove.addWatch(ROOT, WatchMode.PERSISTENT_RECURSIVE, changes);

        contenders.startJava(WORKERS, LOCK, WORKER_TIMEOUT_MS);
        contenders.awaitRegistered(step());
        contenders.awaitHolder(step());
        // The Python worker starts last, so that the holder that is killed later has the short session timeout.
        Optional<PythonWorker> python = PythonWorker.find();
        if (python.isPresent()) {
            contenders.startPython(python.get(), WORKERS, LOCK);
        } else if (requirePython) {
            throw new DemoFailure("the Python worker cannot run: " + PythonWorker.MISSING);
        }
        summary.text("python", python.isPresent() ? "ran" : "left out: " + PythonWorker.MISSING);
        contenders.awaitRegistered(step());
        requireWorkers();
    }

    private WriteLoad startWriting() throws TimeoutException, InterruptedException {
        narrator.step("Write, pipelined, from two sessions");
        ClientConfig config = ClientConfig.of(ensemble.layout().clientAddresses());
        WriteLoad writes = WriteLoad.start(config, WRITES, RATE);
        load = writes;
        narrator.showing(() -> writes.acknowledged() + " writes acknowledged");
        writes.awaitProgress(250, step());
        narrator.printInStep(writes.acknowledged() + " writes acknowledged so far");
        return writes;
    }

    private void killLeader(WriteLoad writes)
            throws DemoFailure, EnsembleException, TimeoutException, InterruptedException {
        narrator.step("Kill the leader with SIGKILL while the writes run");
        killed = ensemble.awaitLeader(step());
        long pid = ensemble.process(killed).pid();
        long before = writes.acknowledged();
        ensemble.kill(killed);
        Deadline outage = step();
        narrator.printInStep(
                "killed " + killed + " (pid " + pid + "), the leader, after " + before + " acknowledged writes");
        String next = ensemble.awaitLeader(outage);
        Duration election = outage.elapsed();
        if (next.equals(killed)) {
            throw new DemoFailure("the killed member still leads");
        }
        writes.awaitProgress(1, outage);
        Duration interruption = outage.elapsed();
        narrator.printInStep("%s leads after %s; every session writes again after %s"
                .formatted(next, seconds(election), seconds(interruption)));
        writes.awaitProgress(250, step());
        requireWorkers();
        narrator.printInStep("all workers are still registered: their sessions continued at the other members");
        summary.text("killed_leader", killed);
        summary.text("new_leader", next);
        summary.milliseconds("new_leader", election);
        summary.milliseconds("writes_interrupted", interruption);
    }

    private void killLockHolder() throws DemoFailure, TimeoutException, InterruptedException {
        narrator.step("Kill the worker that holds the lock");
        Worker holder = contenders.awaitHolder(step());
        long token = holder.token().orElseThrow();
        Deadline since = step();
        holder.kill();
        narrator.printInStep("killed worker " + holder.name() + " (pid " + holder.pid() + ")");
        String path = WORKERS + "/" + holder.name();
        awaitGone(path, since);
        Duration gone = since.elapsed();
        Worker next = contenders.awaitHolder(since);
        long nextToken = next.token().orElseThrow();
        if (next == holder || nextToken <= token) {
            throw new DemoFailure(
                    "the lock passed to " + next.name() + " with token " + nextToken + ", not above " + token);
        }
        requireWorkers();
        narrator.printInStep("its ephemeral was deleted after %s, the lock passed to %s after %s (session timeout %s)"
                .formatted(
                        seconds(gone),
                        next.name(),
                        seconds(since.elapsed()),
                        seconds(Duration.ofMillis(WORKER_TIMEOUT_MS))));
        summary.milliseconds("ephemeral_gone", gone);
        summary.milliseconds("lock_passed_on", since.elapsed());
    }

    private void awaitGone(String path, Deadline until) throws InterruptedException, TimeoutException {
        while (grove().exists(path, ReadOptions.linearizable()).exists()) {
            if (until.isOver()) {
                throw new TimeoutException(path + " is still there");
            }
            until.pause(Duration.ofMillis(50));
        }
    }

    private void restartMember() throws EnsembleException, TimeoutException, InterruptedException {
        narrator.step("Restart the killed member, which catches up while the writes continue");
        Deadline since = step();
        ensemble.start(killed);
        ensemble.awaitStart(narrator::printInStep);
        long goal = grove().sync();
        step().await(killed + " at zxid " + goal, () -> zxidOf(killed) >= goal);
        narrator.printInStep("%s (pid %d) has caught up with zxid %d after %s"
                .formatted(killed, ensemble.process(killed).pid(), goal, seconds(since.elapsed())));
        summary.milliseconds("caught_up", since.elapsed());
    }

    private long zxidOf(String id) {
        MemberStatus status = ensemble.statuses().get(id);
        return status == null ? -1 : status.state().zxid();
    }

    private void compareWrites(WriteLoad writes) throws DemoFailure, TimeoutException, InterruptedException {
        narrator.step("Compare the acknowledged writes with the existing znodes");
        writes.finish(step());
        LoadReport report = writes.check();
        summary.number("writes_acknowledged", report.acknowledged());
        summary.number("violations", report.violations().size());
        if (!report.isClean()) {
            report.violations().forEach(narrator::printInStep);
            throw new DemoFailure(
                    "acknowledged writes do not match: " + report.violations().getFirst());
        }
        narrator.printInStep(
                report.acknowledged() + " writes acknowledged: each exists, exactly once, in its session's order");
        ChangeWatcher changes = requireNonNull(watcher);
        step().await("the watcher has seen every write", () -> changes.writes() >= report.acknowledged());
        if (changes.problem() != null || changes.writes() != report.acknowledged()) {
            throw new DemoFailure("the watcher saw " + changes.writes() + " of " + report.acknowledged() + " writes; "
                    + changes.problem());
        }
        narrator.printInStep("the watcher received all " + changes.writes() + ", despite the leader's failure");
    }

    private void compareDigests() throws EnsembleException, TimeoutException, InterruptedException {
        narrator.step("Compare the state digests of all three members");
        LocalEnsemble.Agreement agreement = ensemble.awaitAgreement(step());
        narrator.printInStep("all three at zxid " + agreement.zxid() + " with digest " + agreement.digest());
        summary.number("zxid", agreement.zxid());
        summary.text("digest", agreement.digest());
    }

    /** Checks that exactly the running workers are registered in the ensemble. */
    private void requireWorkers() throws DemoFailure, InterruptedException {
        contenders.requireAlive();
        List<String> registered =
                grove().children(WORKERS, ReadOptions.linearizable()).names();
        if (!new TreeSet<>(registered).equals(contenders.running())) {
            throw new DemoFailure("registered are " + registered + ", but running " + contenders.running());
        }
    }

    private BlockingGrove grove() {
        return requireNonNull(client).blocking();
    }

    private Deadline step() {
        return deadline.within(STEP_LIMIT);
    }

    /** Stops all started processes, and closes all clients. */
    @Override
    public void close() {
        List<AutoCloseable> all = new ArrayList<>();
        all.add(contenders);
        for (AutoCloseable resource : new AutoCloseable[] {load, client, watcher}) {
            if (resource != null) {
                all.add(resource);
            }
        }
        all.add(ensemble);
        all.forEach(Demo::closeQuietly);
    }

    private static void closeQuietly(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            // Close the other resources anyway; nothing depends on this resource any more.
        }
    }
}
