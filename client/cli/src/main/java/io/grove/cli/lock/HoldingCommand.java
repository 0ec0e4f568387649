package io.grove.cli.lock;

import io.grove.Grove;
import io.grove.cli.ConnectedCommand;
import io.grove.cli.ConnectionOptions;
import io.grove.cli.ConnectionWarnings;
import io.grove.cli.MayBeEmpty;
import io.grove.cli.program.CannotStartException;
import io.grove.cli.program.Job;
import io.grove.cli.program.LeaseGuard;
import io.grove.cli.program.Program;
import io.grove.cli.program.SignalRelay;
import io.grove.cli.program.Supervisor;
import io.grove.cli.thread.DaemonThreads;
import io.grove.client.ClientConfig;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.recipe.Naming;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that runs a program only while its session holds something, such as a lock. */
abstract class HoldingCommand extends ConnectedCommand {
    /** Exit code: the lock was lost, and the program was terminated. */
    static final int LOST = 75;

    /** Exit code: another client holds the lock or leadership, so the program was not started. */
    static final int TAKEN = 76;

    /** The shortest session timeout that {@link ClientConfig} accepts. */
    private static final int SESSION_TIMEOUT_MIN_MS = 100;

    /** The longest client name that {@link ClientConfig} accepts, minus the prefix "grove ". */
    private static final int NAME_MAX = 194;

