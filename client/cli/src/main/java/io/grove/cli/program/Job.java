package io.grove.cli.program;

import io.grove.cli.thread.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A program and all processes that it has started: those with its {@link Mark}, and their descendants. They stay in the
 * process group and the Unix session of this command, so the terminal works for them as if they had been started
 * directly. A {@link Keeper} kills them when this process exits. Thread-safe.
 */
public final class Job implements AutoCloseable {
    /** How long processes may outlive the program before they are reported to the user. */
    private static final Duration SHORT_WHILE = Duration.ofSeconds(1);

    private static final int NAMED_MAX = 5;

    private static final Executor THREADS = DaemonThreads.named("grove-job");

    private final Mark mark;
    private final Keeper keeper;
    private final Child program;
    private final CompletableFuture<Integer> programEnded;
    private final CompletableFuture<Long> programEndNanos;
    private final Consumer<String> outlived;
    private volatile boolean isOutlived;

    // The job's processes, as found by the last search. Written only while holding this object's lock.
    private volatile List<ProcessHandle> known;
    private volatile boolean wasSearched;
    private boolean hasEnded;

    private Job(Mark mark, Keeper keeper, Child program, Consumer<String> outlived) {
        this.mark = mark;
        this.keeper = keeper;
        this.program = program;
        this.outlived = outlived;
        this.known = program.handle().stream().toList();
        this.programEnded = program.ended().whenCompleteAsync((code, failure) -> endLeftovers(code), THREADS);
        this.programEndNanos = programEnded.thenApply(code -> System.nanoTime());
    }

    /**
     * Starts a program with the standard input and output of this process. The calling thread must outlive it.
     *
     * @param words the program and its arguments
     * @param variables added to the environment
     * @param outlived receives a list of the processes, once, when they have outlived the program for a while
     * @throws CannotStartException when there is no such program, or it can't be executed
     */
    public static Job start(List<String> words, Map<String, String> variables, Consumer<String> outlived)
            throws CannotStartException {
        return start(words, variables, null, outlived);
    }

    /** Starts a program with this standard input, or with this process's standard input if it is null. */
    static Job start(
            List<String> words, Map<String, String> variables, byte @Nullable [] input, Consumer<String> outlived)
            throws CannotStartException {
        Parent.current().require(words.getFirst());
        Mark mark = Mark.random();
        Keeper keeper;
        try {
            keeper = Keeper.start(mark);
        } catch (IOException e) {
            throw CannotStartException.notExecutable("/bin/sh, which supervises the program,");
        }
        try {
            Child program =
                    Parent.current().start(Wrappers.killedWithParent(mark.on(words)), mark.in(variables), input);
            keeper.follow(program);
            return new Job(mark, keeper, program, outlived);
        } catch (CannotStartException e) {
            keeper.close();
            throw e;
        }
    }

    /** Completes with the program's exit code. The job's other processes may still be running. */
    CompletableFuture<Integer> programEnded() {
        return programEnded;
    }

    /** Whether all processes have exited. The check is cheap while a previously found process still runs. */
    synchronized boolean isOver() {
        if (!programEndNanos.isDone()) {
            return false;
        }
        boolean isDue = !isOutlived && System.nanoTime() - programEndNanos.join() > SHORT_WHILE.toNanos();
        if ((isDue || known.stream().noneMatch(Processes::isRunning)) && !search()) {
            return true;
        }
        if (isDue && !known.isEmpty()) {
            isOutlived = true;
            String names =
                    known.stream().limit(NAMED_MAX).map(Processes::describe).collect(Collectors.joining(", "));
            String list = known.size() > NAMED_MAX ? names + " and " + (known.size() - NAMED_MAX) + " more" : names;
            // Reports on another thread, because printing to a full pipe must not stop the caller from terminating the
            // job.
            var _ = CompletableFuture.runAsync(() -> outlived.accept(list), THREADS);
        }
        return false;
    }

    /**
     * Refreshes the known processes. Returns whether any was seen: even a process that has since exited may have
     * started another.
     */
    private synchronized boolean search() {
        List<Long> marked = Processes.marked(mark);
        List<ProcessHandle> roots = new ArrayList<>(known);
        // PID order approximates start order, so a script is killed before its child and cannot start its next command.
        marked.stream().sorted().forEach(pid -> ProcessHandle.of(pid).ifPresent(roots::add));
        known = Processes.withDescendants(roots);
        wasSearched = true;
        hasEnded = marked.isEmpty() && known.isEmpty();
        return !hasEnded;
    }

    /** Finds the processes ahead of time, for {@link #killKnown}. */
    void locate() {
        var _ = search();
    }

    /**
     * Kills the processes that the last search found. Does not wait for a new search, which on a busy machine can
     * outlast the lease. Does nothing before the first search, or if the system does not expose each process's
     * {@link Mark}: descendants can then be found only through their parents.
     */
    void killKnown() {
        if (wasSearched && Processes.showsMarks()) {
            // Avoids a method reference, because linking one takes longer than the rest of this method.
            for (ProcessHandle process : known) {
                process.destroyForcibly();
            }
        }
    }

    /** Sends SIGTERM to all processes. */
    synchronized void terminate() {
        search();
        known.forEach(ProcessHandle::destroy);
    }

    /** Forwards a signal of this command to the program or, once it has exited, to its remaining processes. */
    void pass(Signal signal) {
        if (!Processes.showsMarks()) {
            // This system does not show which processes belong to the job, so descendants can be found only through the
            // program. Search while it may still be running.
            locate();
        }
        if (signal.isPassed()) {
            return;
        }
        if (!program.ended().isDone()) {
            program.received(signal);
            Parent.current().send(signal, program.handle().stream().toList());
        } else if (signal.asksToEnd() && isOutlived) {
            // Sends SIGTERM directly: leftover processes have usually detached from the terminal, or ignore Ctrl-C.
            terminate();
        } else if (signal.asksToEnd()) {
            Parent.current().send(signal.asTerminate(), found());
        } else {
            Parent.current().send(signal, Processes.eldest(found()));
        }
    }

    /** Whether the program has received a signal that stops this command. */
    boolean wasSignalledToStop() {
        return program.stopSignal().isPresent();
    }

    /**
     * Terminates the remaining processes after a signal has ended the program. A start script may die without
     * forwarding the signal, and the server that it started would keep the lock forever.
     */
    private void endLeftovers(int code) {
        program.stopSignal()
                .filter(signal ->
                        signal.name().equals(Signal.TERMINATE) || (code == signal.exitCode() && !signal.isForGroup()))
                .ifPresent(signal -> Parent.current().send(signal.asTerminate(), found()));
    }

    private synchronized List<ProcessHandle> found() {
        search();
        return known;
    }

    /** Kills the processes. Some may start others meanwhile, so the caller repeats this until the job is over. */
    synchronized void kill() {
        // Kill the known processes first, because reading some processes' environment can be slow.
        known = Processes.withDescendants(known);
        known.forEach(ProcessHandle::destroyForcibly);
        search();
        known.forEach(ProcessHandle::destroyForcibly);
    }

    /** Lets the remaining processes continue without this command. */
    void release() {
        keeper.dismiss();
        keeper.close();
    }

    /** Kills the remaining processes. */
    @Override
    public synchronized void close() {
        if (hasEnded) {
            keeper.dismiss();
        }
        keeper.close();
        Parent.current().jobIsOver();
    }
}
