package io.grove.cli.program;

import io.grove.cli.program.ResumeFile.Position;
import io.grove.cli.thread.DaemonThreads;
import io.grove.client.GroveException;
import io.grove.client.WatchEvent;
import io.grove.client.Znode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program for the events of a watch, one run at a time. Without a settle (debounce) time, it runs the program
 * once per event, inside the callback, while later events wait at the member. With a settle time, it runs the program
 * once for the last event of a burst. Thread-safe.
 */
public final class ChangeRunner implements ResumingListener {
    /** Exit codes after HUP, INT, QUIT, KILL and TERM. Others, such as SEGV and PIPE, are failures of the program. */
    private static final Set<Integer> INTERRUPTED = Set.of(129, 130, 131, 137, 143);

    /** The watch ends after this many interrupted runs for one event. */
    private static final int ATTEMPTS_MAX = 3;

    /**
     * How long to wait for {@link #stop} before a run's result is trusted. A signal to the whole process group can
     * terminate the program, with any exit code, before {@link #stop} is called.
     */
    private static final long SIGNAL_DELAY_MS = 250;

    /**
     * How long the program may take to exit after {@link #stop}; less than the 5 s for which the JVM's shutdown hook
     * waits.
     */
    private static final long STOP_LIMIT_MS = 4_000;

    private static final long PAUSE_STEP_MS = 50;

    private final List<String> words;
    private final RunTimes times;
    private final @Nullable ResumeFile file;
    private final Function<String, Znode> reader;
    private final Consumer<String> remarks;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /**
     * The position in the event stream up to which an earlier invocation handled events. The watch may deliver those
     * events again.
     */
    private volatile Position handledBefore;

    // The position of the last event received. Guarded by this object.
    private Position seen;
    private @Nullable Change waiting;
    private long firstWaitingNanos;
    private long lastWaitingNanos;
    private boolean isScheduled;

    /** Whether the resume file must not advance, because the run for an event has failed. */
    private boolean isBehind;

    private @Nullable Program program;

    /**
     * The event positions that were handled in the last {@link #SIGNAL_DELAY_MS} and are not yet in the resume file,
     * oldest first.
     */
    private final Queue<Position> unwritten = new ArrayDeque<>();

    private record Change(WatchEvent event, RunInput input, Position position) {}

    /**
     * Runs this program.
     *
     * @param words the program and its arguments
     * @param times when it runs
     * @param file remembers the last handled event, null for none
     * @param from the position from which the watch begins
     * @param reader reads a znode as it is now, or throws {@link GroveException}; called within the callback
     * @param remarks receives sentences about runs that failed or were skipped
     */
    public ChangeRunner(
            List<String> words,
            RunTimes times,
            @Nullable ResumeFile file,
            Position from,
            Function<String, Znode> reader,
            Consumer<String> remarks) {
        this.words = List.copyOf(words);
        this.times = times;
        this.file = file;
        this.reader = reader;
        this.remarks = remarks;
        this.handledBefore = from;
        this.seen = from.upTo(from.watchedFrom());
    }

    /**
     * Completes when no further run will start. Completes exceptionally if the program cannot be started, its input
     * cannot be read, its runs for one event are repeatedly interrupted, or the resume file cannot be written.
     */
    public CompletableFuture<Void> done() {
        return done.copy();
    }

    /** Asks the running program to exit, kills it if that takes too long, and starts no further runs. */
    public synchronized void stop() {
        done.complete(null);
        Program running = program;
        if (running != null) {
            running.terminate();
            DaemonThreads.runAfter(STOP_LIMIT_MS, TimeUnit.MILLISECONDS, "grove-run", running::kill);
        }
    }

    /** Waits for the running program, if any, to exit. */
    public void awaitProgram() {
        Program running;
        synchronized (this) {
            running = program;
        }
        if (running != null) {
            running.ended().join();
        }
    }

    /** Runs the program for the initial state, and waits for it to exit. */
    public void runInitial(String path, long zxid) {
        try {
            run("INITIAL", path, zxid, RunInput.current(path, reader));
        } catch (GroveException e) {
            done.completeExceptionally(e);
        }
    }

    @Override
    public synchronized void continuesIn(String ensembleId) {
        seen = seen.in(ensembleId);
    }

    @Override
    public void changed(WatchEvent event) {
        Position position;
        synchronized (this) {
            position = seen.after(event);
            seen = position;
        }
        if (event.type() == WatchEvent.Type.RESYNC) {
            handledBefore = position;
        }
        if (!handledBefore.includes(event, position) && !done.isDone()) {
            inputFor(event).ifPresent(input -> accept(new Change(event, input, position)));
        }
    }

