package io.grove.cli.program;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A program that was started with the standard input and output of this one. Its words are taken as they are, without a
 * shell. Where the system can do that, it is killed when the thread that started it ends. Thread-safe.
 */
public final class Program implements Running {
    private final Process process;
    private final CompletableFuture<Integer> ended;

    private Program(Process process) {
        this.process = process;
        this.ended = process.onExit().thenApply(Process::exitValue);
    }

    /**
     * Starts a program.
     *
     * @param words the program and its arguments
     * @param variables added to the environment
     * @throws CannotStartException when there is no such program, or it can't be executed
     */
    public static Program start(List<String> words, Map<String, String> variables) throws CannotStartException {
        return new Program(start(words, variables, Redirect.INHERIT));
    }

    /**
     * Starts a program and writes this to its standard input, which it need not read.
     *
     * @param words the program and its arguments
     * @param variables added to the environment
     * @throws CannotStartException when there is no such program, or it can't be executed
     */
    public static Program startWithInput(List<String> words, Map<String, String> variables, byte[] input)
            throws CannotStartException {
        Process process = start(words, variables, Redirect.PIPE);
        Thread writer = new Thread(() -> write(input, process), "grove-input");
        writer.setDaemon(true);
        writer.start();
        return new Program(process);
    }

    /** Whether there is a program with this name, which may have spaces. */
    public static boolean exists(String name) {
        return Executables.find(name).isPresent();
    }

    /** Checks that there is a program with this name, and that it can be executed. */
    public static void require(String name) throws CannotStartException {
        Executables.require(name);
    }

    private static void write(byte[] input, Process process) {
        try (OutputStream to = process.getOutputStream()) {
            to.write(input);
        } catch (IOException e) {
            // The program has ended, or closed its input.
        }
    }

    private static Process start(List<String> words, Map<String, String> variables, Redirect input)
            throws CannotStartException {
        require(words.get(0));
        ProcessBuilder builder =
                new ProcessBuilder(Wrappers.killedWithParent(words)).inheritIO().redirectInput(input);
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException e) {
            throw CannotStartException.notExecutable(words.get(0));
        }
    }

    /** Completes with the exit code: 128 and the number of the signal if one has ended the program. */
    public CompletableFuture<Integer> ended() {
        return ended.copy();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /** Asks the program and its descendants to end; the program first, so that it starts nothing more. */
    @Override
    public void terminate() {
        Processes.withDescendants(List.of(handle())).forEach(ProcessHandle::destroy);
    }

    /** Kills the program and its descendants. */
    void kill() {
        Processes.withDescendants(List.of(handle())).forEach(ProcessHandle::destroyForcibly);
    }
}
