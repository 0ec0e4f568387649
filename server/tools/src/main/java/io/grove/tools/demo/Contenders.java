package io.grove.tools.demo;

import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** The worker processes that contend for the lock: two in Java and, where possible, one in Python. Thread-safe. */
final class Contenders implements AutoCloseable {
    private final Narrator narrator;
    private final Launcher launcher;
    private final Path directory;
    private final EnsembleLayout layout;
    private final List<Worker> workers = new CopyOnWriteArrayList<>();

    Contenders(Narrator narrator, Launcher launcher, Path directory, EnsembleLayout layout) {
        this.narrator = narrator;
        this.launcher = launcher;
        this.directory = directory;
        this.layout = layout;
    }

    void startJava(String group, String lock, long timeoutMs) throws EnsembleException {
        for (String name : List.of("ash", "birch")) {
            ProcessBuilder builder = launcher.command(List.of(
                    "demo-worker",
                    "--servers=" + layout.clientAddresses(),
                    "--name=" + name,
                    "--group=" + group,
                    "--lock=" + lock,
                    "--session-timeout-ms=" + timeoutMs));
            workers.add(Worker.start(name, narrator, builder, directory));
        }
    }

    void startPython(PythonWorker python, String group, String lock) throws EnsembleException {
        List<String> options =
                List.of("--servers=" + layout.clientAddresses(), "--name=python", "--group=" + group, "--lock=" + lock);
        workers.add(Worker.start("python", narrator, python.command(launcher, options), directory));
    }

    void awaitRegistered(Deadline deadline) throws InterruptedException, TimeoutException, DemoFailure {
        for (Worker worker : workers) {
            deadline.await("worker " + worker.name() + " registered", () -> worker.isRegistered() || !worker.isAlive());
        }
        requireAlive();
    }

    /** Waits until a worker holds the lock. Fails if two workers hold it at the same time. */
    Worker awaitHolder(Deadline deadline) throws InterruptedException, TimeoutException, DemoFailure {
        try {
            // Wait for exactly one holder: a worker's report that it lost the lock may arrive after its successor's
            // report that it holds the lock.
            return deadline.awaitValue("a holder of the lock", () -> {
                List<Worker> holders = holders();
                return holders.size() == 1 ? Optional.of(holders.getFirst()) : Optional.empty();
            });
        } catch (TimeoutException e) {
            if (holders().size() > 1) {
                throw new DemoFailure("two workers hold the lock at a time");
            }
            throw e;
        }
    }

    private List<Worker> holders() {
        return workers.stream().filter(worker -> worker.token().isPresent()).toList();
    }

    /** Names of the workers that have not been killed. */
    Set<String> running() {
        return workers.stream()
                .filter(Worker::isRunning)
                .map(Worker::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Fails when a worker has exited without being killed. */
    void requireAlive() throws DemoFailure {
        for (Worker worker : workers) {
            worker.requireAlive();
        }
    }

    /** Kills all workers. */
    @Override
    public void close() {
        try {
            for (Worker worker : workers) {
                worker.kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
