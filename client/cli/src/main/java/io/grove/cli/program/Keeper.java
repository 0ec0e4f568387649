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
 * A shell that kills the processes of a job when this process ends in any way, also by SIGKILL. It reads its commands
 * from a pipe, which the kernel closes then. The session outlives this process by the rest of its timeout, so no other
 * client has the lock yet. Thread-safe.
 */
final class Keeper implements AutoCloseable {
    private static final String SCRIPT = "keeper.sh";

    private final Process shell;

    private Keeper(Process shell) {
        this.shell = shell;
    }

    /** Returns when the shell watches over the processes with this mark. */
    static Keeper start(Mark mark) throws IOException {
        // Nothing in these words says "grove", so that a kill of all processes of that name spares the shell.
        ProcessBuilder builder = new ProcessBuilder(
                        Wrappers.inOwnSession(List.of("/bin/sh", "-s", "job-keeper", mark.digits())))
                .directory(new File("/"))
                .redirectError(Redirect.DISCARD);
        // Other variables could set options of the shell, or export its own variables, with the mark, to its helpers.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        Process shell = builder.start();
        try (InputStream script = Objects.requireNonNull(Keeper.class.getResourceAsStream(SCRIPT), SCRIPT);
                InputStream answer = shell.getInputStream()) {
            script.transferTo(shell.getOutputStream());
            shell.getOutputStream().flush();
            if (answer.read() < 0) {
                throw new IOException("/bin/sh exited immediately");
            }
        }
        return new Keeper(shell);
    }

    /** Names the program while it runs, for systems on which marks can't be read. */
    void follow(Child program) {
        program.handle().ifPresent(process -> tell("program=" + process.pid()));
        var unused = program.ended().thenRun(() -> tell("program="));
    }

    /** The job is over, so that there is nothing to look for. */
    void dismiss() {
        tell("trap - EXIT");
    }

    private synchronized void tell(String command) {
        try {
            shell.getOutputStream().write((command + "\n").getBytes(US_ASCII));
            shell.getOutputStream().flush();
        } catch (IOException e) {
            // The shell has ended.
        }
    }

    /** Ends the shell, which first kills what is left of the job, unless it was dismissed. */
    @Override
    public void close() {
        tell("exit");
        shell.onExit().join();
    }
}
