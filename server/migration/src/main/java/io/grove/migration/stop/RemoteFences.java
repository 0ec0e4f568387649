package io.grove.migration.stop;

import io.grove.migration.config.Voters;
import io.grove.server.time.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Fences all voters at once with the operator's command. A server counts only if the command prints its receipt: an
 * exit code does not show that the command has fenced anything, or that it has reached the right host.
 */
final class RemoteFences implements Fencing.Method {
    /** Long enough to start a pod and attach its volume. Clients are served meanwhile. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final long POLL_MS = 50;

    private final OperatorCommand command;
    private final Voters voters;
    private final Ticker ticker;
    private final Consumer<String> progress;
    private final Set<Long> fenced = ConcurrentHashMap.newKeySet();
    private final CountDownLatch cancelled = new CountDownLatch(1);

    RemoteFences(OperatorCommand command, Voters voters, Ticker ticker, Consumer<String> progress) {
        this.command = command;
        this.voters = voters;
        this.ticker = ticker;
        this.progress = progress;
    }

    @Override
    public Set<Long> reach() {
        return voters.orStandalone().stream().map(Voters.Server::number).collect(Collectors.toSet());
    }

    @Override
    public Set<Long> fence() throws InterruptedException {
        Map<Voters.Server, OperatorCommand.Running> runs = new LinkedHashMap<>();
        try {
            for (Voters.Server server : voters.orStandalone()) {
                try {
                    runs.put(server, command.start(server, false, line -> read(server, line)));
                } catch (IOException e) {
                    progress.accept("could not fence " + server + ": " + e.getMessage());
                }
            }
            await(runs);
            runs.forEach(this::reportFailure);
        } finally {
            runs.values().forEach(OperatorCommand.Running::close);
        }
        return Set.copyOf(fenced);
    }

    private void read(Voters.Server server, String line) {
        // A standalone server needs no myid file, and ignores one that it has.
        boolean isReceipt = voters.isSingle()
                ? Fence.isReceipt(line)
                : line.contains(Fence.receipt(OptionalLong.of(server.number())));
        if (isReceipt) {
            fenced.add(server.number());
        }
    }

    private void await(Map<Voters.Server, OperatorCommand.Running> runs) throws InterruptedException {
        long beganNanos = ticker.nanos();
        while (!runs.entrySet().stream().allMatch(run -> hasEnded(run.getKey(), run.getValue()))) {
            if (ticker.nanos() - beganNanos > TIMEOUT.toNanos() || cancelled.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
    }

    /** A child of the command, such as a shared SSH connection, may keep its output open. */
    private boolean hasEnded(Voters.Server server, OperatorCommand.Running run) {
        return run.exitCode().isPresent() && (fenced.contains(server.number()) || run.isOutputRead());
    }

    private void reportFailure(Voters.Server server, OperatorCommand.Running run) {
        if (!fenced.contains(server.number())) {
            progress.accept("the fence command for " + server
                    + (run.exitCode().isEmpty()
                            ? " did not finish"
                            : " exited with code " + run.exitCode().getAsInt()
                                    + ", without the output of 'grove move-fence' for this server"));
        }
    }

    /** Ends the wait for the commands. Any thread may call this. */
    void cancel() {
        cancelled.countDown();
    }
}
