package io.grove.cli.program;

import io.grove.cli.program.ResumeFile.Position;
import io.grove.client.GroveException;
import io.grove.client.WatchEvent;
import io.grove.client.WatchListener;
import io.grove.client.Znode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program at the events of a watch, never two at a time. Without a time to settle it runs once for each event,
 * within the callback: later events wait at the member meanwhile. With one it runs once for the last event of a burst.
 * Thread-safe.
 */
public final class ChangeRunner implements WatchListener {
    /** Exit codes after HUP, INT, QUIT, KILL and TERM. Others, such as SEGV and PIPE, are failures of the program. */
    private static final Set<Integer> INTERRUPTED = Set.of(129, 130, 131, 137, 143);

    /** So many interrupted runs for one event end the watch. */
    private static final int ATTEMPTS_MAX = 3;

    /** A signal to the whole process group can end the program, with any exit code, before {@link #stop} is called. */
    private static final long SIGNAL_DELAY_MS = 250;

    /** How long the program may take to end after {@link #stop}; the process waits 5 s for its command. */
    private static final long STOP_LIMIT_MS = 4_000;

    private final List<String> words;
    private final Duration settle;
    private final @Nullable ResumeFile file;
    private final Function<String, Znode> reader;
    private final Consumer<String> remarks;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** The events that an earlier command has handled, and the watch delivers again. */
    private final Position handledBefore;

    // Guarded by this object.
    private Position seen;
    private @Nullable Change waiting;
    private long waitingSinceNanos;
    private boolean isScheduled;
    private @Nullable Program program;

    /** The positions of the last {@link #SIGNAL_DELAY_MS}, oldest first. */
    private final Queue<Position> unwritten = new ArrayDeque<>();

    private record Change(WatchEvent event, RunInput input, Position position) {}

    /**
     * Runs this program.
     *
     * @param words the program and its arguments
     * @param settle how long no event may come before the program runs; zero runs it for each
     * @param file remembers the last handled event, null for none
     * @param from the position from which the watch begins
     * @param reader reads a znode as it is now, or throws {@link GroveException}; called within the callback
     * @param remarks receives sentences about runs that failed or were left out
     */
    public ChangeRunner(
            List<String> words,
            Duration settle,
            @Nullable ResumeFile file,
            Position from,
            Function<String, Znode> reader,
            Consumer<String> remarks) {
        this.words = List.copyOf(words);
        this.settle = settle;
        this.file = file;
        this.reader = reader;
        this.remarks = remarks;
        this.handledBefore = from;
        this.seen = new Position(from.watchedFrom(), 0);
    }

    /**
     * Completes when no further program will start: exceptionally if it or its input can't be had, its runs for one
     * event are interrupted again and again, or the watch has ended.
     */
    public CompletableFuture<Void> done() {
        return done.copy();
    }

    /** Asks the running program to end, kills it if that takes too long, and starts no other. */
    public synchronized void stop() {
        done.complete(null);
        Program running = program;
        if (running != null) {
            running.terminate();
            CompletableFuture.delayedExecutor(STOP_LIMIT_MS, TimeUnit.MILLISECONDS)
                    .execute(running::kill);
        }
    }

    /** Waits for the end of the program that runs now, if there is one. */
    public void awaitProgram() {
        Program running;
        synchronized (this) {
            running = program;
        }
        if (running != null) {
            running.ended().join();
        }
    }

    /** Runs the program for the state at the start, and waits for its end. */
    public void runInitial(String path) {
        try {
            run("INITIAL", path, handledBefore.zxid(), RunInput.current(path, reader));
        } catch (GroveException e) {
            done.completeExceptionally(e);
        }
    }

    @Override
    public void changed(WatchEvent event) {
        Position position;
        synchronized (this) {
            position = seen.after(event);
            seen = position;
        }
        boolean isRepeated = event.type() != WatchEvent.Type.RESYNC
                && position.zxid() == handledBefore.zxid()
                && position.events() <= handledBefore.events();
        if (!isRepeated && !done.isDone()) {
            inputFor(event).ifPresent(input -> accept(new Change(event, input, position)));
        }
    }

