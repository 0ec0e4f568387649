package io.grove.comparison;

import io.grove.comparison.badday.Choices;
import io.grove.comparison.badday.Outcome;
import io.grove.deploy.chaos.environment.Delays;
import io.grove.deploy.chaos.environment.LinkFaults;
import io.grove.deploy.chaos.environment.Network;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One ensemble of each system, on separate hosts, which go through each case at the same time. The steps of a case are
 * synchronized, so that restarting one system's members takes no CPU time from the other system's measurement.
 */
final class BadDayRig implements AutoCloseable {
    private final Optional<Path> logs;
    private final Delays delays = new Delays();
    private final List<BadDayFaults> systems = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private @Nullable Network network;
    /** The subdirectory for the logs that have not been copied yet. */
    private volatile String step = "start";

    private volatile boolean hasNewLogs;

    private volatile boolean isClosed;

    /** Starts nothing yet. If there is a directory for logs, each case gets a subdirectory. */
    BadDayRig(Optional<Path> logs) {
        this.logs = logs;
        // Members and network namespaces must not outlive this process when it is asked to terminate.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    private interface Step<T> {
        void run(T subject) throws Exception;
    }

    void start(List<String> names, int voters, Launcher launcher) throws Exception {
        begin(voters + "-start");
        create(names, voters, launcher);
        inParallel(systems, system -> system.ensemble().heal());
        copyLogs();
    }

    private synchronized void create(List<String> names, int voters, Launcher launcher) throws Exception {
        if (isClosed) {
            throw new EnsembleException("the comparison is being stopped");
        }
        Path directory = Files.createTempDirectory("grove-bad-days");
        Tool.output(directory, "ip", "link", "set", "lo", "up");
        List<String> namespaces = IntStream.rangeClosed(1, voters * names.size())
                .mapToObj(i -> "m" + i)
                .toList();
        network = Network.create(namespaces);
        // The relays run in every case. Without them, TCP would see its own host's queue, and never fill a slow link.
        delays.start(network, 0, directory);
        for (String name : names) {
            List<String> own = namespaces.subList(voters * systems.size(), voters * (systems.size() + 1));
            BadDayEnsemble ensemble =
                    new BadDayEnsemble(name, directory.resolve(name), launcher, Hosts.in(network, own));
            systems.add(new BadDayFaults(ensemble, own, new LinkFaults(network, own), delays));
        }
    }

    /** Runs a case, and returns the outcomes by system. */
    Map<String, Outcome> run(Choices choices) throws Exception {
        begin(choices.day().name());
        inParallel(systems, system -> system.ensemble().heal());
        Map<String, Outcome> outcomes = new ConcurrentHashMap<>();
        List<BadDayTrial> trials = new ArrayList<>();
        try {
            for (BadDayFaults system : systems) {
                trials.add(new BadDayTrial(choices, system));
            }
            inParallel(trials, BadDayTrial::prepare);
            String roles = trials.stream().map(BadDayTrial::describe).collect(Collectors.joining("; "));
            Ensembles.report(
                    "%s %s starts (%s)".formatted(Instant.ofEpochMilli(WriteClock.CLOCK.wallMillis()), step, roles));
            inParallel(trials, trial -> outcomes.put(trial.systemName(), trial.run()));
        } finally {
            inParallel(trials, BadDayTrial::close);
        }
        copyLogs();
        return Map.copyOf(outcomes);
    }

    private void begin(String name) {
        step = name;
        hasNewLogs = true;
    }

    private <T> void inParallel(List<T> subjects, Step<T> action) throws Exception {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (T subject : subjects) {
            tasks.add(() -> {
                action.run(subject);
                return true;
            });
        }
        for (Future<Boolean> task : threads.invokeAll(tasks)) {
            task.get();
        }
    }

    private synchronized void copyLogs() throws IOException {
        if (logs.isPresent()) {
            for (BadDayFaults system : systems) {
                system.ensemble().copyLogsTo(logs.get().resolve(step));
            }
        }
        hasNewLogs = false;
    }

    /** Whether the rig was closed, for example by Ctrl-C, which makes the current case fail. */
    boolean isClosed() {
        return isClosed;
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        systems.forEach(system -> system.ensemble().close());
        delays.close();
        if (network != null) {
            network.close();
        }
        threads.shutdown();
        try {
            if (hasNewLogs) {
                copyLogs();
            }
        } catch (IOException e) {
            Ensembles.report("the last logs were not kept: " + e);
        }
    }
}
