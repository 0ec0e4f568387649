package io.grove.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/** Fault injection: delays, blocks or fails the writes of a running member's term and vote. Thread-safe. */
final class VoteFile implements RaftStorageMetadataFile, AutoCloseable {
    private final RaftStorageMetadataFile real;
    private final Path file;
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger delayedWrites = new AtomicInteger();
    private final AtomicInteger failingWrites = new AtomicInteger();
    private volatile long delayMs;
    private volatile boolean isFrozen;

    VoteFile(RaftServer.Division division) {
        RaftStorage storage = division.getRaftStorage();
        real = storage.getMetadataFile();
        file = storage.getStorageDir().getCurrentDir().toPath().resolve("raft-meta");
        Object intercepted = Proxy.newProxyInstance(
                RaftStorage.class.getClassLoader(),
                new Class<?>[] {RaftStorage.class},
                (proxy, method, arguments) ->
                        method.getName().equals("getMetadataFile") ? this : method.invoke(storage, arguments));
        try {
            Field field = division.getRaftLog().getClass().getDeclaredField("storage");
            field.setAccessible(true);
            field.set(division.getRaftLog(), intercepted);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Ratis's log has no storage", e);
        }
    }

    /** Makes every write take this long. */
    void slow(long ms) {
        delayMs = ms;
        delayedWrites.set(Integer.MAX_VALUE);
    }

    /** Blocks the next write until {@link #close}. */
    void blockNextWrite() {
        delayMs = Long.MAX_VALUE;
        delayedWrites.set(1);
    }

    /** Blocks all writes until {@link #close}, before they can create a file. */
    void freeze() {
        isFrozen = true;
        slow(Long.MAX_VALUE);
    }

    /** Fails the next write, and leaves its temporary file behind, as a volume that has become read-only does. */
    void failNextWrite() {
        failingWrites.set(1);
    }

    /** The number of writes that have begun. */
    int writes() {
        return writes.get();
    }

    /** The term that a restart would read. */
    long storedTerm() throws IOException {
        Properties values = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            values.load(reader);
        }
        return Long.parseLong(values.getProperty("term"));
    }

    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        return real.getMetadata();
    }

    @Override
    public void persist(RaftStorageMetadata metadata) throws IOException {
        boolean fails = failingWrites.getAndSet(0) > 0;
        boolean isDelayed = delayedWrites.getAndDecrement() > 0;
        writes.incrementAndGet();
        if (fails) {
            createTemporaryFile();
            throw new IOException("Read-only file system");
        }
        if (isDelayed) {
            // A real write is slow while it syncs its temporary file.
            if (!isFrozen) {
                createTemporaryFile();
            }
            try {
                var _ = released.await(delayMs, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
        }
        real.persist(metadata);
    }

    private void createTemporaryFile() throws IOException {
        Files.write(file.resolveSibling("raft-meta.tmp"), new byte[0]);
    }

    /** Ends all delays. */
    @Override
    public void close() {
        released.countDown();
    }
}
