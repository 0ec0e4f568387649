package io.grove.deploy.chaos;

import io.grove.client.ClientConfig;
import io.grove.client.GroveException;
import io.grove.client.SessionHandover;
import io.grove.deploy.chaos.environment.Recorder;
import io.grove.ensemble.Deadline;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A workload thread that uses one client after another. Each client is eventually closed, passes its session to the
 * next client, or loses its session by expiry.
 */
final class Worker {
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration LINGER = Duration.ofMinutes(1);
    private static final int WINDOW_MAX = 16;
    private static final int CLIENT_LIFETIME_MAX_MS = 15_000;
    private static final int PAUSE_MAX_MS = 80;

    private final String name;
    private final Recorder recorder;
    private final Workspace space;
    private final ClientConfig config;
    private final AtomicLong zxidOfOthers;
    private final Random random;
    private final Thread thread;
    private final AtomicInteger pending = new AtomicInteger();
    private volatile boolean isStopped;
    private volatile @Nullable RecordingClient client;
    private volatile @Nullable Operations current;
    private @Nullable SessionHandover handover;
    private int generation;

    Worker(
            String name,
            Recorder recorder,
            Workspace space,
            ClientConfig config,
            AtomicLong zxidOfOthers,
            Random random) {
        this.name = name;
        this.recorder = recorder;
        this.space = space;
        this.config = config;
        this.zxidOfOthers = zxidOfOthers;
        this.random = random;
        this.thread = new Thread(this::run, name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** The current client, if any. */
    @Nullable RecordingClient client() {
        return client;
    }

    private void run() {
        try {
            while (!isStopped) {
                runClient();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Uses one client until its session has ended or its randomly chosen lifetime is over. */
    private void runClient() throws InterruptedException {
        RecordingClient mine = connect();
        if (mine == null) {
            return;
        }
        client = mine;
        Operations operations = new Operations(space, mine, zxidOfOthers, random);
        current = operations;
        int window = 1 + random.nextInt(WINDOW_MAX);
        Deadline end =
                Deadline.after(Duration.ofMillis(CLIENT_LIFETIME_MAX_MS / 3 + random.nextInt(CLIENT_LIFETIME_MAX_MS)));
        while (!isStopped && !mine.isOver() && !end.isOver()) {
            for (int i = random.nextInt(window + 1); i > 0 && pending.get() < window; i--) {
                begin(operations);
            }
            TimeUnit.MILLISECONDS.sleep(1 + random.nextInt(PAUSE_MAX_MS));
        }
        if (!isStopped) {
            retire(mine);
        }
    }

    private void begin(Operations operations) {
        pending.incrementAndGet();
        CompletableFuture<?> _ = operations.next().whenComplete((done, failure) -> pending.decrementAndGet());
    }

    private @Nullable RecordingClient connect() throws InterruptedException {
        SessionHandover session = handover;
        handover = null;
        try {
            return RecordingClient.connect(
                    recorder,
                    name + "." + generation++,
                    session == null ? config : config.withSession(session),
                    CONNECT_TIMEOUT);
        } catch (TimeoutException e) {
            return null;
        }
    }

    private void retire(RecordingClient mine) throws InterruptedException {
        try {
            if (mine.isOver() || random.nextInt(3) > 0) {
                mine.closeAsync().get(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } else {
                handover = mine.leave(LINGER).get(CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (ExecutionException | TimeoutException | GroveException e) {
            // The old session is left to expire; the next client opens a new session.
        }
    }

    /** Starts no more operations, and waits until none is pending. The last client stays open. */
    void stop(Deadline deadline) throws InterruptedException, TimeoutException {
        isStopped = true;
        thread.join(deadline.remaining().toMillis());
        Operations last = current;
        if (last != null) {
            last.giveUp();
            deadline.await("the end of the lock use of " + name, last::isQuiet);
        }
        deadline.await("answers to all operations of " + name, () -> pending.get() == 0);
    }

    /** Stops immediately. */
    void abort() {
        isStopped = true;
        thread.interrupt();
    }
}
