package io.grove.comparison;

import io.grove.comparison.badday.Choices;
import io.grove.comparison.badday.ClientDay;
import io.grove.comparison.badday.ClientDayResult;
import io.grove.comparison.badday.ClientDayResult.SystemOutcome;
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
import java.util.HashMap;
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
 * One ensemble of each system, on separate hosts, which go through each fault at the same time. The steps of a case are
 * synchronized, so that restarting one system's members takes no CPU time from the other system's measurement. The
 * clients' bad days need no hosts, but much CPU time, so there the systems take turns.
 */
final class BadDayRig implements AutoCloseable {
    private final Optional<Path> logs;
    private final Delays delays = new Delays();
    private final List<BadDayEnsemble> ensembles = new CopyOnWriteArrayList<>();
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
        inParallel(ensembles, BadDayEnsemble::heal);
        copyLogs();
    }

    /** Starts three members of each system on the loopback interface. */
    void startForClients(List<String> names, Launcher launcher) throws Exception {
        begin("start");
        createOnLoopback(names, launcher);
        inParallel(ensembles, ensemble -> {
            ensemble.heal();
            ClientDayTrial.createLargeZnodes(ensemble.system());
        });
        copyLogs();
    }

    private synchronized void createOnLoopback(List<String> names, Launcher launcher) throws Exception {
        Path directory = newDirectory();
        for (String name : names) {
            ensembles.add(new BadDayEnsemble(name, directory.resolve(name), launcher, Hosts.LOOPBACK));
        }
    }

    private Path newDirectory() throws Exception {
        if (isClosed) {
            throw new EnsembleException("the comparison is being stopped");
        }
        return Files.createTempDirectory("grove-bad-days");
    }

    private synchronized void create(List<String> names, int voters, Launcher launcher) throws Exception {
        Path directory = newDirectory();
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
            ensembles.add(ensemble);
            systems.add(new BadDayFaults(ensemble, own, new LinkFaults(network, own), delays));
        }
    }

    /** Runs a case, and returns the outcomes by system. */
    Map<String, Outcome> run(Choices choices) throws Exception {
        begin(choices.day().name());
        inParallel(ensembles, BadDayEnsemble::heal);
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

    /** Runs one of the clients' bad days on each system in turn. */
    ClientDayResult run(ClientDay day, long seed) throws Exception {
        begin(day.label());
        inParallel(ensembles, BadDayEnsemble::heal);
        Map<String, SystemOutcome> outcomes = new HashMap<>();
        for (BadDayEnsemble ensemble : ensembles) {
            try (ClientDayTrial trial = new ClientDayTrial(day, ensemble, seed)) {
                outcomes.put(ensemble.name(), trial.run());
            }
        }
        copyLogs();
        return new ClientDayResult(day, Map.copyOf(outcomes));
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
            for (BadDayEnsemble ensemble : ensembles) {
                ensemble.copyLogsTo(logs.get().resolve(step));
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
        ensembles.forEach(BadDayEnsemble::close);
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
