package io.grove.deploy.chaos.locks;

import io.grove.deploy.chaos.environment.Members;
import io.grove.deploy.chaos.environment.Network;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.EnsembleLayout;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import io.grove.ensemble.MemberPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Creates the hosts and processes of a lock campaign. Another thread may close it at any time, also repeatedly. */
final class LockSites implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final int BASE_PORT = 4100;

    private final Path directory;
    private final Path holders;
    private final Launcher launcher;
    /** Cleanup actions, most recently created resource first. */
    private final Deque<Runnable> removals = new ArrayDeque<>();

    private boolean isClosed;

    /** Keeps data and logs in the first directory, and finds the holder executables in {@code holders}. */
    LockSites(Path directory, Path holders, Launcher launcher) {
        this.directory = directory;
        this.holders = holders;
        this.launcher = launcher;
    }

    /**
     * Starts this number of ensembles with their lock holders, one after the other, since the start of a member needs a
     * whole processor.
     */
    List<LockSite> start(int count) throws EnsembleException, IOException, InterruptedException, TimeoutException {
        Network network = network(count * MEMBERS);
        List<MemberPorts> members =
                EnsembleLayout.atHosts(directory, BASE_PORT, network.hosts()).members();
        List<HolderKind> kinds = List.of(HolderKind.values());
        Map<HolderKind, HolderProcess> waiters =
                processes(kinds.stream().map(HolderKind::waiter).distinct().toList(), "waiter", builder -> builder);
        List<LockSite> sites = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<MemberPorts> own = members.subList(i * MEMBERS, (i + 1) * MEMBERS);
            String host = own.getFirst().id();
            LocalEnsemble ensemble =
                    ensemble(new EnsembleLayout("grove", directory.resolve("ensemble-" + (i + 1)), own), network);
            Map<HolderKind, HolderProcess> processes = processes(kinds, host, builder -> network.around(host, builder));
            ensemble.awaitReady(Deadline.after(LockSite.READY_TIMEOUT));
            sites.add(new LockSite(network, ensemble, processes, waiters));
        }
        return sites;
    }

    private synchronized Network network(int hosts) throws EnsembleException {
        requireOpen();
        Network network = Network.create(
                IntStream.rangeClosed(1, hosts).mapToObj(i -> "m" + i).toList());
        removals.push(network::close);
        return network;
    }

    private synchronized LocalEnsemble ensemble(EnsembleLayout layout, Network network) throws EnsembleException {
        requireOpen();
        LocalEnsemble ensemble = LocalEnsemble.at(layout, launcher, List.of(), network);
        // Kills the members, because a member that is cut off would be slow to stop gracefully.
        removals.push(new Members(ensemble)::close);
        ensemble.startAll();
        return ensemble;
    }

    private synchronized Map<HolderKind, HolderProcess> processes(
            List<HolderKind> kinds, String label, UnaryOperator<ProcessBuilder> host)
            throws EnsembleException, IOException {
        requireOpen();
        Map<HolderKind, HolderProcess> processes = new EnumMap<>(HolderKind.class);
        for (HolderKind kind : kinds) {
            ProcessBuilder builder = new ProcessBuilder(kind.command(holders));
            // Removes the user's credentials and certificates from the environment, since they are not meant for the
            // test's members.
            builder.environment()
                    .keySet()
                    .removeIf(name -> name.startsWith("GROVE_") && !name.equals("GROVE_JAVA_OPTS"));
            builder.environment().put(Launcher.VARIABLE, launcher.script().toString());
            builder.environment().put(Launcher.STOP_WITH_PARENT, "yes");
            HolderProcess process =
                    HolderProcess.start(host.apply(builder), directory.resolve(label + "-" + kind.word() + ".err"));
            removals.push(process::close);
            processes.put(kind, process);
        }
        return processes;
    }

    private void requireOpen() throws EnsembleException {
        if (isClosed) {
            throw new EnsembleException("the campaign is being stopped");
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        while (!removals.isEmpty()) {
            removals.pop().run();
        }
    }
}
