package io.grove.tools.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.client.Children;
import io.grove.client.CreateOptions;
import io.grove.client.GroveClient;
import io.grove.client.OperationResult;
import io.grove.client.ReadOptions;
import io.grove.client.SetOptions;
import io.grove.client.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One session of a {@link WriteLoad}. Its write number n either creates {@code FOLDER/w-n-} with the ensemble's
 * sequence number appended, or, for every eighth write, sets the directory's data to n. Thread-safe: all state is
 * guarded by this object.
 */
final class LoadSession {
    private static final int SET_EVERY = 8;

    private final GroveClient client;
    private final String directory;
    private final int window;
    private final LoadHistory history = new LoadHistory();
    private long written;
    private int pending;
    private boolean stopped;

    LoadSession(GroveClient client, String directory, int window) {
        this.client = client;
        this.directory = directory;
        this.window = window;
    }

    /** Sends up to this many writes, pipelined, as far as the window allows. */
    synchronized void write(int count) {
        for (int i = 0; i < count && pending < window && !stopped; i++) {
            long number = written++;
            pending++;
            CompletableFuture<?> _ = send(number).whenComplete((result, failure) -> completed(number, result, failure));
        }
    }

    private CompletableFuture<? extends OperationResult> send(long number) {
        return number % SET_EVERY == SET_EVERY - 1
                ? client.set(directory, Long.toString(number).getBytes(UTF_8), SetOptions.any())
                : client.create(
                        directory + "/" + LoadHistory.prefix(number), null, CreateOptions.persistentSequential());
    }

    private synchronized void completed(long number, @Nullable OperationResult result, @Nullable Throwable failure) {
        pending--;
        if (result == null) {
            // A failed write is a violation, because no write may fail while the session lives.
            stopped = true;
            history.failed(number, String.valueOf(failure));
        } else {
            history.acknowledged(number, result);
        }
    }

    synchronized void stop() {
        stopped = true;
    }

    synchronized boolean isQuiet() {
        return pending == 0;
    }

    synchronized long acknowledged() {
        return history.size();
    }

    /** Reads the znodes back and compares them. */
    LoadReport check() throws InterruptedException {
        Znode node = client.blocking().get(directory, ReadOptions.linearizable());
        Children children = client.blocking().children(directory, ReadOptions.linearizable());
        byte[] data = node.data();
        synchronized (this) {
            List<String> violations = new ArrayList<>(history.violations());
            violations.addAll(history.compareNames(children.names()));
            violations.addAll(
                    history.compareData(node.stat().version(), data == null ? null : new String(data, UTF_8)));
            List<String> named = violations.stream()
                    .map(violation -> directory + ": " + violation)
                    .toList();
            return new LoadReport(history.size(), history.creations(), named);
        }
    }
}
