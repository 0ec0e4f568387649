package io.grove.tools.load;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Pipelined writes by several sessions, each of which can be identified afterwards, so that a lost, repeated or
 * misplaced write is detected. Each session writes below its own directory: sequential znodes whose names contain the
 * number of the write, and occasionally the data of the directory itself, whose version counts these writes.
 *
 * <p>A session has at most {@link Rate#window()} writes in flight, and sends them in bursts. Thread-safe.
 */
public final class WriteLoad implements AutoCloseable {
    private static final Duration BURST_INTERVAL = Duration.ofMillis(20);

    private final String root;
    private final List<GroveClient> clients = new ArrayList<>();
    private final List<LoadSession> sessions = new ArrayList<>();
    private final ScheduledExecutorService ticker =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "write-load"));

    private WriteLoad(String root) {
        this.root = root;
    }

    /**
     * How fast to write.
     *
     * @param sessions number of sessions
     * @param writesPerSecond writes of each session per second, a multiple of 50
     * @param window maximum number of writes in flight per session
     */
    public record Rate(int sessions, int writesPerSecond, int window) {
        int writesPerBurst() {
            return Math.max(1, (int) (writesPerSecond * BURST_INTERVAL.toMillis() / 1000));
        }
    }

    /** Opens the sessions, creates their directories and starts to write. The root must not exist. */
    public static WriteLoad start(ClientConfig config, String root, Rate rate) throws InterruptedException {
        WriteLoad load = new WriteLoad(root);
        try {
            load.open(config, rate);
        } catch (GroveException | InterruptedException e) {
            load.close();
            throw e;
        }
        Future<?> _ = load.ticker.scheduleAtFixedRate(
                () -> load.sessions.forEach(session -> session.write(rate.writesPerBurst())),
                0,
                BURST_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        return load;
    }

    private void open(ClientConfig config, Rate rate) throws InterruptedException {
        for (int i = 0; i < rate.sessions(); i++) {
            GroveClient client = Grove.connect(config.withClientName("load " + i));
            clients.add(client);
            if (i == 0) {
                client.blocking().create(root, null, CreateOptions.persistent());
            }
            String directory = root + "/s" + i;
            client.blocking().create(directory, null, CreateOptions.persistent());
            sessions.add(new LoadSession(client, directory, rate.window()));
        }
    }

    /** Number of acknowledged writes so far. */
    public long acknowledged() {
        return sessions.stream().mapToLong(LoadSession::acknowledged).sum();
    }

    /** Waits until every session has this number of further acknowledged writes. */
    public void awaitProgress(int writes, Deadline deadline) throws InterruptedException, TimeoutException {
        for (LoadSession session : sessions) {
            long goal = session.acknowledged() + writes;
            deadline.await("writes acknowledged again", () -> session.acknowledged() >= goal);
        }
    }

    /** Starts no more writes and waits for all responses. */
    public void finish(Deadline deadline) throws InterruptedException, TimeoutException {
        ticker.shutdownNow();
        for (LoadSession session : sessions) {
            session.stop();
            deadline.await("answers to all writes", session::isQuiet);
        }
    }

    /** Compares the acknowledged writes with the existing znodes, once the load is finished. */
    public LoadReport check() throws InterruptedException {
        LoadReport report = LoadReport.EMPTY;
        for (LoadSession session : sessions) {
            report = report.plus(session.check());
        }
        return report;
    }

    /** Stops immediately and closes the sessions. */
    @Override
    public void close() {
        ticker.shutdownNow();
        clients.forEach(GroveClient::close);
    }
}
