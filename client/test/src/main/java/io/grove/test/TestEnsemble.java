package io.grove.test;

import io.grove.api.internal.health.InitialMembers;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An ensemble inside this JVM, on loopback, free ports and a temporary directory. Its members are named m1, m2 and so
 * on. Thread-safe.
 *
 * <p>{@code @GroveTest(members = 3)} starts one for a test class; other callers use {@link #start} and close it.
 */
public final class TestEnsemble implements AutoCloseable {
    private final TemporaryDirectory directory = new TemporaryDirectory();
    private final List<EmbeddedServer> members;
    private final String servers;
    private final Clients clients;

    private TestEnsemble(int size) {
        members = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new EmbeddedServer("m" + number, directory.path()))
                .toList();
        servers = members.stream().map(EmbeddedServer::address).collect(Collectors.joining(","));
        clients = new Clients(servers);
    }

    /**
     * Starts an ensemble; all members serve clients when this method returns.
     *
     * @param members 1, 3 or 5; otherwise {@link IllegalArgumentException} is thrown
     */
    public static TestEnsemble start(int members) {
        if (!InitialMembers.isValidCount(members)) {
            throw new IllegalArgumentException("an ensemble has " + InitialMembers.COUNTS + " members, not " + members);
        }
        TestEnsemble ensemble = new TestEnsemble(members);
        try {
            ensemble.resume();
        } catch (RuntimeException e) {
            ensemble.close();
            throw e;
        }
        return ensemble;
    }

    /** The addresses of all members for clients, as {@link ClientConfig#of(String)} takes them. */
    public String servers() {
        return servers;
    }

    /** A new client, connected to any member. It is closed with this ensemble, if not earlier. */
    public GroveClient connect() {
        return connect(config -> config);
    }

    /** A new client with changed settings, such as a shorter session timeout; the members allow 500 ms and more. */
    public GroveClient connect(UnaryOperator<ClientConfig> settings) {
        return clients.connect(settings);
    }

    /** Cuts a client of {@link #connect()} off from all members, like {@link TestMember#disconnect}. */
    public void disconnect(GroveClient client) {
        clients.dialer(client).cut();
    }

    /** Lets the client connect again. */
    public void reconnect(GroveClient client) {
        clients.dialer(client).restore();
    }

    /** Ends a session, like {@link TestMember#endSession}. Other clients see that after a sync at the latest. */
    public void endSession(GroveClient client) {
        clients.endSession(client);
    }

    /** Waits for a leader and returns its name. Throws {@link IllegalStateException} when no majority runs. */
    public synchronized String leader() {
        return awaitLeader().id();
    }

    /**
     * Stops the leader as SIGTERM would, and returns its name; its clients move to other members. If a majority is
     * left, another member leads when this method returns. Throws {@link IllegalStateException} when no majority runs.
     */
    public synchronized String stopLeader() {
        EmbeddedServer leader = awaitLeader();
        leader.stop();
        if (hasMajority()) {
            running().forEach(EmbeddedServer::awaitService);
        }
        return leader.id();
    }

    private EmbeddedServer awaitLeader() {
        if (!hasMajority()) {
            throw new IllegalStateException("no member leads, because no majority runs: call resume() first");
        }
        EmbeddedServer observer = running().getFirst();
        while (true) { // Repeats only if an election begins between awaitService() and leader() below.
            observer.awaitService();
            String leader = observer.leader();
            for (EmbeddedServer member : running()) {
                if (member.id().equals(leader)) {
                    return member;
                }
            }
        }
    }

    private List<EmbeddedServer> running() {
        return members.stream().filter(EmbeddedServer::isRunning).toList();
    }

    private boolean hasMajority() {
        return running().size() > members.size() / 2;
    }

    /** Stops all members; clients are SUSPENDED. Harmless when they are stopped. */
    public synchronized void stop() {
        members.forEach(EmbeddedServer::stop);
    }

    /** Starts the stopped members again, with their data, and waits until they serve. Harmless when all run. */
    public synchronized void resume() {
        List<EmbeddedServer> stopped =
                members.stream().filter(member -> !member.isRunning()).toList();
        stopped.forEach(member -> member.start(members));
        stopped.forEach(EmbeddedServer::awaitService);
    }

    /** Prepares the ensemble for the next test: all members running, with no clients or znodes. */
    void reset() throws InterruptedException {
        resume();
        clients.closeAll();
        clients.emptyTree();
    }

    /** Closes the clients, stops the members and deletes their directory. */
    @Override
    public void close() {
        clients.closeAll();
        stop();
        directory.delete();
    }
}
