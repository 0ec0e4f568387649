package io.grove.cli.lock;

import io.grove.cli.ConnectionOptions;
import io.grove.cli.program.Program;
import io.grove.cli.program.SignalRelay;
import io.grove.client.GroveClient;
import io.grove.client.GroveException;
import io.grove.client.GroveException.Reason;
import io.grove.client.recipe.DistributedLock;
import io.grove.client.recipe.DistributedLock.Held;
import io.grove.client.recipe.DistributedReadWriteLock;
import io.grove.client.recipe.DistributedSemaphore;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code grove lock}: runs a program while this process holds a lock. */
@Command(
        name = "lock",
        customSynopsis = "grove lock [OPTIONS] PATH -- COMMAND [ARGUMENTS]",
        description = {
            "Runs a program while holding the lock at PATH. Signals are forwarded to the program."
                    + " The lock is held until the program and all its child processes have exited.",
            "If the session may expire soon, for example after a network failure, the program gets SIGTERM, and is"
                    + " killed before another client can acquire the lock. It gets the variables GROVE_LOCK_PATH and"
                    + " GROVE_FENCING_TOKEN.",
            "--wait also limits the wait for the lock, which is unlimited by default."
        },
        footer = {
            "",
            "Exit codes: the program's; 75 the lock was lost; 76 it was not free in time, or --once-within skipped the"
                    + " run; 126 the program cannot be executed; 127 it does not exist. Before the program starts, the"
                    + " usual codes also apply."
        })
public final class LockCommand extends HoldingCommand {
    @Option(names = "--try", description = "Exits with code 76 instead of waiting if the lock is held.")
    private boolean isTry;

    @Option(names = "--shared", description = "Shares the lock with other clients that use --shared.")
    private boolean isShared;

    @Option(names = "--slots", paramLabel = "N", description = "Allows N holders at once. All must use the same N.")
    private @Nullable Integer slots;

    @Option(
            names = "--once-within",
            paramLabel = "TIME",
            description = "For cron on several machines: like --try, but also exits with code 76 if a command with this"
                    + " option started its program within this time.",
            converter = ConnectionOptions.Time.class)
    private @Nullable Duration onceWithin;

    @Override
    public Integer call() throws Exception {
        Program.requireSupportedPlatform(spec());
        if (isShared && slots != null) {
            throw wrongUsage("--shared and --slots are mutually exclusive");
        }
        if (onceWithin != null && (isShared || slots != null)) {
            throw wrongUsage("--once-within cannot be combined with --shared or --slots");
        }
        isTry |= onceWithin != null;
        Duration limit = isTry ? null : connection().waitingLimit();
        return repeat((signals, elapsed) -> hold(limit == null ? null : limit.minus(elapsed), signals));
    }

    /** A single attempt does not wait for other clients, so {@code --wait} extends its wait for the ensemble. */
    private Duration requestTimeout() {
        Duration timeout = connection().timeout();
        Duration wait = connection().waitingLimit();
        return isTry && wait != null && wait.compareTo(timeout) > 0 ? wait : timeout;
    }

    /**
     * One attempt to acquire the lock and run the program, in its own session. Empty if the attempt must be repeated,
     * because the session ended first.
     */
    private OptionalInt hold(@Nullable Duration limit, SignalRelay signals) throws InterruptedException {
        try (GroveClient client = connect(requestTimeout())) {
            Optional<Held> held;
            try {
                DistributedLock lock = lock(client).withName(name());
                held = isTry
                        ? await(client, lock.tryAcquireAsync(), limit, signals).flatMap(outcome -> outcome)
                        : await(client, lock.acquireAsync(), limit, signals);
            } catch (GroveException e) {
                if (e.reason() == Reason.SESSION_EXPIRED) {
                    return OptionalInt.empty();
                }
                if (isTry && isOfOtherKind(e)) {
                    return OptionalInt.of(taken(String.valueOf(e.getMessage())));
                }
                throw e;
            }
            if (held.isEmpty()) {
                return OptionalInt.of(notHeld(signals, "the lock is held by another client"));
            }
            if (yieldsWhileSuspended(client)) {
                return OptionalInt.empty();
            }
            try (Held lock = held.get()) {
                OptionalInt code = run(client, new Holding(lock.fencingToken(), lock.ended()), signals);
                if (code.isEmpty()) {
                    output().failure("LOCK_LOST", "the program was stopped", Optional.of(path()));
                }
                return OptionalInt.of(code.orElse(LOST));
            }
        }
    }

    /**
     * Whether the path is in use by a different kind of recipe. Other BAD_ARGUMENTS errors name the contender's own
     * znode.
     */
    private boolean isOfOtherKind(GroveException failure) {
        return failure.reason() == Reason.BAD_ARGUMENTS && failure.path().equals(Optional.of(path()));
    }

    /** Records the run before it starts, so that a failure of the job or of this process cannot cause a second run. */
    @Override
    boolean admits(GroveClient client) throws InterruptedException {
        RunRecord record = RunRecord.ofLock(path());
        if (onceWithin == null || record.claim(client, name(), onceWithin)) {
            return true;
        }
        output().failure(
                        "TAKEN",
                        "the program was started a short time ago; " + record.path() + " shows by whom",
                        Optional.of(path()));
        return false;
    }

    @Override
    String pathVariable() {
        return "GROVE_LOCK_PATH";
    }

    private DistributedLock lock(GroveClient client) {
        if (isShared) {
            return new DistributedReadWriteLock(client, path())
                    .withNaming(naming())
                    .readLock();
        }
        try {
            DistributedLock lock = slots == null
                    ? new DistributedLock(client, path())
                    : new DistributedSemaphore(client, path(), slots).permit();
            return lock.withNaming(naming());
        } catch (IllegalArgumentException e) {
            throw wrongUsage(String.valueOf(e.getMessage()));
        }
    }
}
