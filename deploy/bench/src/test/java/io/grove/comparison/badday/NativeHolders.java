package io.grove.comparison.badday;

import io.grove.Grove;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.recipe.DistributedLock;
import io.grove.ensemble.ChildProcess;
import io.grove.ensemble.Deadline;
import io.grove.ensemble.EnsembleException;
import io.grove.ensemble.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two lock holders that use Grove's own protocol: a Java client, and a job under {@code grove lock}. They are kept from
 * case to case while they hold their locks, because starting a JVM takes seconds. Any thread may close them.
 */
public final class NativeHolders implements AutoCloseable {
    private final Launcher launcher;
    private final String addresses;
    private final Path directory;
    private int locks;
    private @Nullable GroveClient client;
    private CompletableFuture<Void> lockLost = CompletableFuture.completedFuture(null);
    private Optional<ProcessHandle> job = Optional.empty();
    private Optional<ProcessHandle> command = Optional.empty();
    private boolean isClosed;

    /** The output of {@code grove lock} goes into the directory. */
    public NativeHolders(Launcher launcher, String addresses, Path directory) {
        this.launcher = launcher;
        this.addresses = addresses;
        this.directory = directory;
    }

    /** Replaces each holder that has no lock. It gets a new path, since the old session may still hold the old one. */
    public void acquire(Deadline deadline) throws Exception {
        if (lockLost.isDone()) {
            if (client != null) {
                client.close();
            }
            client = Grove.connect(ClientConfig.of(addresses).withSessionTimeout(CuratorSession.TIMEOUT));
            lockLost = new DistributedLock(client, "/native-" + locks++)
                    .acquire(deadline.remaining())
                    .lost();
        }
        if (!isJobRunning()) {
            startCommand("/job-" + locks++);
            job = Optional.of(deadline.awaitValue(
                    "the job of grove lock",
                    () -> descendants()
                            .filter(process ->
                                    process.info().command().orElse("").endsWith("/sleep"))
                            .findAny()));
        }
    }

    private synchronized void startCommand(String path) throws EnsembleException {
        if (isClosed) {
            throw new EnsembleException("the comparison is being stopped");
        }
        killCommand();
        String timeout = "--session-timeout=" + CuratorSession.TIMEOUT.toSeconds() + "s";
        ProcessBuilder builder =
                launcher.command(List.of("lock", "--servers=" + addresses, timeout, path, "--", "sleep", "86400"));
        command =
                ProcessHandle.of(ChildProcess.start("lock", builder, directory).pid());
    }

    private synchronized Stream<ProcessHandle> descendants() {
        return command.stream().flatMap(ProcessHandle::descendants);
    }

    private synchronized void killCommand() {
        List<ProcessHandle> descendants = descendants().toList();
        command.ifPresent(ProcessHandle::destroyForcibly);
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private boolean isJobRunning() {
        return job.filter(ProcessHandle::isAlive).isPresent();
    }

    /** The losses since {@link #acquire}. */
    public Map<Loss, Integer> losses() {
        return Map.of(Loss.NATIVE_LOCK, lockLost.isDone() ? 1 : 0, Loss.JOB, isJobRunning() ? 0 : 1);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        killCommand();
        if (client != null) {
            client.close();
        }
    }
}
