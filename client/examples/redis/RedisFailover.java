import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.CreateParents;
import io.grove.client.GroveClient;
import io.grove.client.IfExists;
import io.grove.client.Operation;
import io.grove.client.recipe.GroupMembership;
import io.grove.client.recipe.LastingClient;
import io.grove.client.recipe.LeaderElection;
import io.grove.client.recipe.LeaderElection.Leadership;
import io.grove.client.recipe.SharedConfiguration;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Automatic failover for three Redis servers. Each server has an agent with a session. The agents elect a leader, which
 * promotes the replica with the most data when the primary's agent is gone, and announces it to the clients.
 *
 * <p>The example kills the primary during writes, and checks two guarantees: no write that a replica had confirmed is
 * lost, and there are never two primaries. Start it with {@code run.sh}.
 */
public final class RedisFailover {
    private static final String SERVERS = "/redis/servers";
    private static final String ANNOUNCED = "/redis/announced";
    private static final int WRITES = 200;
    private static final int UNCONFIRMED_WRITES_MAX = 120;
    private static final int POLL_MILLIS = 20;
    private static final int POLLS_MAX = 30_000 / POLL_MILLIS;
    private static final TimeUnit MILLIS = TimeUnit.MILLISECONDS;

    /**
     * The agents' session timeout. An agent stops its Redis server when its lease runs low, so the lease must outlast
     * an election in Grove.
     */
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(20);

