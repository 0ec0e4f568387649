package io.grove.deploy.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grove.ensemble.EnsembleException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the system's own programs. */
final class Tool {
    private static final long PATIENCE_SECONDS = 20;

    private Tool() {}

    /** Whether there is a program with this name in the search path. */
    static boolean has(String program) {
        return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** Runs a program and returns its output; throws an exception when it fails. */
    static String run(String... command) throws EnsembleException {
        return feed("", command);
    }

    /** The same with input. */
    static String feed(String input, String... command) throws EnsembleException {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (var target = process.getOutputStream()) {
                target.write(input.getBytes(UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new EnsembleException(String.join(" ", command) + ": " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new EnsembleException(List.of(command) + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EnsembleException("interrupted");
        }
    }

    /** Runs a program whose failure does not matter. */
    static void tryTo(String... command) {
        try {
            run(command);
        } catch (EnsembleException e) {
            // There is nothing to remove.
        }
    }
}
