package io.grove.cli.program;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A shell that kills a job's processes when this process exits in any way, even by SIGKILL. The shell reads its
 * commands from a pipe, which the kernel then closes. The Grove session outlives this process by the rest of its
 * timeout, so no other client has the lock yet. Thread-safe.
 */
final class Keeper implements AutoCloseable {
    private static final String SCRIPT = "keeper.sh";

    private final Process shell;

    private Keeper(Process shell) {
        this.shell = shell;
    }

    /** Starts the shell, and returns once it supervises the processes that carry this job's {@link Mark}. */
    static Keeper start(Mark mark) throws IOException {
        // The command line avoids the word "grove", so that killing all processes by that name spares the shell.
        ProcessBuilder builder = new ProcessBuilder(
                        Wrappers.inOwnSession(List.of("/bin/sh", "-s", "job-keeper", mark.digits())))
                .directory(new File("/"))
                .redirectError(Redirect.DISCARD);
        // Passes only PATH. Other variables could set shell options, or make the shell export the job's id to its
        // helper processes, which would then count as part of the job.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        Process shell = builder.start();
        try (InputStream script = Objects.requireNonNull(Keeper.class.getResourceAsStream(SCRIPT), SCRIPT);
                InputStream output = shell.getInputStream()) {
            script.transferTo(shell.getOutputStream());
            shell.getOutputStream().flush();
            if (output.read() < 0) {
                throw new IOException("/bin/sh exited immediately");
            }
        }
        return new Keeper(shell);
    }

    /**
     * Passes the program's PID to the shell while the program runs, for systems on which the job's processes cannot be
     * found by their {@link Mark}.
     */
    void follow(Child program) {
        program.handle().ifPresent(process -> send("program=" + process.pid()));
        var _ = program.ended().thenRun(() -> send("program="));
    }

    /** Notifies the shell that the job is over, so that it kills nothing. */
    void dismiss() {
        send("trap - EXIT");
    }

    private synchronized void send(String command) {
        try {
            shell.getOutputStream().write((command + "\n").getBytes(US_ASCII));
            shell.getOutputStream().flush();
        } catch (IOException e) {
            // Ignored: the keeper shell has already exited.
        }
    }

    /** Stops the shell, which first kills the job's remaining processes unless it was dismissed. */
    @Override
    public void close() {
        send("exit");
        shell.onExit().join();
    }
}