    /** Connects to the Grove members given in the first argument. */
    public static void main(String[] args) throws Exception {
        ClientConfig config = ClientConfig.of(args[0]).withSessionTimeout(SESSION_TIMEOUT);
        List<Agent> agents = new ArrayList<>();
        BlockingQueue<Integer> primaries = new LinkedBlockingQueue<>();
        ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
        AtomicInteger most = new AtomicInteger();
        try (LastingClient grove = new LastingClient(() -> Grove.connect(config));
                SharedConfiguration<Integer> announced =
                        new SharedConfiguration<>(grove, ANNOUNCED, RedisFailover::port, primaries::add)) {
            for (int i = 0; i < 3; i++) {
                agents.add(new Agent(config, i == 0 ? 0 : agents.get(0).server.port));
            }
            var _ = observer.scheduleWithFixedDelay(
                    () -> most.accumulateAndGet(primaries(agents), Math::max), 0, 20, MILLIS);

            Server first = next(primaries, agents);
            System.out.println("the primary is " + first.port);
            List<String> confirmed = write(first.port, "before-");
            first.kill();
            System.out.println("killed it after " + confirmed.size() + " confirmed writes");
            int second = next(primaries, agents).port;
            System.out.println("the new primary is " + second);
            confirmed.addAll(write(second, "after-"));

            long lost = confirmed.stream()
                    .filter(key -> !call(second, "EXISTS", key).equals("1"))
                    .count();
            System.out.printf(
                    "%d confirmed writes, %d lost; at most %d primary at a time%n", confirmed.size(), lost, most.get());
            if (lost > 0 || most.get() > 1 || !announced.get().equals(second)) {
                throw new IllegalStateException("a promise is broken");
            }
        } finally {
            observer.shutdownNow();
            agents.forEach(Agent::close);
            // An agent that failed to start has left its server running.
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static int port(Map<String, String> settings) {
        return Integer.parseInt(settings.getOrDefault("primary", "0"));
    }

    /** Returns the next announced primary, once it has been promoted. */
    private static Server next(BlockingQueue<Integer> primaries, List<Agent> agents)
            throws IOException, InterruptedException {
        while (true) {
            Integer port = primaries.poll(60, TimeUnit.SECONDS);
            if (port == null) {
                throw new IllegalStateException("no primary was announced by " + agents);
            }
            for (Agent agent : agents) {
                if (agent.server.port == port) {
                    agent.server.awaitReply("ROLE", "master");
                    return agent.server;
                }
            }
        }
    }

    private static int primaries(List<Agent> agents) {
        return (int) List.copyOf(agents).stream()
                .filter(agent -> call(agent.server.port, "ROLE").startsWith("master"))
                .count();
    }

    /** Writes, and returns the keys that at least one replica has confirmed. */
    private static List<String> write(int port, String prefix) throws InterruptedException {
        List<String> confirmed = new ArrayList<>();
        for (int i = 0; confirmed.size() < WRITES; i++) {
            if (i - confirmed.size() > UNCONFIRMED_WRITES_MAX) {
                throw new IllegalStateException("no replica confirms the writes to " + port);
            }
            String key = prefix + i;
            try (Connection redis = new Connection(port)) {
                if (redis.call("SET", key, "x").equals("OK")
                        && !redis.call("WAIT", "1", "1000").equals("0")) {
                    confirmed.add(key);
                }
            } catch (IOException e) {
                throw new IllegalStateException("the primary " + port + " does not answer", e);
            }
        }
        return confirmed;
    }

    /** The agent that runs alongside each Redis server. */
    private static final class Agent implements AutoCloseable {
        private final Server server;
        private final GroveClient client;
        private final GroupMembership servers;
        private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        private volatile Leadership leadership;

        Agent(ClientConfig config, int primary) throws Exception {
            server = new Server(primary);
            client = Grove.connect(config);
            servers = new GroupMembership(client, SERVERS);
            servers.join(String.valueOf(server.port), new byte[0]).get(30, TimeUnit.SECONDS);
            var _ = new LeaderElection(
                            client, "/redis/leader", String.valueOf(server.port).getBytes(UTF_8))
                    .campaign()
                    .whenComplete(this::campaignEnded);
            var unusedTimer = clock.scheduleWithFixedDelay(this::watch, 0, 100, MILLIS);
        }

        private void campaignEnded(Leadership won, Throwable failure) {
            leadership = won;
            if (failure != null && !clock.isShutdown()) {
                System.out.println("agent " + server.port + ": " + failure);
            }
        }

        private void watch() {
            try {
                if (client.leaseRemaining().compareTo(Duration.ofSeconds(2)) < 0) {
                    server.kill(); // Stops Redis before other agents can consider it dead and promote another.
                    System.out.println("agent " + server.port + ": stopped its server; the lease is about to expire");
                }
                if (!server.process.isAlive()) {
                    clock.shutdown();
                    client.close(); // Ends the agent's group membership and leadership.
                } else if (leadership != null && leadership.isCertain()) {
                    lead();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // The agent is being closed.
            } catch (Exception e) {
                System.out.println("agent " + server.port + ": " + e);
            }
        }

        private void lead() throws Exception {
            List<Integer> alive = servers.members().get(30, TimeUnit.SECONDS).stream()
                    .map(Integer::valueOf)
                    .toList();
            String path = ANNOUNCED + "/primary";
            int primary = client.blocking().exists(path)
                    ? Integer.parseInt(new String(client.blocking().get(path).data(), UTF_8))
                    : 0;
            if (!alive.contains(primary)) {
                if (alive.size() < 2) {
                    return; // Never promote a sole survivor: a dead server may have confirmed writes that it lacks.
                }
                primary = alive.stream()
                        .max(Comparator.comparingLong(RedisFailover::offset))
                        .orElseThrow();
                promote(path, primary);
            }
            for (int port : alive) {
                follow(port, primary);
            }
        }

        /** Announces the new primary. The commit fails if this agent is no longer the leader. */
        private void promote(String path, int primary) throws InterruptedException {
            CreateOptions orSet = CreateOptions.persistent()
                    .withParents(CreateParents.PERSISTENT)
                    .ifExists(IfExists.SET_DATA);
            client.blocking()
                    .commit(List.of(
                            leadership.check(),
                            Operation.create(path, String.valueOf(primary).getBytes(UTF_8), orSet)));
        }

        @Override
        public String toString() {
            return "agent %d (server: %s, elected: %b, session: %s)"
                    .formatted(server.port, server.process, leadership != null, client.state());
        }

        @Override
        public void close() {
            clock.shutdownNow();
            server.kill();
            client.close();
        }
    }

    /**
     * Returns a server's replication offset, plus 1 for a primary, so that the first primary ranks above replicas that
     * never synced.
     */
    private static long offset(int port) {
        return call(port, "INFO", "replication")
                .lines()
                .filter(line -> line.startsWith("master_repl_offset:") || line.startsWith("role:master"))
                .mapToLong(line -> line.startsWith("role") ? 1 : Long.parseLong(line.substring(line.indexOf(':') + 1)))
                .sum();
    }

    private static void follow(int port, int primary) {
        String role = call(port, "ROLE");
        if (port == primary && !role.startsWith("master")) {
            call(port, "REPLICAOF", "NO", "ONE");
        } else if (port != primary && !role.startsWith("slave\n127.0.0.1\n" + primary + "\n")) {
            call(port, "REPLICAOF", "127.0.0.1", String.valueOf(primary));
        }
    }

    /** Returns the server's reply, or an empty string if the call fails. */
    private static String call(int port, String... words) {
        try (Connection redis = new Connection(port)) {
            return redis.call(words);
        } catch (IOException e) {
            return "";
        }
    }

    /** A Redis process on a free loopback port. A replica stores the data that it receives in the working directory. */
    private static final class Server {
        private final int port;
        private final Process process;

        Server(int primary) throws IOException, InterruptedException {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                    Socket connection = new Socket(free.getInetAddress(), free.getLocalPort())) {
                port = connection.getPort();
                free.accept().close(); // TIME_WAIT reserves the port until Redis binds it.
            }
            List<String> command = new ArrayList<>(List.of(
                    "redis-server",
                    "--port",
                    String.valueOf(port),
                    "--bind",
                    "127.0.0.1",
                    "--dbfilename",
                    port + ".rdb",
                    "--save",
                    "",
                    "--repl-diskless-sync-delay",
                    "0"));
            if (primary > 0) {
                command.addAll(List.of("--replicaof", "127.0.0.1 " + primary));
            }
            process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectErrorStream(true)
                    .start();
            // Until the server listens, it must not be announced.
            awaitReply("PING", "PONG");
        }

        void awaitReply(String command, String expected) throws IOException, InterruptedException {
            for (int polls = 0; !call(port, command).startsWith(expected); polls++) {
                if (process.waitFor(POLL_MILLIS, MILLIS) || polls == POLLS_MAX) {
                    throw new IOException("redis-server on port %d did not reply %s to %s: %s"
                            .formatted(port, expected, command, process));
                }
            }
        }

        void kill() {
            process.destroyForcibly();
        }
    }

    /** A minimal Redis protocol client. */
    private static final class Connection implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader answers;

        Connection(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setSoTimeout(5_000);
            answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        }

        String call(String... words) throws IOException {
            StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
            for (String word : words) {
                request.append("$")
                        .append(word.length())
                        .append("\r\n")
                        .append(word)
                        .append("\r\n");
            }
            socket.getOutputStream().write(request.toString().getBytes(UTF_8));
            return answer();
        }

        private String answer() throws IOException {
            String line = answers.readLine();
            if (line == null) {
                throw new IOException("the server has closed the connection");
            }
            int number = "$*".indexOf(line.charAt(0)) < 0 ? 0 : Integer.parseInt(line.substring(1));
            StringBuilder text = new StringBuilder();
            if (line.startsWith("*")) {
                for (int i = 0; i < number; i++) {
                    text.append(answer()).append('\n');
                }
            } else if (line.startsWith("$")) {
                for (int i = 0; i < number + 2; i++) {
                    text.append((char) answers.read());
                }
            } else {
                return line.substring(1);
            }
            return text.toString().strip();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
