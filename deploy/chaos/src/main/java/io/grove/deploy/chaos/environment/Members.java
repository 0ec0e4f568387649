package io.grove.deploy.chaos.environment;

import io.grove.client.ClientConfig;
import io.grove.deploy.history.Invariant;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.Directories;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The members of a campaign. Restarts members that exit on their own, as a service manager would. Thread-safe. */
public final class Members implements AutoCloseable {
    /** Exit code of a member that cannot continue. */
    private static final int CANNOT_GO_ON = 4;
    /** Exit code of a member that was removed from the ensemble. */
    private static final int REMOVED = 6;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final long CHECK_INTERVAL_MS = 300;

    private final LocalEnsemble ensemble;
    private final Set<String> down = new HashSet<>();
    /** Members that wait to be added. */
    private final Set<String> waiting = new HashSet<>();
    /** Members that have exited because they were removed. */
    private final Set<String> removed = new HashSet<>();

    private final List<String> exits = new ArrayList<>();
    /** Number of restarts since the last call of {@link #takeStarts}. */
    private int starts;

    private final Map<String, Long> startNanos = new ConcurrentHashMap<>();

    private final ScheduledExecutorService supervisor =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "watchman"));
    private @Nullable Recorder recorder;

    public Members(LocalEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    /** Starts all members, and restarts them from then on. */
    public void startAll(Deadline deadline) throws EnsembleException, InterruptedException, TimeoutException {
        ids().forEach(this::noteStart);
        ensemble.startAll();
        ensemble.awaitReady(deadline);
        Future<?> _ = supervisor.scheduleWithFixedDelay(
                this::checkProcesses, CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Records later failures in this history. */
    public synchronized void recordTo(Recorder next) {
        recorder = next;
    }

    private synchronized void checkProcesses() {
        for (String id : ids()) {
            if (!down.contains(id) && !ensemble.process(id).isAlive()) {
                ended(id, ensemble.process(id));
            }
        }
    }

    private void ended(String id, ChildProcess process) {
        if (process.exitCode() == REMOVED) {
            removed.add(id);
            down.add(id);
            return;
        }
        ended(process);
        try {
            startAgain(id);
        } catch (EnsembleException e) {
            down.add(id);
        }
    }

    private void ended(ChildProcess process) {
        String what = process.name() + " ended with " + process.exitCode() + ": " + process.lastErrorLine();
        exits.add(what);
        if (process.exitCode() != CANNOT_GO_ON && recorder != null) {
            recorder.trouble(Invariant.FAIL_STOP, what);
        }
    }

    private void startAgain(String id) throws EnsembleException {
        noteStart(id);
        ensemble.start(id);
        starts++;
    }

    private void noteStart(String id) {
        startNanos.put(id, System.nanoTime());
    }

    /** When each member's latest process started, as values of {@link System#nanoTime}. */
    public Map<String, Long> startNanos() {
        return Map.copyOf(startNanos);
    }

    /** Members that have exited on their own since the last call of this method. */
    public synchronized List<String> takeExits() {
        List<String> taken = List.copyOf(exits);
        exits.clear();
        return taken;
    }

    /** Number of restarts since the last call of this method. */
    public synchronized int takeStarts() {
        int taken = starts;
        starts = 0;
        return taken;
    }

    public List<String> ids() {
        return ensemble.layout().ids();
    }

    public LocalEnsemble ensemble() {
        return ensemble;
    }

    public ClientConfig clientConfig() {
        return ClientConfig.of(ensemble.layout().clientAddresses()).withRequestTimeout(Duration.ofMinutes(3));
    }

    /** The leader, or any member when there is none. */
    public String leader() {
        return ensemble.leader().orElse(ids().getFirst());
    }

    /** All members except the leader, in random order. */
    public List<String> followers(Random random) {
        List<String> followers = new ArrayList<>(ids());
        followers.remove(leader());
        Collections.shuffle(followers, random);
        return followers;
    }

    /** Sends SIGKILL to these members; they stay down until {@link #start}. */
    public synchronized void kill(List<String> some) throws InterruptedException {
        down.addAll(some);
        for (String id : some) {
            ensemble.process(id).kill();
        }
    }

    /** Restarts these members. */
    public synchronized void start(List<String> some) throws EnsembleException {
        for (String id : some) {
            if (!ensemble.process(id).isAlive()) {
                startAgain(id);
            }
            down.remove(id);
        }
    }

    /** Sends SIGTERM and starts the member again. It may take {@code extra} longer than usual to exit. */
    public void restart(String id, Duration extra) throws InterruptedException, EnsembleException, TimeoutException {
        Duration timeout = STOP_TIMEOUT.plus(extra);
        synchronized (this) {
            down.add(id);
            ensemble.process(id).terminate();
        }
        if (!ensemble.process(id).awaitExit(Deadline.after(timeout))) {
            throw new TimeoutException(id + " did not end within " + timeout.toSeconds() + " s of SIGTERM");
        }
        start(List.of(id));
    }

    /** Starts a member, which then waits to be added. */
    public void join(MemberPorts spare, Deadline deadline)
            throws EnsembleException, InterruptedException, TimeoutException {
        synchronized (this) {
            down.add(spare.id());
            waiting.add(spare.id());
            noteStart(spare.id());
        }
        try {
            ensemble.join(spare, deadline);
        } finally {
            synchronized (this) {
                down.remove(spare.id());
            }
        }
    }

    /**
     * Declares which members belong to the ensemble after a membership change. All others have to exit, and are deleted
     * with their data.
     */
    public void settle(Set<String> belonging, Recorder history) throws InterruptedException {
        for (String id : ids()) {
            if (belonging.contains(id)) {
                stays(id, history);
            } else {
                goes(id, history);
            }
        }
    }

    private synchronized void stays(String id, Recorder history) {
        waiting.remove(id);
        if (removed.contains(id)) {
            history.trouble(Invariant.FAIL_STOP, id + " has ended because it was removed, and was not");
        }
    }

    private void goes(String id, Recorder history) throws InterruptedException {
        if (!isWaiting(id)) {
            try {
                Deadline.after(STOP_TIMEOUT).await("the end of " + id + ", which was removed", () -> isRemoved(id));
            } catch (TimeoutException e) {
                history.trouble(Invariant.MEMBERS_CATCH_UP, String.valueOf(e.getMessage()));
            }
        }
        synchronized (this) {
            ensemble.forget(id);
            waiting.remove(id);
            removed.remove(id);
            down.remove(id);
        }
        Directories.empty(ensemble.layout().directory(id).resolve("data"));
    }

    private synchronized boolean isWaiting(String id) {
        return waiting.contains(id);
    }

    private synchronized boolean isRemoved(String id) {
        return removed.contains(id);
    }

    public void pause(String id) throws EnsembleException, InterruptedException {
        ensemble.process(id).pause();
    }

    public void resume(String id) throws EnsembleException, InterruptedException {
        ensemble.process(id).resume();
    }

    /** Waits until all members respond and know the same leader, even if one has to be restarted meanwhile. */
    public void awaitReady(Deadline deadline) throws InterruptedException, TimeoutException {
        deadline.await("all members ready", ensemble::isReady);
    }

    /** Kills all members immediately, including paused ones. */
    @Override
    public void close() {
        supervisor.shutdownNow();
        synchronized (this) {
            down.addAll(ids());
            for (String id : ids()) {
                kill(id);
            }
        }
        ensemble.close();
    }

    private void kill(String id) {
        try {
            ensemble.process(id).kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException notStarted) {
            // The member was never started.
        }
    }
}
