package io.grove.comparison;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A client of a compared system, with one connection to one member, and a session or lease of ten seconds that it keeps
 * alive. It starts every operation immediately. Keys are paths; the parent of a key is created before it.
 */
interface LoadClient extends AutoCloseable {
    /** Sets the value of a key that exists. */
    CompletableFuture<?> set(String key, byte[] value);

    /** Reads from the member's local state, without contacting other members. */
    CompletableFuture<?> get(String key);

    /** Reads a value that is not older than any write acknowledged before the call. */
    CompletableFuture<?> getLinearizable(String key);

    /** Reads the names of the keys one level below a key. */
    CompletableFuture<?> list(String key);

    /** Creates a key. */
    CompletableFuture<?> create(String key, byte[] value);

    /** Atomically creates keys, each with the next of the values; 100 keys per call are supported. */
    CompletableFuture<?> createAll(List<String> keys, Supplier<byte[]> values);

    /** Creates a key that is deleted when this client's session or lease ends. */
    CompletableFuture<?> createEphemeral(String key, byte[] value);

    /** Deletes a key. */
    CompletableFuture<?> delete(String key);

    /** Waits for the lock named by this existing key, and releases it immediately. */
    CompletableFuture<?> lock(String key);

    /** Like {@code lock}, but with the calls that need no client library, if the system has both kinds. */
    default CompletableFuture<?> unaryLock(String key) {
        return lock(key);
    }

    /** Like {@code unaryLock}, in a session or lease that is opened before and closed afterwards. */
    default CompletableFuture<?> lockInNewSession(String key) {
        throw new IllegalArgumentException("only grove and etcd open a session on an existing connection");
    }

    /** Runs the callback on each change of an existing key, starting when the returned future completes. */
    CompletableFuture<?> watch(String key, Runnable changed);

    /** Closes the session, and waits until it is closed. */
    @Override
    void close();

    /** Closes many clients, several in parallel. */
    static void closeAll(List<LoadClient> clients) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(32);
        clients.forEach(client -> threads.execute(client::close));
        threads.shutdown();
        if (!threads.awaitTermination(5, TimeUnit.MINUTES)) {
            threads.shutdownNow();
            throw new IllegalStateException("clients do not close");
        }
    }
}
