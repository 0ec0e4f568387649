package io.grove.migration.stop;

import io.grove.migration.check.ClientPort;
import io.grove.migration.config.Voters;
import io.grove.migration.config.ZooCfg;
import io.grove.migration.remote.Instruction;
import io.grove.migration.remote.QuorumAccess;
import io.grove.migration.remote.ServerMonitor;
import io.grove.migration.source.Source;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The state of all servers: of the voters as the move's source sees them, and of the observers. Observers have no part
 * in the proof, but one that is left running keeps its client port, and may serve stale reads.
 */
final class WatchedServers implements AutomaticSwitch.Servers, ServerMonitor.Listener {
    private final Source source;
    private final ZooCfg config;
    private final List<Voters.Server> voters;
    private final List<Voters.Server> observers;
    private final List<ServerMonitor> monitors;
    private final Map<Voters.Server, ServerMonitor.State> observerStates = new ConcurrentHashMap<>();

    WatchedServers(Source source, ZooCfg config, Voters servers, QuorumAccess access) {
        this.source = source;
        this.config = config;
        voters = List.copyOf(servers.servers().values());
        observers = servers.observers();
        monitors = observers.stream()
                .map(observer -> new ServerMonitor(observer, access, this))
                .toList();
        monitors.forEach(ServerMonitor::start);
    }

    @Override
    public Instruction instruction() {
        return source.instruction();
    }

    @Override
    public List<Voters.Server> voters() {
        return voters;
    }

    @Override
    public List<Voters.Server> observers() {
        return observers;
    }

    @Override
    public boolean hasStopped(Voters.Server server) {
        return observers.contains(server)
                ? observerStates.get(server) == ServerMonitor.State.STOPPED
                : source.hasStopped(server);
    }

    @Override
    public boolean runs(Voters.Server server) {
        return observers.contains(server)
                ? observerStates.get(server) == ServerMonitor.State.RUNS
                : source.runs(server);
    }

    @Override
    public Optional<Boolean> isInQuorum(Voters.Server server) {
        return ClientPort.of(server, config, false).flatMap(ClientPort::isInQuorum);
    }

    @Override
    public void onState(Voters.Server server, ServerMonitor.State state) {
        observerStates.put(server, state);
    }

    @Override
    public void onVoters(Voters.Server server, Voters named) {
        // An observer's configuration may be outdated, and has no effect on the quorum.
    }

    @Override
    public boolean poll(ServerMonitor monitor) {
        return false;
    }

    @Override
    public void rejected(IOException why) {
        // The monitor also reports the observer as silent, so it is left alone.
    }

    @Override
    public void close() {
        monitors.forEach(ServerMonitor::close);
    }
}
