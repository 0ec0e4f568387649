package io.grove.cli.program;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A program and all processes that it has started: those with its {@link Mark}, and their descendants. They stay in the
 * process group and the session of this command, so the terminal works for them as it would without it. A
 * {@link Keeper} kills them when this process ends. Thread-safe.
 */
public final class Job implements AutoCloseable {
    /** Processes that outlive the program by less are not worth a remark. */
    private static final Duration SHORT_WHILE = Duration.ofSeconds(1);

    private static final int NAMED_MAX = 5;

    private final Mark mark;
    private final Keeper keeper;
    private final Child program;
    private final CompletableFuture<Integer> programEnded;
    private final CompletableFuture<Long> programEndNanos;
    private final Consumer<String> outlived;
    private volatile boolean isOutlived;

    // The results of the last search. Changed only with the lock of this object.
    private volatile List<ProcessHandle> known;
    private volatile boolean wasSearched;
    private boolean hasEnded;

    private Job(Mark mark, Keeper keeper, Child program, Consumer<String> outlived) {
        this.mark = mark;
        this.keeper = keeper;
        this.program = program;
        this.outlived = outlived;
        this.known = program.handle().stream().toList();
        this.programEnded = program.ended().whenCompleteAsync((code, failure) -> endLeftovers(code));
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

    /** The same with this standard input, unless it is null. */
    static Job start(
            List<String> words, Map<String, String> variables, byte @Nullable [] input, Consumer<String> outlived)
            throws CannotStartException {
        Parent.current().require(words.get(0));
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

    /** Completes with the exit code of the program, which others of the processes may outlive. */
    CompletableFuture<Integer> programEnded() {
        return programEnded;
    }

    /** Whether all processes have ended. This is cheap as long as one that was found before still runs. */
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
            // On another thread, because a full pipe must not stop the caller from ending the job.
            var unused = CompletableFuture.runAsync(() -> outlived.accept(list));
        }
        return false;
    }

    /** Renews the known processes. Returns whether any was seen: one that has ended since may have started another. */
    private synchronized boolean search() {
        List<Long> marked = Processes.marked(mark);
        List<ProcessHandle> roots = new ArrayList<>(known);
        // In the order of their start, mostly, so that no script continues with its next command when a child is ended.
        marked.stream().sorted().forEach(pid -> ProcessHandle.of(pid).ifPresent(roots::add));
        known = Processes.withDescendants(roots);
        wasSearched = true;
        hasEnded = marked.isEmpty() && known.isEmpty();
        return !hasEnded;
    }

    /** Finds the processes ahead of time, for {@link #killKnown}. */
    void locate() {
        var unused = search();
    }

    /**
     * Kills the processes that were found last. It waits for no search, which takes longer on a busy machine than the
     * lease has left. Does nothing before the first search, or without marks: then only parents lead to the others.
     */
    void killKnown() {
        if (wasSearched && Processes.showsMarks()) {
            // No method reference: to link one takes longer than all the rest.
            for (ProcessHandle process : known) {
                process.destroyForcibly();
            }
        }
    }

    /** Asks all processes to end, by SIGTERM. */
    synchronized void terminate() {
        search();
        known.forEach(ProcessHandle::destroy);
    }

    /** Passes a signal of this command to the program or, after its end, to the processes that it has left behind. */
    void pass(Signal signal) {
        if (!Processes.showsMarks()) {
            // Only the program leads to its descendants, so they are looked for while it may still run.
            locate();
        }
        if (signal.isPassed()) {
            return;
        }
        if (!program.ended().isDone()) {
            program.received(signal);
            Parent.current().send(signal, program.handle().stream().toList());
        } else if (signal.asksToEnd() && isOutlived) {
            // What a program leaves behind has mostly left the terminal, or ignores Ctrl-C.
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

    /** A start script dies of a signal without passing it on, and its server would keep the lock forever. */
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
        // These first, because to read the environment of some process can take long.
        known = Processes.withDescendants(known);
        known.forEach(ProcessHandle::destroyForcibly);
        search();
        known.forEach(ProcessHandle::destroyForcibly);
    }

    /** Lets the processes that are left continue without this command. */
    void release() {
        keeper.dismiss();
        keeper.close();
    }

    /** Kills what is left. */
    @Override
    public synchronized void close() {
        if (hasEnded) {
            keeper.dismiss();
        }
        keeper.close();
        Parent.current().jobIsOver();
    }
}