    @Parameters(index = "0", paramLabel = "PATH")
    private String path = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    @MayBeEmpty
    private List<String> words = List.of();

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            description = "How long other clients must wait if this machine fails. Default: 10s",
            converter = ConnectionOptions.Time.class)
    private Duration sessionTimeout = Duration.ofSeconds(10);

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            description =
                    "Sends the program SIGTERM this long before the session could expire; must be below two thirds of"
                            + " the session timeout. Default: a fifth of the session timeout",
            converter = ConnectionOptions.Time.class)
    private @Nullable Duration grace;

    @Option(names = "--name", paramLabel = "NAME", description = "The name others see. Default: user, host and PID")
    private @Nullable String name;

    @Option(
            names = "--naming",
            paramLabel = "grove|curator|kazoo",
            description = "Names the znode as this library does, so that its clients wait for it. Default: grove")
    private Naming naming = Naming.GROVE;

    /** The client of the current attempt; null while the command needs no connection. */
    private volatile @Nullable GroveClient current;

    /**
     * The lock or leadership that the session holds.
     * @param fencingToken increases with every holder
     * @param ended completes when the lock or leadership is permanently lost or released
     */
    record Holding(long fencingToken, CompletableFuture<Void> ended) {}

    /** The environment variable that passes the lock's or election's path to the program. */
    abstract String pathVariable();

    /** Repeats the attempt, each in a new session, until it returns an exit code. */
    final int repeat(Attempt attempt) throws InterruptedException {
        if (!path.startsWith("/")) {
            throw wrongUsage("the path '" + path + "' does not start with '/'");
        }
        if (words.getFirst().isEmpty()) {
            throw wrongUsage("COMMAND is empty, but needs a value; is a shell variable unset?");
        }
        connection().requireReachable();
        long begin = System.nanoTime();
        ConnectionWarnings warnings = ConnectionWarnings.start(
                () -> Optional.ofNullable(current).flatMap(GroveClient::connectionProblem), output()::warning);
        try (SignalRelay signals = new SignalRelay()) {
            OptionalInt code;
            do {
                code = attempt.run(signals, Duration.ofNanos(System.nanoTime() - begin));
            } while (code.isEmpty());
            return code.getAsInt();
        } finally {
            warnings.stop();
        }
    }

    /** One attempt to run the program. It returns the exit code, or empty if it must be repeated. */
    interface Attempt {
        OptionalInt run(SignalRelay signals, Duration elapsed) throws InterruptedException;
    }

    final String path() {
        return path;
    }

    final Naming naming() {
        return naming;
    }

    /** The last check before the program starts. Prints the reason if it returns false. */
    boolean admits(GroveClient client) throws InterruptedException {
        return true;
    }

    final String name() {
        return name != null
                ? name
                : System.getProperty("user.name") + "@" + hostName() + " "
                        + Supervisor.commandProcess().pid();
    }

    /** Creates a client with its own session, which retries until it reaches a member. */
    final GroveClient connect(Duration requestTimeout) {
        if (sessionTimeout.toMillis() < SESSION_TIMEOUT_MIN_MS) {
            throw wrongUsage("--session-timeout must be at least " + SESSION_TIMEOUT_MIN_MS + "ms");
        }
        if (sessionTimeout.compareTo(Duration.ofDays(1)) > 0) {
            throw wrongUsage("--session-timeout must be at most 1d");
        }
        if (name().length() > NAME_MAX || name().chars().anyMatch(Character::isISOControl)) {
            throw wrongUsage("--name must be one line of at most " + NAME_MAX + " characters, without tabs");
        }
        checkGrace(sessionTimeout, "the session timeout");
        ClientConfig config = connection().clientConfig().withRequestTimeout(requestTimeout);
        GroveClient client =
                Grove.connect(config.withSessionTimeout(sessionTimeout).withClientName("grove " + name()));
        current = client;
        return client;
    }

    /**
     * Rejects a {@code --grace} of two thirds of the session timeout or more. Heartbeats are a third of the timeout
     * apart, so even a healthy session's remaining lease drops that low. {@link LeaseGuard} shortens a grace period
     * that is just below this limit.
     */
    private void checkGrace(Duration timeout, String whatItIs) {
        long certainMs = timeout.toMillis() * 2 / 3;
        if (grace != null && grace.toMillis() >= certainMs) {
            throw wrongUsage("--grace must be below " + certainMs + "ms, two thirds of " + whatItIs);
        }
    }

    /**
     * Waits for the outcome. Returns empty after a signal, or if the ensemble says after the limit that another client
     * is ahead in the queue. Without such an answer, throws the connection's error.
     */
    final <T> Optional<T> await(
            GroveClient client, CompletableFuture<T> outcome, @Nullable Duration limit, SignalRelay signals) {
        var _ = signals.stopped().thenRun(() -> outcome.cancel(false));
        if (limit != null) {
            DaemonThreads.runAfter(
                    limit.toMillis(),
                    TimeUnit.MILLISECONDS,
                    "grove-wait",
                    () -> WaitLimit.reached(client, path, outcome));
        }
        try {
            return Optional.of(outcome.join());
        } catch (CancellationException e) {
            return Optional.empty();
        } catch (CompletionException e) {
            throw e.getCause() instanceof GroveException failure ? failure.rethrown() : e;
        }
    }

    /** The exit code when a wait ends without the lock or leadership. */
    final int notHeld(SignalRelay signals, String why) {
        return signals.stopped().isDone() ? signals.exitCode() : taken(why);
    }

    final int taken(String why) {
        output().failure("TAKEN", why, Optional.of(path));
        return TAKEN;
    }

    /**
     * Gives up the lock or leadership if this command stays suspended for a whole session timeout, because it would
     * block all other contenders. In that case, closes the client and returns true once the command is resumed.
     */
    final boolean yieldsWhileSuspended(GroveClient client) {
        CompletableFuture<?> runs = Supervisor.commandRuns();
        boolean isMissed = runs.thenApply(running -> false)
                .completeOnTimeout(true, sessionTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (isMissed) {
            current = null;
            client.close();
            runs.join();
        }
        return isMissed;
    }

    /**
     * Runs the program until all its processes have exited. Returns its exit code, or empty if the lock or leadership
     * was lost.
     */
    final OptionalInt run(GroveClient client, Holding holding, SignalRelay signals) throws InterruptedException {
        if (signals.stopped().isDone()) {
            return OptionalInt.of(signals.exitCode());
        }
        Duration timeout = client.connected().join().timeout();
        checkGrace(timeout, "the session timeout that the ensemble grants (session.timeout.max)");
        Duration wanted = grace == null ? LeaseGuard.defaultGrace(timeout) : grace;
        LeaseGuard guard = LeaseGuard.of(client::leaseRemaining, holding.ended(), timeout, wanted);
        if (guard.grace().compareTo(wanted) < 0) {
            output().remark("--grace is shortened to " + guard.grace().toMillis()
                    + "ms, because a healthy session may have no more time left");
        }
        Map<String, String> variables =
                Map.of(pathVariable(), path, "GROVE_FENCING_TOKEN", Long.toString(holding.fencingToken()));
        try {
            Program.require(words.getFirst());
            if (!admits(client)) {
                return OptionalInt.of(TAKEN);
            }
            if (guard.isLost()) {
                return OptionalInt.empty();
            }
            try (Job job = Job.start(words, variables, this::explainOutliving)) {
                signals.runs(job);
                return guard.await(job);
            } finally {
                signals.ended();
            }
        } catch (CannotStartException e) {
            output().failure("NOT_STARTED", String.valueOf(e.getMessage()), Optional.empty());
            return OptionalInt.of(e.exitCode());
        }
    }

    private void explainOutliving(String processes) {
        output().remark("the program has exited, but " + path + " is not released while its child processes run: "
                + processes);
    }

    /** This machine's name for display; other machines may be unable to resolve it. */
    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}
