package io.grove.tools.demo;

import io.grove.ensemble.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The worker in a second language: Python, with stubs that are generated from the protos for this run. Whether it can
 * run depends on the installed programs.
 *
 * @param obstacle why no worker can run; null when one can
 */
record PythonWorkers(
        Path examples,
        Path stubs,
        @Nullable String python,
        @Nullable String obstacle) {
    private static final String INSTALL =
            "Debian: apt-get install python3-grpcio protobuf-compiler protobuf-compiler-grpc libprotobuf-dev";

    /** Looks for a Python with gRPC and generates the stubs in the folder. */
    static PythonWorkers prepare(Launcher launcher, Path folder) throws InterruptedException {
        Path examples = launcher.script()
                .resolveSibling("../examples/python")
                .toAbsolutePath()
                .normalize();
        Path stubs = folder.resolve("python-stubs");
        String python = findPython();
        String obstacle = null;
        if (python == null) {
            obstacle = "no python3 with gRPC is installed (" + INSTALL + ")";
        } else if (!succeeds(List.of(examples.resolve("generate.sh").toString(), stubs.toString()))) {
            obstacle = "the stubs could not be generated (" + INSTALL + ")";
        }
        return new PythonWorkers(examples, stubs, python, obstacle);
    }

    private static @Nullable String findPython() throws InterruptedException {
        String chosen = System.getenv("GROVE_PYTHON");
        List<String> candidates = chosen == null ? List.of("python3", "/usr/bin/python3") : List.of(chosen);
        for (String candidate : candidates) {
            if (succeeds(List.of(candidate, "-c", "import grpc, google.protobuf"))) {
                return candidate;
            }
        }
        return null;
    }

    private static boolean succeeds(List<String> command) throws InterruptedException {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            boolean ended = process.waitFor(10, TimeUnit.SECONDS);
            process.destroyForcibly();
            return ended && process.exitValue() == 0;
        } catch (IOException e) {
            // This program does not exist.
            return false;
        }
    }

    /** A worker that is not started yet. */
    ProcessBuilder worker(String servers, String group, String name) {
        if (python == null || obstacle != null) {
            throw new IllegalStateException("no Python worker can run: " + obstacle);
        }
        ProcessBuilder builder = new ProcessBuilder(
                python,
                examples.resolve("worker.py").toString(),
                "--servers=" + servers,
                "--group=" + group,
                "--name=" + name);
        builder.environment().put("PYTHONPATH", stubs.toString());
        builder.environment().put("PYTHONDONTWRITEBYTECODE", "yes");
        builder.environment().put(Launcher.STOP_WITH_PARENT, "yes");
        return builder;
    }
}
