package io.grove.tools.demo;

import static io.grove.ensemble.Deadline.seconds;

import io.grove.ensemble.Deadline;
import io.grove.thread.Daemons;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Prints the progress: numbered steps, lines within them and, on a terminal, a progress line at the end. Thread-safe.
 */
final class Narrator implements AutoCloseable {
    private static final int BAR_WIDTH = 24;
    private static final String ERASE_LINE = "\r\u001b[K";
    private static final Duration REDRAW = Duration.ofMillis(100);

    private final PrintStream out;
    private final boolean terminal;
    private final int steps;
    private final Deadline began = Deadline.after(Duration.ZERO);
    private final List<Step> done = new ArrayList<>();
    private final ScheduledExecutorService redrawer = Daemons.timer("progress");
    private Deadline stepBegan = began;
    private String title = "";
    private Supplier<String> figures = () -> "";

    /**
     * A completed step.
     *
     * @param title description of the step
     * @param took its duration
     */
    record Step(String title, Duration took) {}

    /**
     * Starts the clock.
     *
     * @param terminal whether the output is a terminal, on which the progress line can be redrawn
     * @param steps number of all steps
     */
    Narrator(PrintStream out, boolean terminal, int steps) {
        this.out = out;
        this.terminal = terminal;
        this.steps = steps;
        if (terminal) {
            Future<?> _ = redrawer.scheduleAtFixedRate(
                    this::redraw, REDRAW.toMillis(), REDRAW.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Ends the current step and starts the next. */
    synchronized void step(String what) {
        endStep();
        title = what;
        stepBegan = Deadline.after(Duration.ZERO);
        print("");
        print("[%d/%d] %s".formatted(done.size() + 1, steps, what));
    }

    /** Prints a line within a step. */
    synchronized void printInStep(String line) {
        print("      " + line);
    }

    /** Sets the text in the progress line after the bar. */
    synchronized void showing(Supplier<String> supplier) {
        figures = supplier;
    }

    /** Prints a line outside of all steps. */
    synchronized void print(String line) {
        out.print(terminal ? ERASE_LINE + line + System.lineSeparator() : line + System.lineSeparator());
        redraw();
    }

    private synchronized void redraw() {
        if (terminal && !redrawer.isShutdown()) {
            int filled = BAR_WIDTH * done.size() / steps;
            out.print(ERASE_LINE + "  [" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] "
                    + seconds(began.elapsed()) + "  " + figures.get());
        }
        out.flush();
    }

    private void endStep() {
        if (!title.isEmpty()) {
            done.add(new Step(title, stepBegan.elapsed()));
            print("      done in " + seconds(stepBegan.elapsed()));
            title = "";
        }
    }

    /** Ends the last step. */
    synchronized List<Step> end() {
        endStep();
        return List.copyOf(done);
    }

    /** The completed steps. */
    synchronized List<Step> done() {
        return List.copyOf(done);
    }

    /** The current step, such as {@code step 3 (...)}. */
    synchronized String where() {
        return "step " + (done.size() + 1) + " (" + title + ")";
    }

    /** Time since the start. */
    Duration elapsed() {
        return began.elapsed();
    }

    /** Removes the progress line. */
    @Override
    public synchronized void close() {
        redrawer.shutdownNow();
        if (terminal) {
            out.print(ERASE_LINE);
            out.flush();
        }
    }
}