    private Optional<RunInput> inputFor(WatchEvent event) {
        try {
            Optional<RunInput> input = RunInput.of(event, reader);
            if (input.isEmpty()) {
                remarks.accept("no run for " + event.type() + " of " + event.path()
                        + ": its data is no longer kept, and the znode is gone or may not be read");
            }
            return input;
        } catch (GroveException e) {
            done.completeExceptionally(e);
            return Optional.empty();
        }
    }

    private void accept(Change change) {
        if (settle.isZero()) {
            run(change);
            return;
        }
        synchronized (this) {
            waiting = change;
            waitingSinceNanos = System.nanoTime();
            if (!isScheduled) {
                schedule(settle.toNanos());
            }
        }
    }

    /** Guarded by this object. */
    private void schedule(long nanos) {
        isScheduled = true;
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(this::settled);
    }

    private void settled() {
        Change change;
        synchronized (this) {
            long left = settle.toNanos() - (System.nanoTime() - waitingSinceNanos);
            if (left > 0) {
                schedule(left);
                return;
            }
            change = waiting;
            waiting = null;
        }
        if (change != null) {
            run(change);
        }
        synchronized (this) {
            isScheduled = false;
            if (waiting != null) {
                schedule(settle.toNanos());
            }
        }
    }

    private void run(Change change) {
        WatchEvent event = change.event();
        run(event.type().name(), event.path(), event.zxid(), change.input());
        handled(change.position());
    }

    /** Returns when the event is handled, or this runner is done. With a file, an interrupted run is repeated. */
    private void run(String type, String path, long zxid, RunInput input) {
        for (int attempt = 1; ; attempt++) {
            int code = runOnce(type, path, zxid, input).orElse(0);
            boolean isRepeated = file != null && INTERRUPTED.contains(code);
            if (isRepeated) {
                done.handle((stopped, failure) -> true)
                        .completeOnTimeout(false, SIGNAL_DELAY_MS, TimeUnit.MILLISECONDS)
                        .join();
            }
            if (code == 0 || done.isDone()) {
                return;
            }
            String ending = words.get(0) + " ended with exit code " + code + " at " + type + " of " + path;
            if (!isRepeated) {
                remarks.accept(ending);
                return;
            }
            if (attempt == ATTEMPTS_MAX) {
                done.completeExceptionally(new IOException(ending + ", and was interrupted " + attempt
                        + " times; the next start resumes before this event"));
                return;
            }
            remarks.accept(ending + "; the run is repeated");
        }
    }

    /** Runs the program and waits for its exit code; empty when it was not started. */
    private OptionalInt runOnce(String type, String path, long zxid, RunInput input) {
        Program started;
        synchronized (this) {
            if (done.isDone()) {
                return OptionalInt.empty();
            }
            try {
                started = Program.startWithInput(
                        words,
                        Map.of(
                                "GROVE_EVENT_TYPE",
                                type,
                                "GROVE_EVENT_PATH",
                                path,
                                "GROVE_EVENT_ZXID",
                                Long.toString(zxid),
                                "GROVE_EVENT_DATA",
                                input.origin().word()),
                        input.data());
            } catch (CannotStartException e) {
                done.completeExceptionally(e);
                return OptionalInt.empty();
            }
            program = started;
        }
        int code = started.ended().join();
        synchronized (this) {
            program = null;
        }
        return OptionalInt.of(code);
    }

    /** The file gets the position when it is clear that no signal to this process has cut the run short. */
    private synchronized void handled(Position position) {
        if (file != null) {
            unwritten.add(position);
            CompletableFuture.delayedExecutor(SIGNAL_DELAY_MS, TimeUnit.MILLISECONDS)
                    .execute(() -> writeOldest(file));
        }
    }

    private synchronized void writeOldest(ResumeFile to) {
        Position position = unwritten.remove();
        if (done.isDone()) {
            return;
        }
        try {
            to.write(position);
        } catch (IOException e) {
            done.completeExceptionally(e);
        }
    }

    /** Without this, a command that resumes after a long time without events would start with RESYNC. */
    @Override
    public void progressed(long zxid) {
        Position position;
        synchronized (this) {
            if (done.isDone() || isScheduled || zxid <= seen.zxid()) {
                return;
            }
            position = new Position(zxid, 0);
            seen = position;
        }
        handled(position);
    }

    @Override
    public void ended(GroveException why) {
        done.completeExceptionally(why);
    }
}