    private Optional<RunInput> inputFor(WatchEvent event) {
        try {
            Optional<RunInput> input = RunInput.of(event, reader);
            if (input.isEmpty()) {
                remarks.accept("the program was not run for " + event.type() + " of " + event.path()
                        + ": its data is no longer kept, and the znode is gone or may not be read");
            }
            return input;
        } catch (GroveException e) {
            done.completeExceptionally(e);
            return Optional.empty();
        }
    }

    private void accept(Change change) {
        if (times.settle().isZero()) {
            run(change);
            return;
        }
        synchronized (this) {
            lastWaitingNanos = System.nanoTime();
            if (waiting == null) {
                firstWaitingNanos = lastWaitingNanos;
            }
            waiting = change;
            if (!isScheduled) {
                schedule(0);
            }
        }
    }

    /** Schedules a check whether the waiting event is due to run. The caller must hold this object's lock. */
    private void schedule(long nanos) {
        isScheduled = true;
        DaemonThreads.runAfter(nanos, TimeUnit.NANOSECONDS, "grove-run", this::settled);
    }

    private void settled() {
        Change change;
        synchronized (this) {
            long now = System.nanoTime();
            long left = times.nanosLeft(now - firstWaitingNanos, now - lastWaitingNanos);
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
                schedule(0);
            }
        }
    }

    private void run(Change change) {
        WatchEvent event = change.event();
        boolean hasSucceeded = run(event.type().name(), event.path(), event.zxid(), change.input());
        // Whether a failed run keeps the resume file from advancing past later events. Without retries, a nonzero exit
        // code may mean "nothing to do", so a restart must not repeat all runs since then.
        boolean insists = times.retries() > 0 && times.settle().isZero();
        boolean coversEarlier = !insists || event.type() == WatchEvent.Type.RESYNC;
        boolean wasBehind;
        synchronized (this) {
            wasBehind = isBehind;
            isBehind = !hasSucceeded || (wasBehind && !coversEarlier);
            handled(change.position());
        }
        if (insists && !hasSucceeded && !wasBehind && file != null && !done.isDone()) {
            remarks.accept(file.path() + " is not advanced past this event, so the next start repeats it");
        }
    }

    /**
     * Runs the program with retries, and returns whether it succeeded. With a resume file, an interrupted run is
     * repeated even without retries.
     */
    private boolean run(String type, String path, long zxid, RunInput input) {
        for (long attempt = 1; ; attempt++) {
            int code = runOnce(type, path, zxid, input).orElse(0);
            boolean isInterrupted = file != null && INTERRUPTED.contains(code);
            if (isInterrupted) {
                pause(SIGNAL_DELAY_MS, () -> false);
            }
            if (code == 0 || done.isDone()) {
                return !done.isDone();
            }
            String ending = words.getFirst() + " exited with code " + code + " at " + type + " of " + path;
            if (attempt <= times.retries()) {
                long pauseMs = times.pauseAfter(attempt).toMillis();
                remarks.accept(ending + "; retry " + attempt + " of " + times.retries() + " in " + pauseMs + " ms");
                pause(pauseMs, this::hasNewerChange);
                if (hasNewerChange()) {
                    return false;
                }
            } else if (!isInterrupted) {
                remarks.accept(ending);
                return false;
            } else if (attempt < ATTEMPTS_MAX) {
                remarks.accept(ending + "; the run is repeated");
            } else {
                done.completeExceptionally(new IOException(ending + ", and was interrupted " + attempt
                        + " times; the next start resumes before this event"));
                return false;
            }
        }
    }

    private synchronized boolean hasNewerChange() {
        return waiting != null;
    }

    /** Waits for this time, unless this runner is done or the condition holds earlier. */
    private void pause(long ms, BooleanSupplier isOver) {
        try {
            for (long left = ms; left > 0 && !done.isDone() && !isOver.getAsBoolean(); left -= PAUSE_STEP_MS) {
                Thread.sleep(Math.min(left, PAUSE_STEP_MS));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            done.completeExceptionally(e);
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

    /**
     * Writes the position to the resume file after a delay, once it is clear that no signal to this process cut the run
     * short.
     */
    private synchronized void handled(Position position) {
        if (file != null && !isBehind) {
            unwritten.add(position);
            DaemonThreads.runAfter(SIGNAL_DELAY_MS, TimeUnit.MILLISECONDS, "grove-run", () -> writeOldest(file));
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

    /**
     * Advances the resume file while no events arrive. Otherwise a command that resumes after a long quiet period would
     * start with RESYNC.
     */
    @Override
    public void progressed(long zxid) {
        Position position;
        synchronized (this) {
            if (done.isDone() || isScheduled || zxid <= seen.zxid()) {
                return;
            }
            position = seen.upTo(zxid);
            seen = position;
        }
        handled(position);
    }
}
