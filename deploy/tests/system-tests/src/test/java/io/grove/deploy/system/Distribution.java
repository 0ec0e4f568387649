package io.grove.deploy.system;

import io.grove.ensemble.Deadline;
import io.grove.ensemble.Launcher;
import io.grove.ensemble.LocalEnsemble;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The distribution that the build has assembled, and its commands. */
public final class Distribution {
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(5);

    private Distribution() {}

    /**
     * The result of a command.
     *
     * @param exitCode its exit code
     * @param out its standard output
     * @param err its standard error
     */
    record Outcome(int exitCode, String out, String err) {
        /** The non-blank lines of standard error. */
        List<String> errorLines() {
            return err.lines().filter(line -> !line.isBlank()).toList();
        }
    }

    /** The launcher for short-lived processes. */
    public static Launcher launcher() {
        return lastingLauncher().shortLived();
    }

    /** The launcher for members that run for minutes, as in production. */
    static Launcher lastingLauncher() {
        return new Launcher(home().resolve("bin").resolve("grove"));
    }

    /**
     * The distribution's directory. It is selected by version, because an earlier version's directory may be next to
     * it.
     */
    static Path home() {
        try {
            String pom = Files.readString(Path.of("../../../pom.xml"));
            String version = pom.replaceFirst("(?s).*?<version>(.*?)</version>.*", "$1");
            return Path.of("../../target", "grove-" + version).toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException("no distribution: run `mvn package` first", e);
        }
    }

    /** Runs a command to completion. */
    static Outcome run(String... arguments) throws IOException, InterruptedException {
        return run(launcher().command(List.of(arguments)));
    }

    /** Runs a process to completion, or kills it when it takes too long. */
    static Outcome run(ProcessBuilder builder) throws IOException, InterruptedException {
        Path out = Files.createTempFile("grove-it", ".out");
        Path err = Files.createTempFile("grove-it", ".err");
        if (builder.redirectInput().equals(ProcessBuilder.Redirect.PIPE)) {
            builder.redirectInput(ProcessBuilder.Redirect.DISCARD.file());
        }
        Process process =
                builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        try {
            boolean ended = process.waitFor(COMMAND_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            process.destroyForcibly().waitFor();
            Outcome outcome = new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
            if (!ended) {
                throw new AssertionError(builder.command() + " did not end within " + COMMAND_LIMIT + ": " + outcome);
            }
            return outcome;
        } finally {
            // Windows may close a process's files only after it has reported the exit.
            Stream.of(out.toFile(), err.toFile()).filter(file -> !file.delete()).forEach(File::deleteOnExit);
        }
    }

    /** Starts a command that runs until the test stops it, with its standard output and error in files. */
    static Process start(Path out, Path err, String... arguments) throws IOException {
        return launcher()
                .command(new ArrayList<>(List.of(arguments)))
                .redirectInput(ProcessBuilder.Redirect.DISCARD.file())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
    }

    /** Waits until all members follow the same leader; some may still be applying their logs. */
    static void awaitComplete(LocalEnsemble ensemble, Deadline deadline) throws Exception {
        deadline.await("all members together", () -> {
            List<String> leaders = ensemble.statuses().values().stream()
                    .map(status -> status.raft().leader())
                    .filter(leader -> !leader.isEmpty())
                    .toList();
            return leaders.size() == ensemble.layout().ids().size()
                    && Set.copyOf(leaders).size() == 1;
        });
    }

    /**
     * A deadline that only a hang should reach: three members once took 160 s to start beside thirty other runnable
     * processes.
     */
    public static Deadline longDeadline() {
        return Deadline.after(Duration.ofMinutes(5));
    }
}
