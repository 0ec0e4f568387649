package io.grove.ensemble;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A child process. Its standard output and standard error go to the files {@code NAME.log} and {@code NAME.err}.
 * Thread-safe.
 */
public final class ChildProcess {
    private static final Duration PAUSE_MAX = Duration.ofSeconds(60);
    /** The wait between SIGTERM and SIGKILL. It exceeds the 20 s after which a stopping member exits in any case. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(25);

    private final String name;
    private final Process process;
    private final Path errors;

    private ChildProcess(String name, Process process, Path errors) {
        this.name = name;
        this.process = process;
        this.errors = errors;
    }

    /** Starts a process, with its standard output in a file. */
    public static ChildProcess start(String name, ProcessBuilder builder, Path directory) throws EnsembleException {
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(
                directory.resolve(name + ".log").toFile()));
        return launch(name, builder, directory);
    }

    /** Starts a process and passes each line of its standard output to a reader, on a dedicated thread. */
    public static ChildProcess start(String name, ProcessBuilder builder, Path directory, Consumer<String> reader)
            throws EnsembleException {
        ChildProcess child = launch(name, builder, directory);
        Thread thread = new Thread(() -> child.readLines(reader), "output-of-" + name);
        thread.setDaemon(true);
        thread.start();
        return child;
    }

    private static ChildProcess launch(String name, ProcessBuilder builder, Path directory) throws EnsembleException {
        Path errors = directory.resolve(name + ".err");
        try {
            Files.createDirectories(directory);
            // Standard input is not inherited, because children must not compete for keyboard input.
            builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file());
            builder.redirectError(ProcessBuilder.Redirect.to(errors.toFile()));
            return new ChildProcess(name, builder.start(), errors);
        } catch (IOException e) {
            throw new EnsembleException("can't start " + name + ": " + e.getMessage());
        }
    }

    private void readLines(Consumer<String> reader) {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            lines.lines().forEach(reader);
        } catch (IOException | UncheckedIOException e) {
            // The process was killed, so there is nothing more to read.
        }
    }

    /** Its human-readable name. */
    public String name() {
        return name;
    }

    /** Its process id. */
    public long pid() {
        return process.pid();
    }

    /** Whether it is running. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** The processor time that it has used; zero if the system does not provide it. */
    Duration processorTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Its exit code, once it has exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Calls back when the process has exited, immediately if it already has. */
    public void onExit(Runnable callback) {
        var _ = process.onExit().thenRun(callback);
    }

    /** Sends SIGKILL; returns when the process has exited. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** Sends SIGSTOP, and waits until it has taken effect: on a busy machine, the threads can run on for a while. */
    public void pause() throws EnsembleException, InterruptedException {
        signal("STOP");
        try {
            Deadline.after(PAUSE_MAX).await("the pause of " + name, () -> !process.isAlive() || isPaused());
        } catch (TimeoutException e) {
            throw new EnsembleException(name + " has not stopped after SIGSTOP");
        }
    }

    private boolean isPaused() {
        ProcessBuilder ps = new ProcessBuilder("ps", "-o", "state=", "-p", Long.toString(process.pid()));
        try (InputStream state = ps.start().getInputStream()) {
            return new String(state.readAllBytes(), StandardCharsets.US_ASCII).matches("(?is)\\s*T.*");
        } catch (IOException e) {
            throw new UncheckedIOException("can't read the state of " + name, e);
        }
    }

    /** Sends SIGCONT; harmless when the process is running or has exited. */
    public void resume() throws EnsembleException, InterruptedException {
        signal("CONT");
    }

    private void signal(String signal) throws EnsembleException, InterruptedException {
        try {
            new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (IOException e) {
            throw new EnsembleException("can't send SIG" + signal + " to " + name + ": " + e.getMessage());
        }
    }

    /** Sends SIGTERM; does not wait. */
    public void terminate() {
        process.destroy();
    }

    /**
     * Sends SIGTERM, and SIGKILL after 25 seconds, and waits until the process has exited. Returns whether SIGTERM was
     * enough.
     */
    public boolean stop() throws InterruptedException {
        process.destroy();
        boolean graceful = process.waitFor(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        kill();
        return graceful;
    }

    /** Waits for the process to exit; false when it is still running at the deadline. */
    public boolean awaitExit(Deadline deadline) throws InterruptedException {
        return process.waitFor(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The last line that it wrote to standard error or, if there is none, its exit code. */
    public String lastErrorLine() {
        try {
            List<String> lines = Files.readAllLines(errors).stream()
                    .filter(line -> !line.isBlank())
                    .toList();
            return lines.isEmpty()
                    ? "exit code " + process.exitValue()
                    : lines.getLast().replaceFirst("^grove: ", "");
        } catch (IOException e) {
            return "exit code " + process.exitValue();
        }
    }
}
